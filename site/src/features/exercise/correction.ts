// Lets a student correct their name. The original one keeps selecting the variants and attempts,
// and the submission records both.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { enqueue } from '../../session/session.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { engineStatus } from '../../ui/engine-status.ts';
import type { Content } from '../../ui/template.ts';
import {
  adoptSettings,
  attemptLimit,
  checking,
  classCode,
  entries,
  identityFor,
  keepSettings,
  lacksID,
} from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { bestScore, gradePart } from './grading.ts';
import { focusName, requireName } from './name-form.ts';
import { hasWork, hasWorkUnder, outdatedWork, savedIdentities } from './saved/attempts.ts';
import {
  type Correction,
  correctionsOf,
  latestNames,
  saveCorrection,
  takeOver,
} from './saved/corrections.ts';
import { maskID, saveName, studentName, workWithoutID } from './saved/student.ts';
import { sameName } from './saved/values.ts';

function hasOwnWork(target: Assignment, student: string): boolean {
  return hasWorkUnder({ student, class: classCode.value }, target.exercises);
}

/** Says how much work is saved under a name: its points, if students may see them. */
async function amountOfWork(student: string): Promise<string> {
  const identity = { student, class: classCode.value };
  const parts = entries.flatMap((entry) =>
    entry.exercise.parts.map(({ id }) => ({ variant: { entry, identity }, id })),
  );
  const started = parts.filter(
    ({ variant, id }) => hasWork(variant, id) || outdatedWork(variant, id).length > 0,
  );
  const progress = t('exercise.started', { n: started.length, m: parts.length });
  if (!checking) return progress;
  const graded = await Promise.all(started.map(({ variant, id }) => gradePart(variant, id)));
  const n = graded.reduce((sum, part) => sum + bestScore(part), 0);
  const m = entries.reduce((sum, { points }) => sum + points, 0);
  return `${progress} · ${t('exercise.points', { n, m })}`;
}

/** Masks the ID in a name that may be a classmate's. */
export function shownName(text: string): string {
  return sameName(text, studentName()) ? text : maskID(text);
}

/** Returns the name that the work under an original one goes by now. */
function currentName(target: Assignment, original: string): string {
  const corrections = correctionsOf({
    assignment: target.id,
    class: classCode.value,
    name: original,
  });
  const name = latestNames(corrections).map(shownName).join(' / ') || shownName(original);
  return sameName(name, studentName()) ? studentName() : name;
}

async function confirmCorrection(
  target: Assignment,
  original: string,
  name: string,
): Promise<boolean> {
  const names = { original: currentName(target, original), name };
  const lines = [t('exercise.renameWarning', { ...names, amount: await amountOfWork(original) })];
  if (hasOwnWork(target, name))
    lines.push(t('exercise.renameSetsAside', { name, amount: await amountOfWork(name) }));
  const content = html`${lines.map((line) => html`<p>${line}</p>`)}`;
  return confirmDialog(t('exercise.renameTitle', names), content, t('exercise.renameAction'));
}

function correct(target: Assignment, original: string, name: string): void {
  const [code, limit] = [classCode.value, attemptLimit.value];
  takeOver({ assignment: target.id, class: code, name, original });
  if (name !== studentName()) {
    saveName(name);
    adoptSettings(target, code, limit);
  } else {
    keepSettings();
  }
  focusName();
}

/** The question before a correction states the points, so it may have to wait for the simulator. */
const isAsking = signal(false);

export function correctionButton(
  target: Assignment,
  original: string,
  name: string,
): TemplateResult {
  const ask = async (): Promise<void> => {
    if (await confirmCorrection(target, original, name)) correct(target, original, name);
  };
  const start = async (): Promise<void> => {
    isAsking.value = true;
    await enqueue(ask);
    isAsking.value = false;
  };
  const [action, label] = hasOwnWork(target, name)
    ? (['rename-instead', 'exercise.renameInstead'] as const)
    : (['rename', 'exercise.rename'] as const);
  return html`<button
    class="text-button"
    data-action=${action}
    aria-haspopup="dialog"
    @click=${() => requireName() && start()}
  >
    ${t(label, { original: currentName(target, original), name })}
  </button>`;
}

function correctedName(target: Assignment, original: string, name: string): TemplateResult {
  return html`<p class="other-work corrected-name">
    ${t('exercise.renamed', { original })}
    ${hasOwnWork(target, name) ? t('exercise.setAside', { name }) : nothing}
    <button class="text-button" data-action="rename" @click=${() => correct(target, name, name)}>
      ${t('exercise.undoRename')}
    </button>
  </p>`;
}

/** Takes the place of the exercises under a name that has been corrected to another. */
export function claimedName(claims: Correction[]): TemplateResult {
  const values = { original: studentName(), names: latestNames(claims).map(shownName).join(' / ') };
  const takeBack = async (): Promise<void> => {
    const [title, warning] = [t('exercise.undoRename'), t('exercise.takeBack', values)];
    if (!(await confirmDialog(title, html`<p>${warning}</p>`, title))) return;
    for (const claim of claims) saveCorrection({ ...claim, original: claim.name });
    focusName();
  };
  return html`<p class="other-work claimed-name" role="status">
    ${t('exercise.claimed', values)}
    <button class="text-button" data-action="take-back" aria-haspopup="dialog" @click=${takeBack}>
      ${t('exercise.undoRename')}
    </button>
  </p>`;
}

/** The name that the student had typed, if a file has replaced it with its own. */
export const nameBeforeLoading = signal('');

/** Offers to carry the file's work over to that name, unless it has been corrected or is the file's original. */
function loadedName(target: Assignment): Content {
  const [typed, original] = [nameBeforeLoading.value, identityFor(studentName()).student];
  if (!typed || identityFor(typed).student !== typed || sameName(typed, original)) return nothing;
  return html`<p class="other-work loaded-name">
    ${t('exercise.loadedNameOffer', { typed, name: studentName() })}
    ${correctionButton(target, original, typed)}
  </p>`;
}

/** Without this, a student who spells their name differently would think that their work is lost. */
function otherNames(target: Assignment): Content {
  const name = studentName();
  if (lacksID(name)) return nothing; // With their ID, the student may well find their own work.
  const original = identityFor(name).student;
  if (original !== name) return correctedName(target, original, name);
  // Until the student has said that it is theirs, namesake.ts speaks of the work under their name alone.
  const work = workWithoutID(name);
  const unlisted = work && !work.isOwn ? [name, identityFor(work.name).student] : [name];
  const names = savedIdentities(target.exercises)
    .filter((saved) => sameName(saved.class, classCode.value))
    .map(({ student }) => student)
    .filter((student) => !unlisted.some((other) => sameName(other, student)));
  if (names.length === 0) return nothing;
  const text = hasOwnWork(target, name) ? 'exercise.separateNames' : 'exercise.otherNames';
  return html`<p class="other-work other-names">
    ${t(text, { names: names.map((other) => currentName(target, other)).join(' / ') })}
    ${name ? names.map((other) => correctionButton(target, other, name)) : nothing}
  </p>`;
}

/** Says how the student's name relates to the work in this browser, and offers the corrections. */
export function nameNotes(target: Assignment): TemplateResult {
  return html`${loadedName(target)} ${otherNames(target)} ${engineStatus(isAsking.value)}`;
}
