// The "Try it yourself" button, which downloads the sandbox and opens it on the current step.

import { effect, signal, untracked } from '@preact/signals-core';
import { html } from 'lit-html';
import { failDownload } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { loadTraceMessages } from '../../lib/messages.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import { lazy, retryDownloads } from '../../state/lazy.ts';
import { type LessonEntry, lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { currentSlider, stateOf } from './slider.ts';

const sandboxModule = lazy(async () => {
  const [module] = await Promise.all([
    import('../sandbox/detour.ts').catch(failDownload),
    loadTraceMessages(),
  ]);
  return module;
});

/** The step at which the reader has asked for the sandbox, until the downloads finish. */
const requested = signal<LessonEntry | undefined>(undefined);
const loadedSandbox = signal<ReturnType<typeof sandboxModule>>(undefined);

effect(() => {
  const entry = requested.value;
  if (!entry) return;
  const sandbox = sandboxModule();
  const run = entry.slider && stateOf(entry.slider).run;
  if (!sandbox || !(entry.recording || run)) return;
  requested.value = undefined;
  loadedSandbox.value = sandbox;
  if (lessonEntry.value !== entry) return;
  untracked(() => {
    if (run) sandbox.startSliderDetour(run);
    else sandbox.startDetour(entry);
  });
});

function request(): void {
  player.pause();
  retryDownloads();
  requested.value = lessonEntry.value;
}

/** Reports whether what the reader has typed in a detour may go to others, which can take a question. */
export async function mayShareDetour(): Promise<boolean> {
  return loadedSandbox.value?.mayShare() ?? true;
}

export const hasSimulator = !isEmbedded && Boolean(pageConfig.wasm);

export function tryItSlots(): Partial<PlayerSlots> {
  if (!hasSimulator || currentSlider()?.isRevealed.value === false) return {};
  if (!lessonEntry.value) return loadedSandbox.value?.detourSlots() ?? {};
  const label = t('tryIt.start');
  return {
    actions: html`<button class="box" data-action="try" @click=${request}>${label}</button>`,
  };
}
