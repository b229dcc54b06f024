// A show-of-hands poll: the presenter counts the votes for each option before revealing the answer.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { correctOptions, type LessonStep, type QuestionOption } from '../../engine/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { askedStep, outlineSteps, stepIndex } from '../../state/cursor.ts';
import { submitAnswer } from '../../state/navigation.ts';
import { pause } from '../../state/playback.ts';
import { answersHidden, presenterMode } from '../../state/settings.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { icon } from '../../ui/icons.ts';
import { type Content, classNames, cssVars } from '../../ui/template.ts';
import { extraShortcuts } from '../keyboard/shortcuts.ts';

/** Vote counts by step ID and option index. They are not saved. */
const votes = signal<Record<string, number[]>>({});

/** The option that the + and − keys adjust. */
let lastVoted = 0;

const optionKeys = ['a', 'b', 'c', 'd'];

function pollOptions(step: LessonStep): QuestionOption[] {
  return ['choice', 'stop', 'multi'].includes(step.question?.kind ?? '')
    ? step.question!.options.slice(0, optionKeys.length)
    : [];
}

function addVote(step: LessonStep, i: number, direction: 1 | -1): void {
  pause();
  const counts = pollOptions(step).map((_, k) => votes.value[step.id]?.[k] ?? 0);
  counts[i] = Math.max(0, counts[i]! + direction);
  lastVoted = i;
  votes.value = { ...votes.value, [step.id]: counts };
}

/** Reveals the answer. The question counts as skipped, since the votes are not the reader's own. */
export function revealAnswer(): void {
  const step = askedStep.value;
  if (!step) return;
  votes.value = { ...votes.value, [step.id]: votes.value[step.id] ?? [] };
  submitAnswer(step.id, '');
}

/** Binds the poll's keys while a question is open, and returns a function that unbinds them. */
export function bindPollShortcuts(): (() => void) | undefined {
  const step = askedStep.value;
  if (!presenterMode.value || !step) return undefined;
  lastVoted = 0;
  const count = pollOptions(step).length;
  const shortcuts: Record<string, () => void> = { r: revealAnswer };
  if (count > 0) {
    // Unused letters are bound too, so that a stray D does not switch the theme mid-poll.
    for (const [i, key] of optionKeys.entries()) {
      shortcuts[key] = shortcuts[key.toUpperCase()] = () => {
        if (i < count) addVote(step, i, 1);
      };
    }
    shortcuts['+'] = shortcuts['='] = () => addVote(step, lastVoted, 1);
    shortcuts['-'] = () => addVote(step, lastVoted, -1);
  }
  Object.assign(extraShortcuts, shortcuts);
  return () => {
    for (const key of Object.keys(shortcuts)) delete extraShortcuts[key];
  };
}

function voteCounter(step: LessonStep, option: QuestionOption, index: number): TemplateResult {
  const counts = votes.value[step.id] ?? [];
  const count = counts[index] ?? 0;
  const params = { what: option.text };
  const button = (delta: 1 | -1): TemplateResult =>
    html`<button
      class="icon-button"
      aria-label=${t(delta > 0 ? 'presenter.addVote' : 'presenter.removeVote', params)}
      ?disabled=${count + delta < 0}
      @click=${() => addVote(step, index, delta)}
    >
      ${delta > 0 ? '+' : '−'}
    </button>`;
  return html`<div class="count">
    <i ${cssVars({ '--n': count / Math.max(1, ...counts) })}></i>
    <output aria-label=${t('presenter.votesFor', params)}>${count}</output>
    ${askedStep.value ? [button(-1), button(1)] : nothing}
  </div>`;
}

function pollRow(step: LessonStep, option: QuestionOption, index: number): TemplateResult {
  const votable = pollOptions(step).length > 0;
  const revealed = !askedStep.value;
  const correct = option.right || Boolean(step.question?.order);
  const key = votable ? html`<kbd>${optionKeys[index]!.toUpperCase()}</kbd> ` : nothing;
  const label = screenReaderText(t(correct ? 'question.correct' : 'question.incorrect'));
  const mark = html`${icon(correct ? 'check' : 'cross')}${label} `;
  return html`<li class=${classNames({ good: revealed && correct, bad: revealed && !correct })}>
    <p>${key}${revealed ? mark : nothing}${option.text}</p>
    ${votable ? voteCounter(step, option, index) : nothing}
    ${revealed && option.why ? html`<small>${option.why}</small>` : nothing}
  </li>`;
}

/** Renders the options with their votes and, once revealed, the answer with its explanation. */
export function poll(): Content {
  const revealed = !askedStep.value;
  const step = outlineSteps.value[stepIndex.value];
  if (!step?.question) return nothing;
  if (revealed && (answersHidden.value || !votes.value[step.id])) return nothing;
  let options = pollOptions(step);
  if (options.length === 0 && revealed) options = correctOptions(step.question);
  if (options.length === 0) return nothing;
  return html`<section class="poll" aria-label=${t('presenter.poll')}>
    <ol>
      ${options.map((option, i) => pollRow(step, option, i))}
    </ol>
  </section>`;
}
