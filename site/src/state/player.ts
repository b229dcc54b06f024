// The page's player, and the trace event and cluster state that follow from its position.

import { computed } from '@preact/signals-core';
import { Player } from '../engine/player.ts';
import type { Recording } from '../engine/recording.ts';
import type { State } from '../gen/state.ts';
import type { TraceEvent } from '../gen/trace.ts';
import { showError } from './notice.ts';

export const player = new Player();
player.onError = showError;

/** The index of the current trace event, or -1 before the first. */
export const cursor = player.cursor;

/** The current step's trace. In a lesson, reading this starts the download. */
export const currentRecording = computed(() =>
  // When a run grows, the step stays the same but its trace does not.
  player.steps.value[player.index.value]?.recording?.(),
);

/** The complete state of the cluster after event `at`. */
export interface Snapshot {
  recording: Recording;
  state: State;
  at: number;
  event: TraceEvent | undefined;
}

export const currentSnapshot = computed<Snapshot | undefined>(() => {
  const recording = currentRecording.value;
  if (!recording) return undefined;
  const at = cursor.value;
  return { recording, state: recording.seek(at).state, at, event: recording.event(at) };
});

/** Moves to the given event of the current trace, or to the nearest one that exists. */
export function goToEvent(index: number): void {
  const recording = currentRecording.value;
  if (recording) player.goToEvent(Math.max(-1, Math.min(index, recording.length - 1)));
}
