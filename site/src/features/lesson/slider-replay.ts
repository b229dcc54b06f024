// "Watch this run" replays the decisive steps of a slider's selected run, without leaving the lesson's step.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { type Moment, readingTimeMs } from '../../engine/player.ts';
import type { Scene } from '../../gen/diagram.ts';
import type { ReplayStep, SliderRun } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import type { Content } from '../../ui/template.ts';
import { hasSimulator } from './try-it.ts';

/** The run that the simulator has loaded. Until then, the diagram still shows the run's end. */
const loadedRun = signal<SliderRun | undefined>(undefined);

/** Builds the scene of a step, which continues the messages that the steps before it leave in flight. */
async function sceneOf(run: SliderRun, index: number): Promise<Scene> {
  const { setup, script, seed, replay } = run;
  const { from, to, show } = replay[index]!;
  const { inFlight = [] } = index > 0 ? await sceneOf(run, index - 1) : {};
  const scene = await engine.scene({ setup, script, seed }, from, to, { ...show, inFlight });
  loadedRun.value = run;
  return scene;
}

function momentOf(run: SliderRun, index: number): Moment {
  const { title, to } = run.replay[index]!;
  const label = (): string =>
    loadedRun.value === run
      ? t('slider.replayStep', { n: index + 1, total: run.replay.length, title })
      : t('engine.loading');
  // The time to read the title is part of the animation, so that Pause stops it too.
  const scene = async (): Promise<Scene> => {
    const built = await sceneOf(run, index);
    return { ...built, durationMs: (built.durationMs ?? 0) + readingTimeMs(title) };
  };
  return { id: String(index), event: to, label, scene };
}

/** Plays the steps in turn, until the reader does something else. With reduced motion, the reader selects each. */
async function watch(run: SliderRun): Promise<void> {
  for (const index of run.replay.keys()) {
    const moment = momentOf(run, index);
    const hasEnded = await player.recall(moment);
    if (!hasEnded || prefersReducedMotion() || player.recalled.value !== moment) return;
  }
  player.endRecall();
}

/** Renders the button that plays a run, and its steps, each of which can be played alone. */
export function replayControls(run: SliderRun | undefined): Content {
  if (!run || !hasSimulator) return nothing;
  const step = ({ title }: ReplayStep, index: number): TemplateResult =>
    html`<li>
      <button
        class="text-button"
        aria-current=${player.recalled.value?.id === String(index) ? 'step' : nothing}
        @click=${() => player.recall(momentOf(run, index))}
      >
        ${title}
      </button>
    </li>`;
  return html`<p class="step-buttons">
      <button class="action-button box" data-action="watch" @click=${() => watch(run)}>
        ${icon('run')} ${t('slider.watch')}
      </button>
    </p>
    <ol class="slider-replay">
      ${run.replay.map(step)}
    </ol>`;
}
