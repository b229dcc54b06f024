// Turns the simulator's automatic narration into steps for the player.

import { html } from 'lit-html';
import type { NarratedStep } from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Problem, Scene, Step } from '../../gen/diagram.ts';
import { arrangeCards } from './cards.ts';
import { problemCards, problemsText, type SceneAt } from './problems.ts';
import { withCode } from './prose.ts';

/**
 * Puts the paragraphs between the problems that continue and those that have finished. Without
 * `sceneAt`, the causes of the problems cannot be replayed.
 */
export function narratedText(
  title: string,
  paragraphs: string[],
  problems: Problem[] = [],
  sceneAt?: SceneAt,
  foldsWarnings = false,
): Pick<PlayerStep, 'title' | 'text' | 'body'> {
  const { continuing, finished } = arrangeCards(problems, foldsWarnings);
  const spoken = [...problemsText(continuing), ...paragraphs, ...problemsText(finished)];
  return {
    title: title.replaceAll('`', ''),
    text: spoken.join(' ').replaceAll('`', ''),
    body: () => {
      const marked = new Set<string>();
      return html`<div class="step-text">
        ${problemCards(continuing, marked, sceneAt)}
        ${paragraphs.map((text) => html`<p>${withCode(text, marked)}</p>`)}
        ${problemCards(finished, marked, sceneAt)}
      </div>`;
    },
  };
}

/** `fetchScene` is called when a step is first shown. */
export function narratedSteps(
  steps: readonly NarratedStep[],
  recording: () => Recording | undefined,
  fetchScene: (step: Step) => Promise<Scene>,
  foldsWarnings = false,
): PlayerStep[] {
  const sceneAt: SceneAt = (event) => {
    const first = steps[0]!;
    if (event <= first.from) return undefined;
    // No step covers the uneventful time while the clock runs.
    const alone = { ...first, from: event - 1, to: event };
    return () => fetchScene(steps.find(({ from, to }) => from < event && event <= to) ?? alone);
  };
  return steps.map((step, i) => ({
    ...narratedText(step.title, step.text, step.problems, sceneAt, foldsWarnings),
    scene: (inFlight) => fetchScene({ ...step, show: { ...step.show, inFlight } }),
    from: step.from,
    to: step.to,
    slot: step.slot,
    log: step.log,
    main:
      step.kind === 'state' && i > 0 ? undefined : { event: step.mainEvent, timeMs: step.timeMs },
    kind: step.kind,
    recording,
  }));
}
