// Exposes page state to the browser tests in site/e2e as window.controllerscopePage. Only builds
// made with -test-hooks include this directory.

import * as engine from '../engine/client.ts';
import { glossarySettled } from '../features/glossary/terms.ts';
import { diagram } from '../features/player/layout.ts';
import { pendingDownloads } from '../state/lazy.ts';
import { currentRecording, cursor, player } from '../state/player.ts';
import { summarizing } from '../state/summary.ts';
import { dumpDocument } from './dump.ts';

export function installHooks(pageHooks: Record<string, unknown>): void {
  const controllerscopePage = {
    player,
    diagram,
    loading: () => pendingDownloads > 0 || summarizing || player.phase.value === 'loading',
    glossaryLoaded: () => glossarySettled,
    engine: () => engine.status.value.phase,
    at: () => cursor.value,
    length: () => currentRecording.value?.length ?? 0,
    hash: () => currentRecording.value?.trace.hash ?? '',
    dump: () => {
      const doc = currentRecording.value?.seek(cursor.value);
      return doc ? dumpDocument(doc) : '';
    },
    ...pageHooks,
  };
  Object.assign(globalThis, { controllerscopePage });
}

export function isEngineIdle(): boolean {
  return engine.status.value.phase === 'ready' && !engine.busy.value;
}
