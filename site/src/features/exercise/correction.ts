// Lets a student correct their name. The original one keeps selecting the variants and attempts,
// and the submission records both.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { enqueue } from '../../session/session.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { engineStatus } from '../../ui/engine-status.ts';
import type { Content } from '../../ui/template.ts';
import { checking, classCode, entries, identityFor } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { bestScore, gradePart } from './grading.ts';
import { focusName, requireName } from './name-form.ts';
import { hasWork, hasWorkUnder, outdatedWork, savedIdentities } from './saved/attempts.ts';
import { type Correction, saveCorrection, savedCorrections } from './saved/corrections.ts';
import { studentName } from './saved/student.ts';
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

/** Returns the names that the original has already been corrected to. */
function claimants(target: Assignment, original: string): string[] {
  return savedCorrections()
    .filter((saved) => saved.assignment === target.id && sameName(saved.class, classCode.value))
    .filter((saved) => sameName(saved.original, original))
    .map(({ name }) => name);
}

async function confirmCorrection(
  target: Assignment,
  original: string,
  name: string,
): Promise<boolean> {
  const lines = [
    t('exercise.renameWarning', { original, name, amount: await amountOfWork(original) }),
  ];
  const names = claimants(target, original).join(' / ');
  if (names) lines.push(t('exercise.renameTaken', { names }));
  if (hasOwnWork(target, name))
    lines.push(t('exercise.renameSetsAside', { name, amount: await amountOfWork(name) }));
  const content = html`${lines.map((line) => html`<p>${line}</p>`)}`;
  return confirmDialog(
    t('exercise.renameTitle', { original, name }),
    content,
    t('exercise.renameAction'),
  );
}

function correct(target: Assignment, original: string, name: string): void {
  saveCorrection({ assignment: target.id, class: classCode.value, name, original });
  focusName();
}

/** The question before a correction states the points, so it may have to wait for the simulator. */
const isAsking = signal(false);

function correctionButton(target: Assignment, original: string, name: string): TemplateResult {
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
    ${t(label, { original, name })}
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
  const values = { original: studentName(), names: claims.map(({ name }) => name).join(' / ') };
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

/** Without this, a student who spells their name differently would think that their work is lost. */
export function otherNames(target: Assignment): Content {
  const name = studentName();
  const original = identityFor(name).student;
  if (original !== name) return correctedName(target, original, name);
  const names = savedIdentities(target.exercises)
    .filter((saved) => sameName(saved.class, classCode.value) && !sameName(saved.student, name))
    .map(({ student }) => student);
  if (names.length === 0) return nothing;
  const text = hasOwnWork(target, name) ? 'exercise.separateNames' : 'exercise.otherNames';
  return html`<p class="other-work other-names">
      ${t(text, { names: names.join(' / ') })}
      ${name ? names.map((other) => correctionButton(target, other, name)) : nothing}
    </p>
    ${engineStatus(isAsking.value)}`;
}
