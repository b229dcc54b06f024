// Has the simulator prepare a spare run while it is idle, so that a menu, a command or Undo replays
// only the last few events, however long the session is. About a minute of simulated time after a command,
// the spare passes it to keep up with the clock, so undoing it can take a full replay. The spare never
// passes a line that cannot be cut, such as `play 5m until EXPR`.

import { computed, effect } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import { player } from '../state/player.ts';
import { commandEntry, entryAt } from './history.ts';
import { currentEntry, queueBusy } from './session.ts';

/** A replay of this many events is too short to notice, so the spare may be that far behind. */
const maxLag = 1000;
/** It then catches up in strides, which lets a reader go back a little without passing it. */
const stride = 500;
/** A slice in which the simulator collects garbage takes about this long in a 30-minute session. */
const longSliceMs = 500;
/** Slices may always start this soon into a beat, or fast playback would leave no time for them. */
const earlyMs = 100;

/** The event for the spare to stop at, or undefined if the run is too young to need one. */
const target = computed(() => {
  const [entry, shown] = [currentEntry.value, player.playhead.value];
  if (!entry || shown < maxLag) return undefined;
  // At `base` itself, the spare would finish a line that Undo may need to be longer.
  const beforeCommand = commandEntry(entryAt(entry, shown)).base - 1;
  return Math.max(beforeCommand, Math.floor((shown - maxLag) / stride) * stride);
});

const isIdle = computed(() => !engine.busy.value && !queueBusy.value);

/** Reports whether a long slice would be over before playback needs the next beat. */
function hasTime(): boolean {
  const beat = player.beatTime;
  return !beat || beat.remainingMs > longSliceMs || beat.elapsedMs < earlyMs;
}

async function prepare(at: number, wanted: () => boolean): Promise<void> {
  // The reader's input makes several calls in a row, and the timer keeps slices from between them.
  do await new Promise((resolve) => setTimeout(resolve));
  while (wanted() && hasTime() && !(await engine.prepareSpare(at)));
}

/** Any call may have used up the spare, so this checks on it whenever the simulator becomes idle. */
export function keepSpareRun(): void {
  effect(() => {
    if (!isIdle.value || target.value === undefined) return undefined;
    // A pause, or the end of a beat that a menu holds, makes time again.
    void [player.playing.value, player.phase.value];
    let isWanted = true;
    // Without a spare, a replay only takes longer.
    prepare(target.value, () => isWanted).catch(() => undefined);
    return () => {
      isWanted = false;
    };
  });
}
