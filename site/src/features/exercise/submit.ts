// The dialog that sums up the student's work on an assignment and downloads it as one file.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import * as engine from '../../engine/client.ts';
import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { enqueue } from '../../session/session.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import type { Content } from '../../ui/template.ts';
import {
  attemptLimit,
  checking,
  classCode,
  entries,
  formerExercises,
  keepSettings,
  terms,
} from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { classLabel, otherCodeLinks } from './class-code.ts';
import { bestScore, type GradedPart, gradeVariant } from './grading.ts';
import { askWhoseWork, requireName } from './name-form.ts';
import { isStarted } from './rules/record.ts';
import { isGoal, outdatedAttempts, wrongForms } from './rules/scoring.ts';
import {
  formerEntry,
  hasWork,
  loadParts,
  loadRecord,
  outdatedWork,
  type Variant,
} from './saved/attempts.ts';
import { studentName } from './saved/student.ts';
import { variantOf } from './state.ts';

/** Sums up an exercise without saying anything about the results. */
export function progress(variant: Variant): string {
  const { parts } = variant.entry.exercise;
  const n = parts.filter(({ id }) => hasWork(variant, id)).length;
  const started = t('exercise.started', { n, m: parts.length });
  if (hasChanged(variant))
    return n > 0 ? `${started} · ${t('exercise.changedShort')}` : t('exercise.changedShort');
  return n > 0 ? started : t('exercise.notStarted');
}

/** Reports whether a part has changed and the student has not returned to it. */
function hasChanged(variant: Variant): boolean {
  const { parts, withdrawn = [] } = variant.entry.exercise;
  return parts.some(
    ({ id }) =>
      !withdrawn.includes(id) && !hasWork(variant, id) && outdatedWork(variant, id).length > 0,
  );
}

function openParts(parts: GradedPart[]): GradedPart[] {
  return parts.filter((part) => bestScore(part) < part.screen.maxPoints);
}

/** The points leave out unchecked answers, or this dialog would be a way to check them for free. */
function score(parts: GradedPart[], maximum: number): string[] {
  const points = parts.reduce((sum, part) => sum + bestScore(part), 0);
  const facts = [t('exercise.points', { n: points, m: maximum })];
  const open = openParts(parts);
  const outdated = open.flatMap(({ variant, part }) =>
    outdatedAttempts(terms, loadRecord(variant, part)),
  );
  const attempts = [...open.map(({ work }) => work), ...outdated];
  if (attempts.some(({ checked, answers }) => !checked && Object.keys(answers).length > 0)) {
    facts.push(t('exercise.plusUnchecked'));
  }
  if (outdated.some(({ shown }) => !shown)) facts.push(t('exercise.plusOutdated'));
  return facts;
}

/** Sums up the whole assignment: its points, if students may see them. */
function total(parts: GradedPart[]): string {
  const maximum = entries.reduce((sum, { points }) => sum + points, 0);
  if (checking) return score(parts, maximum).join(' · ');
  const n = parts.filter(({ variant, part }) => hasWork(variant, part)).length;
  return t('exercise.started', { n, m: parts.length });
}

function outcome(variant: Variant, parts: GradedPart[]): string {
  if (!checking) {
    const n = parts.flatMap(({ screen, work }) =>
      screen.items.filter((item) => !isGoal(item) && !work.answers[item.id]),
    ).length;
    return n > 0 ? `${progress(variant)} · ${t('exercise.unanswered', { n })}` : progress(variant);
  }
  const facts = score(parts, variant.entry.points);
  const untested = openParts(parts).filter(({ work }) => work.code);
  if (untested.length > 0) {
    facts.push(
      t('exercise.plusCode', { titles: untested.map(({ screen }) => screen.title).join(' / ') }),
    );
  }
  if (hasChanged(variant)) facts.push(t('exercise.changedShort'));
  return facts.join(' · ');
}

function wrongFormNotice(parts: GradedPart[]): Content {
  const answers = parts.flatMap((part) =>
    wrongForms(terms, part).map(
      ({ id, prompt, wantedForm }) =>
        html`<p>
          ${part.variant.entry.title} · ${unsafeHTML(prompt)} <b>${part.work.answers[id]}</b><br />
          ${wantedForm}
        </p>`,
    ),
  );
  if (answers.length === 0) return nothing;
  return html`<div class="wrong-forms" role="alert">
    <p class="error">${t('exercise.wrongForms')}</p>
    ${answers}
  </div>`;
}

/** Returns the student's work on exercises that are no longer in the assignment. It is handed in too. */
function formerWork(): Variant[] {
  return formerExercises
    .map((id) => variantOf(formerEntry(id)))
    .filter((variant) => Object.values(loadParts(variant)).flat().some(isStarted));
}

export function formerWorkNotice(): Content {
  const ids = formerWork().map(({ entry }) => entry.exercise.id);
  if (ids.length === 0) return nothing;
  return html`<p class="other-work" data-former>
    ${t('exercise.formerWork', { ids: ids.join(' / ') })}
  </p>`;
}

function submitForm(id: string, variants: Variant[], isGrading: boolean): TemplateResult {
  const { identity } = variants[0]!;
  const student = studentName();
  const renamed = identity.student === student ? {} : { originalName: identity.student };
  const header = {
    student,
    ...renamed,
    class: classCode.value,
    assignment: id,
    attempts: attemptLimit.value,
  };
  const file = `${student.replace(/[^\p{L}\p{M}\p{N}]+/gu, '-')}-${id}.json`;
  const download = async (): Promise<void> => {
    closeDialog();
    const work = [...variants, ...formerWork()].map((variant) => ({
      exercise: variant.entry.exercise,
      parts: loadParts(variant),
    }));
    downloadText(file, await engine.submissionFile(header, work));
  };
  return html`<p>${student} · ${classLabel(classCode.value)}</p>
    ${otherCodeLinks(student)} ${formerWorkNotice()}
    <p>${t('exercise.submissionContents')}</p>
    <button
      class="primary"
      data-action="download"
      ?disabled=${isGrading}
      @click=${() => enqueue(download)}
    >
      ${t('exercise.download', { file })}
    </button>`;
}

function showSubmission({ id, title }: Assignment): void {
  if (!requireName() || askWhoseWork()) return;
  keepSettings();
  const variants = entries.map(variantOf);
  const outcomes = signal<string[]>([]);
  const sum = signal('');
  const graded = signal<GradedPart[]>([]);
  // Downloading closes the dialog, so it has to wait for the warnings. An error must not prevent it.
  const isGrading = signal(true);
  void enqueue(async () => {
    try {
      for (const variant of variants) {
        const parts = await gradeVariant(variant);
        outcomes.value = [...outcomes.value, outcome(variant, parts)];
        graded.value = [...graded.value, ...parts];
      }
      sum.value = total(graded.value);
    } finally {
      isGrading.value = false;
    }
  });
  const row = ({ entry }: Variant, i: number): TemplateResult =>
    html`<li><span>${entry.title}</span> <b>${outcomes.value[i] ?? nothing}</b></li>`;
  openDialog(
    title,
    () =>
      html`<div class="submission">
        <ul>
          ${variants.map(row)}
        </ul>
        <p class="submission-total"><b>${t('exercise.total')}</b> <b>${sum.value}</b></p>
        ${wrongFormNotice(graded.value)} ${submitForm(id, variants, isGrading.value)}
      </div>`,
  );
}

export function submitButton(target: Assignment, style: 'primary' | 'box' = 'box'): TemplateResult {
  return html`<button
    class=${style}
    data-action="submit"
    aria-haspopup="dialog"
    @click=${() => showSubmission(target)}
  >
    ${t('exercise.submit')}
  </button>`;
}
