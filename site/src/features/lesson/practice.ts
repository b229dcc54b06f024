// Practice questions: asks a lesson's question again about a newly generated cluster.

import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { LessonStep, Question, QuestionOption } from '../../engine/lesson.ts';
import { Recording } from '../../engine/recording.ts';
import { interpolate, t } from '../../lib/i18n.ts';
import { activeBranch, cursor, outlineSteps, runIndex } from '../../state/cursor.ts';
import { enterBranch, goToStep, leaveBranch } from '../../state/navigation.ts';
import { notice, showError } from '../../state/notice.ts';
import { stepForEvent } from '../../state/outline.ts';
import { lessonSupplement, type PracticeTemplate } from '../../state/supplement.ts';
import type { Content } from '../../ui/template.ts';

/** The number and values of the last variant generated for each step, to avoid repeats. */
const lastVariants = new Map<string, { n: number; values: string }>();

const generating = signal(false);

/** Practice steps have IDs of the form "STEP~N". */
function originalStepID(id: string): string {
  return id.split('~')[0]!;
}

export function practiceButton(step: LessonStep): Content {
  const template = lessonSupplement()?.practice[originalStepID(step.id)];
  if (!template) return nothing;
  const disabled = engine.status.value.phase !== 'ready' || generating.value;
  return html`<p class="button-row practice-buttons">
    <button class="box" ?disabled=${disabled} @click=${() => void startPractice(step, template)}>
      ${t('question.practice')}</button
    >${
      activeBranch.value?.practice
        ? html`<button type="button" @click=${leaveBranch}>${t('branch.leave')}</button>`
        : nothing
    }${
      engine.status.value.phase === 'ready'
        ? nothing
        : html`<span class="hint">${t('question.practiceLoading')}</span>`
    }
  </p>`;
}

async function startPractice(step: LessonStep, template: PracticeTemplate): Promise<void> {
  generating.value = true;
  notice.value = '';
  try {
    const id = originalStepID(step.id);
    const previous = lastVariants.get(id) ?? { n: 0, values: '' };
    let attempt = previous.n;
    let setup: engine.OpenedPart;
    do setup = await engine.openPart(variantRequest(template, ++attempt, 'seen'));
    while (JSON.stringify(setup.variant.values) === previous.values);
    lastVariants.set(id, { n: attempt, values: JSON.stringify(setup.variant.values) });
    const from = setup.trace.steps.length;
    const run = await engine.openPart(variantRequest(template, attempt, 'run'));
    const end = await findOutcome(template, run.variant.values, from, run.trace.steps.length - 1);
    const question = await buildQuestion(template, run.variant.values, end, step.question!);
    const recording = new Recording(run.trace);
    const stepAt = (i: number): LessonStep => ({
      ...stepForEvent(recording.event(i)!, runIndex.value),
      number: 0,
      id: `${id}~${attempt}`,
      question,
    });
    enterBranch(
      {
        recording,
        run: runIndex.value,
        base: -1,
        commands: [],
        practice: {
          question: stepAt(from),
          outcome: stepAt(end),
          returnTo: activeBranch.value?.practice?.returnTo ?? cursor.value,
        },
      },
      from - 1,
    );
    goToStep(outlineSteps.value.findIndex((step) => step.question));
  } catch (e) {
    showError(e);
  }
  generating.value = false;
}

/** Uses the attempt number as the student name, which seeds the variant. */
function variantRequest(
  template: PracticeTemplate,
  attempt: number,
  part: string,
): engine.VariantRequest {
  return { exercise: template.exercise, student: String(attempt), class: '', part };
}

/** Fills in the template and has the simulator evaluate each option at the given event. */
async function buildQuestion(
  template: PracticeTemplate,
  values: Record<string, string>,
  eventIndex: number,
  original: Question,
): Promise<Question> {
  const options: QuestionOption[] = [];
  for (const option of template.choices) {
    let id = option.id;
    if (template.value) {
      const expression = interpolate(template.value, values);
      id = formatAnswer(await engine.evaluate(eventIndex, expression));
      if (template.kind === 'move') {
        id = `${formatAnswer(await engine.evaluate(eventIndex - 1, expression))}>${id}`;
      }
    }
    const params = { ...values, value: id.replace('>', ' → ') };
    options.push({
      id,
      text: interpolate(option.text, params),
      why: interpolate(option.why, params),
      right:
        template.value !== undefined || (await holds(eventIndex, interpolate(option.key!, values))),
    });
  }
  const result: Question = {
    kind: template.kind,
    prompt: interpolate(template.question, values),
    options,
  };
  if (original.states) result.states = original.states;
  return result;
}

/** Returns the index of the event at which the options are evaluated. */
async function findOutcome(
  template: PracticeTemplate,
  values: Record<string, string>,
  from: number,
  last: number,
): Promise<number> {
  if (!template.at) return last;
  for (let i = from; i < last; i++) if (await holds(i, interpolate(template.at, values))) return i;
  return last;
}

async function holds(eventIndex: number, condition: string): Promise<boolean> {
  return (await engine.evaluate(eventIndex, `not not (${condition})`)) === true;
}

function formatAnswer(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
