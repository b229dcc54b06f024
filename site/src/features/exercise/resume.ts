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
import { keepPoints } from './grading.ts';
import { hasWorkUnder } from './names.ts';
import {
  combine,
  conflicts,
  contestedAnswers,
  hasAnswersOf,
  type Pair,
  pairAttempts,
  replacesCode,
} from './rules/merge.ts';
import { studentName } from './state.ts';
import * as storage from './storage.ts';

/** A pair of attempts, and where they belong. */
interface PartPair extends Pair {
  variant: storage.Variant;
  part: string;
}

/** Shows the questions that have two different unchecked answers, without saying which is right. */
async function differingAnswers(pair: PartPair): Promise<TemplateResult[]> {
  const { variant, part, saved, loaded } = pair;
  const ids = contestedAnswers(pair);
  if (ids.length === 0) return [];
  // The questions of an earlier version may be gone, so its answers are listed under their IDs.
  const wording = async (work: engine.PartWork) => {
    const { items } = pair.isCurrent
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

async function keepIfPassing({ variant, part, saved }: PartPair): Promise<void> {
  const screen = await engine.testCode(variant.identity, variant.entry.exercise, part, saved);
  keepPoints(variant, part, { work: saved, screen });
}

async function combinePair(pair: PartPair): Promise<engine.PartWork> {
  const { identity, entry } = pair.variant;
  return combine(pair, (work) => engine.presentPart(identity, entry.exercise, pair.part, work));
}

function pairsOf(submission: engine.Submission, variant: storage.Variant): PartPair[] {
  const { exercise, versions } = variant.entry;
  const saved = storage.loadParts(variant);
  return Object.entries(submission.work?.[exercise.id]?.parts ?? {}).flatMap(([part, loaded]) =>
    pairAttempts(saved[part] ?? [], loaded ?? [], versions[part]?.hash).map((pair) => ({
      ...pair,
      variant,
      part,
    })),
  );
}

function titlesOf(pairs: PartPair[]): string {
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
  const pairs = (): PartPair[] =>
    entries.flatMap((entry) => pairsOf(submission, { entry, identity }));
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
    pairs().map(async (pair) => ({ ...pair, work: await combinePair(pair) })),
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
