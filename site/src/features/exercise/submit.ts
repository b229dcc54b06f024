// The dialog that sums up the student's work on an assignment and downloads it as one file.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { enqueue } from '../sandbox/session.ts';
import { checking, classCode, entries } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { classLabel, otherCodeLinks } from './class-code.ts';
import { attemptAt, gradeAttempt, isGoal } from './state.ts';
import { type Attempt, hasWork, loadWork } from './storage.ts';

function savedParts(attempt: Attempt): Record<string, engine.PartWork> {
  return Object.fromEntries(
    attempt.entry.exercise.parts.map(({ id }) => [id, loadWork(attempt, id)]),
  );
}

export function progress(attempt: Attempt): string {
  const { parts } = attempt.entry.exercise;
  const n = parts.filter(({ id }) => hasWork(attempt, id)).length;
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

/** Asks for the student's name if the form for it is on the screen and empty. */
export function requireName(): boolean {
  return document.querySelector<HTMLInputElement>('#student')?.reportValidity() ?? true;
}

function showSubmission({ id, title }: Assignment): void {
  if (!requireName()) return;
  const attempts = entries.map(attemptAt);
  const outcomes = signal<string[]>([]);
  void enqueue(async () => {
    for (const attempt of attempts) outcomes.value = [...outcomes.value, await outcome(attempt)];
  });
  const row = ({ entry }: Attempt, i: number): TemplateResult =>
    html`<li><span>${entry.title}</span> <b>${outcomes.value[i] ?? nothing}</b></li>`;
  openDialog(
    title,
    () =>
      html`<div class="submission">
        <ul>
          ${attempts.map(row)}
        </ul>
        ${submitForm(id, attempts)}
      </div>`,
  );
}

export function submitButton(target: Assignment): TemplateResult {
  return html`<button
    class="box"
    data-action="submit"
    aria-haspopup="dialog"
    @click=${() => showSubmission(target)}
  >
    ${t('exercise.submit')}
  </button>`;
}
