// A question in the narration column: its prompt, followed by the inputs or the feedback.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import type { Question } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { authoredText, plainText } from '../player/authored.ts';
import { focusFeedback } from './feedback.ts';
import { questionForm } from './question-form.ts';

const skipped = signal<ReadonlySet<Question>>(new Set());

export function isSkipped(question: Question): boolean {
  return skipped.value.has(question);
}

export function markSkipped(question: Question): void {
  skipped.value = new Set(skipped.value).add(question);
}

/** Returns a question as it is announced. Without its label, a listener would take it for a rhetorical one. */
export function spokenQuestion({ kind, options, html: prompt }: Question): string {
  return t(`question.spoken.${kind}`, { n: options.length, prompt: plainText(prompt) });
}

export function questionCard(question: Question, content: TemplateResult): TemplateResult {
  return html`<div
    class="step-question"
    role="group"
    aria-labelledby="prompt"
    tabindex="-1"
    ?data-skipped=${isSkipped(question)}
  >
    <div id="prompt">${authoredText(question.html)}</div>
    ${content}
  </div>`;
}

/** Renders the inputs. A skipped question stays unanswered, so the reader can come back to it. */
export function askQuestion(
  question: Question,
  onAnswer: (answer: string) => void,
): TemplateResult {
  const form = questionForm(question, (answer) => {
    player.pause();
    onAnswer(answer);
    focusFeedback();
  });
  const skip = (): void => {
    if (!player.step.value?.reveal?.()) player.advance();
  };
  return html`${form}
    <button class="text-button" data-action="skip" @click=${skip}>${t('question.skip')}</button>`;
}
