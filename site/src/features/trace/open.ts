// Opens trace files and loads their automatic narration into the player. Nothing is uploaded.

import { signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { Recording } from '../../engine/recording.ts';
import { fetchText } from '../../lib/fetch.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { errorMessage, notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { narratedSteps } from '../../views/narration/narrated.ts';
import { parseTraceFile } from './parse.ts';
import { sampleName } from './samples.ts';

export interface OpenTrace {
  name: string;
  recording: Recording;
  /** The trace's path on this site. A local file has none. */
  address?: string;
}

export const openTrace = signal<OpenTrace | undefined>(undefined);

export function closeTrace(): void {
  openTrace.value = undefined;
  player.load([]);
  player.setView('cluster');
}

/** Returns a single step for the whole trace. Details can show it without the simulator. */
function unnarratedStep(recording: Recording, error: unknown): PlayerStep {
  const text = t('trace.noNarrationText', { why: errorMessage(error) });
  return {
    title: t('trace.noNarration'),
    text,
    body: () => text,
    scene: () => Promise.reject(error),
    from: -1,
    to: recording.length - 1,
    recording: () => recording,
  };
}

async function show(name: string, text: string, address?: string): Promise<void> {
  const recording = parseTraceFile(text);
  closeTrace();
  if (!address) replaceFragment(location.pathname); // It may link to the trace that was open.
  openTrace.value = { name, recording, address };
  const isStillOpen = (): boolean => openTrace.value?.recording === recording;
  try {
    const file = await engine.openTrace(text);
    const steps = narratedSteps(
      await engine.narrate(file, -1),
      () => recording,
      (step) => engine.scene(file, step.from, step.to, step.show),
    );
    if (isStillOpen()) player.load(steps);
  } catch (error) {
    if (!isStillOpen()) return;
    player.setView('details');
    player.load([unnarratedStep(recording, error)]);
  }
}

async function reportingErrors(name: string, open: () => Promise<void>): Promise<void> {
  notice.value = '';
  try {
    await open();
  } catch (error) {
    notice.value = t('trace.cannotOpen', { name, why: errorMessage(error) });
  }
}

/** Opens a local file in place of the open trace, if any. */
export async function openFile(file: File): Promise<void> {
  await reportingErrors(file.name, async () => show(file.name, await file.text()));
}

/** Opens one of the site's own traces. Other URLs are rejected. */
export async function openSiteTrace(path: string): Promise<void> {
  await reportingErrors(path, async () => {
    if (!/^a\/[\w.-]+\.json$/.test(path)) throw new Error(t('trace.foreignLink'));
    await show(sampleName(path), await fetchText(pageConfig.siteRoot + path), path);
  });
}
