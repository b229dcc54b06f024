// Asks the simulator for the values that take Kafka's rules to derive from a state, such as which
// cache entries are stale. A trace does not record them.

import { signal } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import type { Summary } from '../gen/state.ts';
import type { Snapshot } from './player.ts';

/** `key` holds what the answer depends on. There is no summary if the simulator failed. */
const latest = signal<{ key: unknown[]; summary?: Summary }>({ key: [] });

/** Whether a request is in progress. */
export let summarizing = false;

/**
 * Returns the summary of a snapshot, or undefined if the simulator is not available. Until the
 * answer arrives it returns the previous one, so that the tables don't flicker. Sending one request
 * at a time skips the events that the reader only passes through.
 */
export function summaryOf({ recording, at }: Snapshot): Summary | undefined {
  const { phase } = engine.status.value;
  if (phase !== 'loading' && phase !== 'ready') return undefined;
  const key = [recording, at, phase];
  const known = latest.value;
  if (!summarizing && key.some((part, i) => part !== known.key[i])) {
    summarizing = true;
    void engine
      .summarize(recording.seek(at))
      .catch(() => undefined)
      .then((summary) => {
        summarizing = false;
        latest.value = { key, summary };
      });
  }
  return known.summary;
}
