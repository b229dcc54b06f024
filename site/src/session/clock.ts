// The sandbox's running clock. It feeds the player with beats of the current run and, at the end of
// the run, extends it a second at a time with ordinary script lines.

import { batch, computed, effect, signal } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import { Pace } from '../engine/pace.ts';
import type { Beat, BeatSource, PlayerStep } from '../engine/player.ts';
import { notice, showError } from '../state/notice.ts';
import { cursor, player } from '../state/player.ts';
import { openOverlays } from '../ui/overlays.ts';
import { prefersReducedMotion } from '../ui/reduced-motion.ts';
import {
  advanceClock,
  type HistoryEntry,
  isClockEntry,
  lastEvent,
  loadRecording,
} from './history.ts';
import {
  autoRun,
  beatAfter,
  currentEntry,
  enqueueInBackground,
  historyEntries,
  session,
  showOverrides,
  unshownCommand,
  working,
} from './session.ts';
import { stepsOf, topicOf } from './steps.ts';

/** The clock pauses after this many seconds of the simulation without input. */
const maxUnattendedTicks = 120;

/** Whether the clock has paused because nobody seems to be watching. */
export const leftAlone = signal(false);
let unattendedTicks = 0;
/** Whether playback should pause at the end of the run, instead of extending it. */
let stopsAtEnd = false;

const tabHidden = signal(document.hidden);
/** Whether the clock has to wait, so that the reader acts on the moment on the screen. */
const held = computed(() => tabHidden.value || openOverlays.value > 0 || working.value);

/** Starts the clock, except for a reader who prefers that nothing moves by itself. */
export function startClock(): void {
  if (!prefersReducedMotion()) player.play();
}

/** Connects the clock to the reader's presence and input. */
export function watchReader(): void {
  document.addEventListener('visibilitychange', () => {
    tabHidden.value = document.hidden;
  });
  for (const type of ['pointerdown', 'keydown', 'wheel']) {
    addEventListener(
      type,
      () => {
        unattendedTicks = 0;
      },
      { capture: true, passive: true },
    );
  }
  effect(() => {
    if (player.playing.value) leftAlone.value = false;
    // A reader who has stepped to the end has had the pause, so Play must go on from there.
    else if (player.atEnd.value) stopsAtEnd = false;
  });
  effect(() => {
    // Heartbeats would go on without a simulator, as if the cluster were running.
    const isGone = ['failed', 'stopped'].includes(engine.status.value.phase);
    if (isGone && player.playing.value) player.pause();
  });
  effect(() => {
    const [isHeld, { display }] = [held.value, player];
    if (!display || !player.beats || !player.playing.peek()) return;
    // Any other beat is already counted as shown, and may play to its end.
    display.speed = isHeld && player.silenceShownMs > 0 ? 0 : player.speed.peek();
  });
}

async function released(): Promise<void> {
  let unsubscribe: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    unsubscribe = held.subscribe((isHeld) => isHeld || resolve());
  });
  unsubscribe?.();
}

/** Adds a second to the run. Returns false if the clock should pause instead. */
async function extendRun(entry: HistoryEntry): Promise<boolean> {
  const [owner, entries] = [session.value!, historyEntries.value];
  leftAlone.value = unattendedTicks >= maxUnattendedTicks;
  if (leftAlone.value || stopsAtEnd || entry.failure || !autoRun.value) {
    [stopsAtEnd, unattendedTicks] = [false, 0];
    return false;
  }
  unattendedTicks++;
  const merge = isClockEntry(entry);
  const next = await advanceClock(entry, merge);
  const steps = await stepsOf(next, owner, showOverrides.value);
  if (session.value !== owner) return false;
  batch(() => {
    historyEntries.value = [...(merge ? entries.slice(0, -1) : entries), next];
    if (next.failure) notice.value = next.failure;
    player.extend(steps);
  });
  return true;
}

async function fetchBeat(): Promise<Beat | undefined> {
  const [entry, after] = [currentEntry.value, cursor.value];
  if (!entry) return undefined;
  // Whatever followed a topic, such as a leader rebalance, would not be its point.
  if (unshownCommand.value !== undefined)
    stopsAtEnd = prefersReducedMotion() || topicOf(entry, session.value?.opening) !== undefined;
  if (after >= lastEvent(entry) && !(await extendRun(entry))) return undefined;
  return beatAfter(currentEntry.value!, after);
}

async function nextBeat(wanted: () => boolean): Promise<Beat | undefined> {
  let result: { beat: Beat | undefined } | undefined;
  while (!result && wanted()) {
    // The beat has ended, so its outcome need not wait for a menu to close.
    if (openOverlays.value > 0) player.revealOutcome();
    await released();
    // The reader may act before the task's turn comes.
    result = await enqueueInBackground(async () =>
      wanted() && !held.value ? { beat: await fetchBeat() } : undefined,
    );
  }
  // With input in the queue, this beat will not be the first that the reader sees.
  if (wanted() && !working.value) unshownCommand.value = undefined;
  // The diagram does not need the trace, which can be megabytes long, so the beat goes first.
  enqueueInBackground(async () => currentEntry.value && loadRecording(currentEntry.value)).catch(
    showError,
  );
  return result?.beat;
}

/** Returns the player's source of beats, which leave time to read `textOf` each step. */
export function pacedBeats(textOf = (step: PlayerStep): string => step.title): BeatSource {
  const pace = new Pace(textOf);
  return async (wanted) => {
    const beat = await nextBeat(wanted);
    return beat && wanted() ? pace.apply(beat, cursor.value, player.steps.value) : undefined;
  };
}
