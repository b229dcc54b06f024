// Loads a submission file, so that a student can continue on another computer. Loading keeps the points
// that were earned in this browser, and asks before it replaces an unchecked answer.

import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { enqueue } from '../../session/session.ts';
import { errorMessage, notice } from '../../state/notice.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { filePicker, textOf } from '../../ui/file-input.ts';
import { adoptSettings, attemptLimit, classCode, entries } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { classLabel } from './class-code.ts';
import { nameBeforeLoading, shownName } from './correction.ts';
import { completeName } from './name-form.ts';
import { conflicts, contestedAnswers, hasAnswersOf } from './rules/merge.ts';
import { rememberExercises } from './saved/assignments.ts';
import { formerEntry, hasWorkUnder } from './saved/attempts.ts';
import { claimsOn, identityOf, latestNames, takeOver } from './saved/corrections.ts';
import {
  type LoadedWork,
  mergeAttempts,
  type PartPair,
  pairsOf,
  saveMerged,
} from './saved/merge.ts';
import { enterAssignment, saveName, studentName, withOwnID } from './saved/student.ts';
import { sameName } from './saved/values.ts';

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

function workIn(submission: engine.Submission, identity: engine.Identity): LoadedWork[] {
  return Object.entries(submission.work ?? {}).map(([id, { parts }]) => {
    const entry = entries.find(({ exercise }) => exercise.id === id) ?? formerEntry(id);
    return { variant: { entry, identity }, parts: parts ?? {} };
  });
}

function titlesOf(pairs: PartPair[]): string {
  return [...new Set(pairs.map(({ variant }) => variant.entry.title))].join(' / ');
}

/** The name here stays if it leads to the file's variants, unless only the file has a correction. */
function chooseName(target: Assignment, file: engine.Submission): string {
  const name = studentName();
  const original = identityOf({ assignment: target.id, class: file.class, name }).student;
  const stays =
    sameName(original, file.originalName ?? file.student) &&
    (original !== name || !file.originalName);
  return stays ? name : file.student;
}

/** Reports whether a name leads to other variants here than the file's, whose work would be set aside. */
function hidesWork(target: Assignment, name: string, identity: engine.Identity): boolean {
  const here = identityOf({ assignment: target.id, class: identity.class, name });
  return !sameName(here.student, identity.student) && hasWorkUnder(here, target.exercises);
}

async function read(file: File, target: Assignment): Promise<engine.Submission> {
  const submission = await engine.readSubmission(await textOf(file)).catch((error: unknown) => {
    throw new Error(t('exercise.loadInvalid', { file: file.name, reason: errorMessage(error) }));
  });
  if (!submission) throw new Error(t('exercise.loadOtherFormat', { file: file.name }));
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
  const work = workIn(submission, identity);
  const titles = titlesOf(pairsOf(work).filter(conflicts));
  const answers = (await Promise.all(pairsOf(work).map(differingAnswers))).flat();
  const name = chooseName(target, submission);
  const hides = hidesWork(target, name, identity);
  const claims = claimsOn({ assignment: target.id, class: identity.class, name: identity.student });
  const names = latestNames(claims)
    .filter((other) => !sameName(other, name))
    .map(shownName)
    .join(' / ');
  const question = html`
    ${names ? html`<p>${t('exercise.loadClaimed', { names })}</p>` : nothing}
    ${hides ? html`<p>${t('exercise.loadHides', { name })}</p>` : nothing}
    ${titles ? html`<p>${t('exercise.loadConflict', { titles })}</p>` : nothing}
    ${answers.length > 0 ? html`<p>${t('exercise.loadAnswers')}</p>` : nothing} ${answers}
  `;
  const asks = hides || names !== '' || titles !== '' || answers.length > 0;
  if (asks && !(await confirmDialog(t('exercise.load'), question, t('exercise.loadAnyway')))) {
    return;
  }
  const merges = await mergeAttempts(work, 'loaded', engine);
  saveMerged(merges);
  // The file may have work on exercises that the assignment had on the other computer.
  rememberExercises({ id: target.id, exercises: Object.keys(submission.work ?? {}) });
  takeOver({
    assignment: target.id,
    class: submission.class,
    name,
    original: identity.student,
  });
  const typed = studentName();
  const keepsName = [typed, withOwnID(typed)].some((own) => sameName(own, name));
  saveName(name);
  enterAssignment(target.id);
  adoptSettings(target, submission.class, submission.attempts);
  completeName();
  const skipped = titlesOf(merges.filter(({ work, loaded }) => !hasAnswersOf(work, loaded)));
  const lines = [
    t(skipped ? 'exercise.loadedExcept' : 'exercise.loaded', { file: file.name, titles: skipped }),
  ];
  const isSameClass = sameName(submission.class, classCode.value);
  if (typed && !keepsName) {
    lines.push(t('exercise.loadedName', { typed, name }));
    if (isSameClass) nameBeforeLoading.value = typed;
  }
  if (!isSameClass)
    lines.push(t('exercise.loadedElsewhere', { link: classLabel(submission.class) }));
  else if (submission.attempts !== attemptLimit.value)
    lines.push(t('exercise.loadedOtherLimit', { n: submission.attempts, m: attemptLimit.value }));
  notice.value = lines.join(' ');
}

export function loadButton(target: Assignment): TemplateResult {
  return filePicker(t('exercise.load'), (file) => enqueue(() => load(file, target)));
}
