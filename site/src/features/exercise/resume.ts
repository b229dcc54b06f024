// Loads a submission file, so that a student can continue on another computer. Loading keeps the points
// that were earned in this browser, and asks before it replaces an unchecked answer.

import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { enqueue } from '../../session/session.ts';
import { errorMessage, notice } from '../../state/notice.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { filePicker } from '../../ui/file-input.ts';
import { entries } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { distinct, higherScore, sameSolution } from './kept.ts';
import { hasWorkUnder } from './names.ts';
import { keepPoints } from './scoring.ts';
import { studentName } from './state.ts';
import * as storage from './storage.ts';

/** An attempt from the file, and the one on the same variant in this browser, which may be empty. */
interface Pair {
  variant: storage.Variant;
  part: string;
  index: number;
  saved: engine.PartWork;
  loaded: engine.PartWork;
}

function pairAttempts(
  variant: storage.Variant,
  part: string,
  attempts: Partial<engine.PartWork>[],
): Pair[] {
  const saved = storage.loadParts(variant)[part] ?? [];
  let end = saved.length;
  return attempts.map((fields) => {
    const loaded = { ...storage.emptyWork, ...fields };
    const found = saved.findIndex(({ hash, draw }) => hash === loaded.hash && draw === loaded.draw);
    const index = found < 0 ? end++ : found;
    return { variant, part, index, saved: saved[index] ?? storage.emptyWork, loaded };
  });
}

/** Reports whether the attempts are at the current version of the part, the only one this page can grade. */
function isCurrent({ variant, part, loaded }: Pair): boolean {
  return loaded.hash === variant.entry.hashes[part];
}

function hasAnswersOf(work: engine.PartWork, other: engine.PartWork): boolean {
  return Object.entries(other.answers).every(([id, answer]) => work.answers[id] === answer);
}

/** Code may give way only if it can be tested first, because the grader also counts untested code. */
function replacesCode(pair: Pair): boolean {
  const { saved, loaded } = pair;
  return isCurrent(pair) && saved.code !== '' && loaded.code !== '' && saved.code !== loaded.code;
}

/** Reports whether loading needs consent. That must not depend on whether an unchecked answer is right. */
function conflicts(pair: Pair): boolean {
  const { saved, loaded } = pair;
  return (
    (loaded.commands.length > 0 && saved.commands.some((line, i) => loaded.commands[i] !== line)) ||
    (loaded.checked && !saved.checked && !hasAnswersOf(loaded, saved)) ||
    replacesCode(pair)
  );
}

/** Shows the questions that have two different unchecked answers, without saying which is right. */
async function differingAnswers(pair: Pair): Promise<TemplateResult[]> {
  const { variant, part, saved, loaded } = pair;
  const ids = Object.keys(loaded.answers).filter(
    (id) => saved.answers[id] && saved.answers[id] !== loaded.answers[id],
  );
  if (saved.checked || loaded.checked || ids.length === 0) return [];
  // The questions of an earlier version may be gone, so its answers are listed under their IDs.
  const wording = async (work: engine.PartWork) => {
    const { items } = isCurrent(pair)
      ? await engine.presentPart(variant.identity, variant.entry.exercise, part, work)
      : { items: [] };
    return ids.map((id) => {
      const item = items.find((other) => other.id === id);
      return item
        ? { prompt: unsafeHTML(item.prompt), answer: unsafeHTML(item.got) }
        : { prompt: id, answer: work.answers[id] };
    });
  };
  const [here, inFile] = [await wording(saved), await wording(loaded)];
  return here.map(
    ({ prompt, answer }, i) =>
      html`<p>
        ${variant.entry.title} · ${prompt}<br />
        ${t('exercise.loadAnswerHere')} <b>${answer}</b><br />
        ${t('exercise.loadAnswerInFile')} <b>${inFile[i]!.answer}</b>
      </p>`,
  );
}

async function keepIfPassing({ variant, part, saved }: Pair): Promise<void> {
  const screen = await engine.testCode(variant.identity, variant.entry.exercise, part, saved);
  keepPoints(variant, part, { work: saved, screen });
}

/** Returns the points for an attempt's answers, or undefined if this page cannot tell. */
async function answerPoints(pair: Pair, work: engine.PartWork): Promise<number | undefined> {
  if (!isCurrent(pair)) return work.checked ? work.shown?.answers : undefined;
  const { identity, entry } = pair.variant;
  return (await engine.presentPart(identity, entry.exercise, pair.part, work)).answerPoints;
}

/**
 * If the file's answers were checked, the attempt has ended and the better set counts. Unchecked ones
 * cannot be compared without giving them away, so the student has chosen the file's for an open attempt.
 */
async function chooseAnswers(pair: Pair): Promise<engine.PartWork['answers']> {
  const { saved, loaded } = pair;
  if (!loaded.checked)
    return saved.checked ? saved.answers : { ...saved.answers, ...loaded.answers };
  if (hasAnswersOf(loaded, saved)) return loaded.answers;
  const [here, inFile] = [await answerPoints(pair, saved), await answerPoints(pair, loaded)];
  if (here === undefined || inFile === undefined) return saved.answers;
  return inFile > here || (inFile === here && !saved.checked) ? loaded.answers : saved.answers;
}

/** Keeps whatever either side has earned, and replaced commands, which may not have been graded yet. */
async function combine(pair: Pair): Promise<engine.PartWork> {
  const { saved, loaded } = pair;
  const answers = await chooseAnswers(pair);
  const commands = loaded.commands.length > 0 ? loaded.commands : saved.commands;
  const isReplaced =
    saved.commands.length > 0 && !sameSolution({ commands }, { commands: saved.commands });
  const loadedScore =
    loaded.shown && answers !== loaded.answers ? { ...loaded.shown, answers: 0 } : loaded.shown;
  return {
    // The attempt names the release with which it first earned points.
    ...(saved.checked || saved.kept.length > 0 ? saved : loaded),
    checked: saved.checked || loaded.checked,
    answers,
    commands,
    code: replacesCode(pair) ? loaded.code : saved.code || loaded.code,
    kept: distinct([
      ...(isReplaced ? [{ commands: saved.commands }] : []),
      ...loaded.kept,
      ...saved.kept,
    ]),
    shown: higherScore(loadedScore, saved.shown),
  };
}

function titlesOf(pairs: Pair[]): string {
  return [...new Set(pairs.map(({ variant }) => variant.entry.title))].join(' / ');
}

function sameName(a: string, b: string): boolean {
  return storage.normalizeName(a) === storage.normalizeName(b);
}

/** The name here stays if it leads to the file's variants, unless only the file has a correction. */
function chooseName(target: Assignment, file: engine.Submission): string {
  const name = studentName.value.trim();
  const original = storage.originalName(target, file.class, name);
  const stays =
    sameName(original, file.originalName ?? file.student) &&
    (original !== name || !file.originalName);
  return stays ? name : file.student;
}

/** Reports whether a name leads to other variants here than the file's, whose work would be set aside. */
function hidesWork(target: Assignment, name: string, identity: engine.Identity): boolean {
  const student = storage.originalName(target, identity.class, name);
  return !sameName(student, identity.student) && hasWorkUnder({ student, class: identity.class });
}

async function read(file: File, target: Assignment): Promise<engine.Submission> {
  const submission = await engine.readSubmission(await file.text()).catch((error: unknown) => {
    throw new Error(t('exercise.loadInvalid', { file: file.name, reason: errorMessage(error) }));
  });
  if (!submission) throw new Error(t('exercise.loadOldFormat', { file: file.name }));
  if (submission.assignment !== target.id) {
    throw new Error(t('exercise.loadOther', { file: file.name, id: submission.assignment }));
  }
  return submission;
}

async function load(file: File, target: Assignment): Promise<void> {
  const submission = await read(file, target);
  const identity = {
    student: submission.originalName ?? submission.student,
    class: submission.class,
  };
  const pairs = (): Pair[] =>
    entries.flatMap((entry) =>
      Object.entries(submission.work?.[entry.exercise.id]?.parts ?? {}).flatMap(
        ([part, attempts]) => pairAttempts({ entry, identity }, part, attempts ?? []),
      ),
    );
  const titles = titlesOf(pairs().filter(conflicts));
  const answers = (await Promise.all(pairs().map(differingAnswers))).flat();
  const name = chooseName(target, submission);
  const hides = hidesWork(target, name, identity);
  const question = html`
    ${hides ? html`<p>${t('exercise.loadHides', { name })}</p>` : nothing}
    ${titles ? html`<p>${t('exercise.loadConflict', { titles })}</p>` : nothing}
    ${answers.length > 0 ? html`<p>${t('exercise.loadAnswers')}</p>` : nothing} ${answers}
  `;
  const asks = hides || titles !== '' || answers.length > 0;
  if (asks && !(await confirmDialog(t('exercise.load'), question, t('exercise.loadAnyway')))) {
    return;
  }
  // Each step reads the work again: another tab may have saved some, and so may the tests.
  for (const pair of pairs().filter(replacesCode)) await keepIfPassing(pair);
  const merges = await Promise.all(
    pairs().map(async (pair) => ({ ...pair, work: await combine(pair) })),
  );
  for (const { variant, part, index, work } of merges) {
    storage.saveAttempt(variant, part, index, work);
  }
  storage.saveOriginalName(target, submission.class, name, identity.student);
  storage.saveStudent(name);
  studentName.value = name;
  const skipped = titlesOf(merges.filter(({ work, loaded }) => !hasAnswersOf(work, loaded)));
  notice.value = t(skipped ? 'exercise.loadedExcept' : 'exercise.loaded', {
    file: file.name,
    titles: skipped,
  });
}

export function loadButton(target: Assignment): TemplateResult {
  return filePicker(t('exercise.load'), (file) => enqueue(() => load(file, target)));
}
