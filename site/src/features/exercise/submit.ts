// The dialog that sums up the student's work and, outside of practice, downloads it as one file.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { enqueue } from '../sandbox/session.ts';
import { assignment, checking, classCode, entries } from './assignment.ts';
import type { Entry } from './catalog.ts';
import { classLabel, otherCodeLinks } from './class-code.ts';
import { attemptAt, gradeAttempt, isGoal, navigate, view } from './state.ts';
import { type Attempt, advancePracticeVariant, loadWork } from './storage.ts';

function savedParts(attempt: Attempt): Record<string, engine.PartWork> {
  return Object.fromEntries(
    attempt.entry.exercise.parts.map(({ id }) => [id, loadWork(attempt, id)]),
  );
}

export function progress(attempt: Attempt): string {
  const parts = Object.values(savedParts(attempt));
  const n = parts.filter(
    (work) => work.commands.length + Object.keys(work.answers).length > 0,
  ).length;
  return n === 0 ? t('exercise.notStarted') : t('exercise.started', { n, m: parts.length });
}

async function outcome(attempt: Attempt): Promise<string> {
  const parts = await gradeAttempt(attempt);
  const points = parts.reduce((sum, { screen }) => sum + screen.points, 0);
  if (checking) return t('exercise.points', { n: points, m: attempt.entry.points });
  const n = parts.flatMap(({ screen, work }) =>
    screen.items.filter((item) => !isGoal(item) && !work.answers[item.id]),
  ).length;
  return progress(attempt) + (n > 0 ? ` · ${t('exercise.unanswered', { n })}` : '');
}

function submitForm(id: string, attempts: Attempt[]): TemplateResult {
  const { identity } = attempts[0]!;
  const file = `${identity.student.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')}-${id}.json`;
  const download = async (): Promise<void> => {
    closeDialog();
    const work = attempts.map((attempt) => ({
      exercise: attempt.entry.exercise,
      parts: savedParts(attempt),
    }));
    downloadText(file, await engine.submissionFile(identity, id, work));
  };
  return html`<p>${identity.student} · ${classLabel(classCode)}</p>
    ${otherCodeLinks(identity.student)}
    <p>${t('exercise.submissionContents')}</p>
    <button class="primary" data-action="download" @click=${() => enqueue(download)}>
      ${t('exercise.download', { file })}
    </button>`;
}

function practiceAgain(entry: Entry): TemplateResult {
  const restart = (): void => {
    closeDialog();
    advancePracticeVariant(entry);
    navigate(entry.exercise.id);
  };
  return html`<p>${t('exercise.practiceOnly')}</p>
    <button class="box" data-action="variant" @click=${restart}>
      ${t('exercise.newVariant')}
    </button>`;
}

/** Asks for the student's name if the form for it is on the screen and empty. */
export function requireName(): boolean {
  return document.querySelector<HTMLInputElement>('#student')?.reportValidity() ?? true;
}

function showSubmission(): void {
  if (!requireName()) return;
  const attempts = assignment ? entries.map(attemptAt) : [view.value!.attempt];
  const outcomes = signal<string[]>([]);
  void enqueue(async () => {
    for (const attempt of attempts) outcomes.value = [...outcomes.value, await outcome(attempt)];
  });
  const row = ({ entry }: Attempt, i: number): TemplateResult =>
    html`<li><span>${entry.title}</span> <b>${outcomes.value[i] ?? nothing}</b></li>`;
  openDialog(
    assignment?.title ?? t('exercise.practiceScore'),
    () =>
      html`<div class="submission">
        <ul>
          ${attempts.map(row)}
        </ul>
        ${assignment ? submitForm(assignment.id, attempts) : practiceAgain(attempts[0]!.entry)}
      </div>`,
  );
}

export function submitButton(): TemplateResult {
  return html`<button
    class="box"
    data-action="submit"
    aria-haspopup="dialog"
    @click=${showSubmission}
  >
    ${t(assignment ? 'exercise.submit' : 'exercise.showScore')}
  </button>`;
}
