// A show-of-hands poll: the presenter counts the votes for each option before revealing the answer.
// Polls neither use nor change the presenter's own saved answers.

import { computed, effect, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Option, Question } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { parseJSONObject } from '../../lib/json.ts';
import * as storage from '../../lib/storage.ts';
import { currentLesson, lessonEntry } from '../../state/lesson.ts';
import { narrationHidden, onSecondSlide, presenterMode } from '../../state/presenter.ts';
import { cssVars } from '../../ui/template.ts';
import { addShortcuts } from '../keyboard/shortcuts.ts';
import { feedback, focusFeedback } from '../lesson/feedback.ts';
import { plainText } from '../player/authored.ts';
import { showSecondSlide } from './mode.ts';

const revealed = signal<readonly Question[]>([]);

/** The option that the + and − keys adjust. */
let lastVoted: Option | undefined;

/** The votes are in the tab's storage, so that they survive a reload and a change of language. */
function savedVotes(): Record<string, unknown> {
  return parseJSONObject(storage.readTab('votes')) ?? {};
}

/** Names the step on screen. */
function stepKey(): string {
  return `${currentLesson.value?.id}/${lessonEntry.value?.anchor}`;
}

/** Names an option of the question on screen. */
function voteKey(option: Option): string {
  return `${stepKey()}/${option.id}`;
}

function votesFor(option: Option): number {
  return Number(savedVotes()[voteKey(option)] ?? 0);
}

function addVote(option: Option, change: number): void {
  lastVoted = option;
  const count = Math.max(0, votesFor(option) + change);
  storage.writeTab('votes', JSON.stringify({ ...savedVotes(), [voteKey(option)]: count }));
}

export function isRevealed(question: Question): boolean {
  return revealed.value.includes(question);
}

function reveal(question: Question): void {
  revealed.value = [...revealed.value, question];
  focusFeedback();
}

function voteCounter(question: Question, option: Option): TemplateResult {
  const params = { what: plainText(option.html) };
  const button = (change: number): TemplateResult =>
    html`<button
      class="box"
      aria-label=${t(change > 0 ? 'presenter.addVote' : 'presenter.removeVote', params)}
      @click=${() => addVote(option, change)}
    >
      ${change > 0 ? '+' : '−'}
    </button>`;
  return html`<output aria-label=${t('presenter.votesFor', params)}>${votesFor(option)}</output>
    ${isRevealed(question) ? nothing : html`<span class="vote-buttons">${button(-1)}${button(1)}</span>`}`;
}

function pollRow(question: Question, option: Option, index: number): TemplateResult {
  const share = votesFor(option) / Math.max(1, ...question.options.map(votesFor));
  return html`<li class="answer-option" ${cssVars({ '--share': `${100 * share}%` })}>
    <kbd>${index + 1}</kbd> <span>${unsafeHTML(option.html)}</span>
    ${voteCounter(question, option)}
  </li>`;
}

export function poll(question: Question): TemplateResult {
  // The options of a value question include its answer.
  const options = question.kind === 'value' ? [] : question.options;
  const revealButton = html`<p class="step-buttons">
    <button class="box" data-action="reveal" @click=${() => reveal(question)}>
      ${t('presenter.reveal')}
    </button>
  </p>`;
  return html`<ol class="poll">
      ${options.map((option, i) => pollRow(question, option, i))}
    </ol>
    ${isRevealed(question) ? feedback(question) : revealButton}`;
}

/** Reports whether a step's question has to wait, because the audience is still reading its text. */
export function isPending(question: Question | undefined): boolean {
  return (
    question !== undefined && presenterMode.value && !narrationHidden.value && !onSecondSlide.value
  );
}

/** Returns the question on screen, if its poll is still open. */
function openPoll(): Question | undefined {
  if (!presenterMode.value || narrationHidden.value || !onSecondSlide.value) return undefined;
  const question = lessonEntry.value?.question;
  return question && !isRevealed(question) ? question : undefined;
}

/** Reveals the answer of the poll on screen. Reports whether it was still open. */
function revealOpenPoll(): boolean {
  const question = openPoll();
  if (question) reveal(question);
  return question !== undefined;
}

/** Goes from the step's text to its poll, or from there to the answer. Reports whether either was left. */
export function advancePoll(): boolean {
  return isPending(lessonEntry.value?.question) ? showSecondSlide() : revealOpenPoll();
}

function voteByKey(key: string): void {
  const question = openPoll()!;
  const option = /\d/.test(key) ? question.options[Number(key) - 1] : lastVoted;
  if (option && question.kind === 'choice' && question.options.includes(option)) {
    addVote(option, key === '-' ? -1 : 1);
  }
}

/** What a tab keeps of the second slide on screen. It is "" on a first slide and outside presenter mode. */
const currentSlide = computed(() => {
  if (!presenterMode.value || !onSecondSlide.value) return '';
  const question = lessonEntry.value?.question;
  return JSON.stringify({ step: stepKey(), isRevealed: question && isRevealed(question) });
});

function restoreSlide(): void {
  const saved = parseJSONObject(storage.readTab('slide'));
  if (!presenterMode.value || saved?.step !== stepKey()) return;
  onSecondSlide.value = true;
  const question = lessonEntry.value?.question;
  if (question && saved.isRevealed) revealed.value = [question];
}

/** Starts each step on its first slide, except that a reload returns to the poll or answer that was on screen. */
export function initSlides(): void {
  lessonEntry.subscribe(() => {
    onSecondSlide.value = false;
  });
  restoreSlide();
  const save = (): void => storage.writeTab('slide', currentSlide.value);
  effect(save);
  // Back can bring this page out of the browser's cache, after another has saved its slide.
  addEventListener('pageshow', save);
}

export function initPolls(): void {
  // A lesson that opens outside presenter mode is no longer part of the same lecture.
  if (!presenterMode.value) storage.writeTab('votes', '');
  const when = (): boolean => openPoll() !== undefined;
  addShortcuts(
    { keys: [...'123456'], description: 'shortcut.vote', when, run: voteByKey },
    { keys: [...'+=-'], description: 'shortcut.adjustVote', when, run: voteByKey },
    { keys: ['a'], description: 'presenter.reveal', when, run: revealOpenPoll },
  );
}
