// Turns the simulator's automatic narration into steps for the player.

import { html, type TemplateResult } from 'lit-html';
import type { NarratedStep } from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Scene, Step } from '../../gen/diagram.ts';

/** A partition name, a short list of brokers, a duration, or a numbered broker or epoch. */
const unbreakable =
  /(\b\w{1,16}-\d+\b|\[[\d, ]{1,16}\]|\b\d+ (?:ms|s|min)\b|(?:[Bb]roker|epoch) \d+)/;

function keepTogether(text: string): unknown[] {
  return text
    .split(unbreakable)
    .map((part, i) => (i % 2 ? html`<span class="unbroken">${part}</span>` : part));
}

/** Renders plain text in which `code` is set in backticks. */
export function withCode(text: string): TemplateResult {
  return html`${text.split('`').map((part, i) => (i % 2 ? html`<code>${part}</code>` : keepTogether(part)))}`;
}

export function narratedText(
  title: string,
  paragraphs: string[],
): Pick<PlayerStep, 'title' | 'text' | 'body'> {
  return {
    title: title.replaceAll('`', ''),
    text: paragraphs.join(' ').replaceAll('`', ''),
    body: () =>
      html`<div class="step-text">
        ${paragraphs.map((text) => html`<p>${withCode(text)}</p>`)}
      </div>`,
  };
}

/** `fetchScene` is called when a step is first shown. */
export function narratedSteps(
  steps: readonly NarratedStep[],
  recording: () => Recording | undefined,
  fetchScene: (step: Step) => Promise<Scene>,
): PlayerStep[] {
  return steps.map((step, i) => ({
    ...narratedText(step.title, step.text),
    scene: () => fetchScene(step),
    from: step.from,
    to: step.to,
    slot: step.slot,
    main:
      step.kind === 'state' && i > 0 ? undefined : { event: step.mainEvent, timeMs: step.timeMs },
    minor: step.kind === 'event',
    recording,
  }));
}
