// Turns the simulator's automatic narration into steps for the player.

import { html } from 'lit-html';
import type { NarratedStep } from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Problem, Scene, Step } from '../../gen/diagram.ts';
import { problemCards, problemsText, type SceneAt } from './problems.ts';
import { withCode } from './prose.ts';

/** Without `sceneAt`, the causes of the problems cannot be replayed. */
export function narratedText(
  title: string,
  paragraphs: string[],
  problems: Problem[] = [],
  sceneAt?: SceneAt,
): Pick<PlayerStep, 'title' | 'text' | 'body'> {
  return {
    title: title.replaceAll('`', ''),
    text: [...problemsText(problems), ...paragraphs].join(' ').replaceAll('`', ''),
    body: () => {
      const marked = new Set<string>();
      return html`<div class="step-text">
        ${problemCards(problems, marked, sceneAt)}
        ${paragraphs.map((text) => html`<p>${withCode(text, marked)}</p>`)}
      </div>`;
    },
  };
}

/** `fetchScene` is called when a step is first shown. */
export function narratedSteps(
  steps: readonly NarratedStep[],
  recording: () => Recording | undefined,
  fetchScene: (step: Step) => Promise<Scene>,
): PlayerStep[] {
  const sceneAt: SceneAt = (event) => {
    const first = steps[0]!;
    if (event <= first.from) return undefined;
    // No step covers the uneventful time while the clock runs.
    const alone = { ...first, from: event - 1, to: event };
    return () => fetchScene(steps.find(({ from, to }) => from < event && event <= to) ?? alone);
  };
  return steps.map((step, i) => ({
    ...narratedText(step.title, step.text, step.problems, sceneAt),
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
