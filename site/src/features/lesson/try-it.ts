// The "Try it yourself" button, which downloads the sandbox and opens it on the current step.

import { effect, signal, untracked } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import { loadTraceMessages } from '../../app/messages.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import { lazy, retryDownloads } from '../../state/lazy.ts';
import { type LessonEntry, lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { currentSlider, stateOf } from './slider.ts';

const sandboxModule = lazy(async () => {
  const [module] = await Promise.all([import('../sandbox/detour.ts'), loadTraceMessages()]);
  return module;
});

/** What the reader has asked for at which step, until the downloads finish. */
const requested = signal<{ entry: LessonEntry; watch: boolean } | undefined>(undefined);
const loadedSandbox = signal<ReturnType<typeof sandboxModule>>(undefined);

effect(() => {
  if (!requested.value) return;
  const { entry, watch } = requested.value;
  const sandbox = sandboxModule();
  const [recording, run] = [entry.recording?.(), entry.slider && stateOf(entry.slider).run];
  if (!sandbox || !(recording || run)) return;
  requested.value = undefined;
  loadedSandbox.value = sandbox;
  if (lessonEntry.value !== entry) return;
  untracked(() => {
    if (run) sandbox.startSliderDetour(run, watch);
    else if (recording) sandbox.startDetour(entry, recording);
  });
});

function request(watch: boolean): void {
  player.pause();
  retryDownloads();
  requested.value = lessonEntry.value && { entry: lessonEntry.value, watch };
}

const hasSimulator = !isEmbedded && Boolean(pageConfig.wasm);

/** Renders the button that plays a slider's selected run from its start. */
export function watchButton(): Content {
  if (!hasSimulator) return nothing;
  return html`<p class="step-buttons">
    <button class="action-button box" data-action="watch" @click=${() => request(true)}>
      ${icon('run')} ${t('slider.watch')}
    </button>
  </p>`;
}

export function tryItSlots(): Partial<PlayerSlots> {
  if (!hasSimulator || currentSlider()?.isRevealed.value === false) return {};
  if (!lessonEntry.value) return loadedSandbox.value?.detourSlots() ?? {};
  const label = t('tryIt.start');
  return {
    actions: html`<button class="box" data-action="try" @click=${() => request(false)}>
      ${label}
    </button>`,
  };
}
