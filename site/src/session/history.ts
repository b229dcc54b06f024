// Builds the history of a simulation. It is a tree, because a command that runs at an earlier step
// starts a new branch. Nothing here changes what is on the screen; see session.ts for that.

import { type Signal, signal } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import { Recording } from '../engine/recording.ts';
import { t } from '../lib/i18n.ts';
import { errorMessage } from '../state/notice.ts';
import {
  type Command,
  preferUntilIdle,
  tick,
  untilIdle,
  untilQuiet,
  withoutPosition,
  withTick,
} from './script.ts';

/**
 * A command and the run up to its end. The root entry is the cluster that the reader was given. A
 * clock entry has no command, only a follow-up with the time that the running clock has added.
 */
export interface HistoryEntry extends Command {
  parent?: HistoryEntry;
  inputs: engine.Inputs;
  eventCount: number;
  /** The trace, once `loadRecording` has fetched it. The root always has it. */
  recording: Signal<Recording | undefined>;
  /** The index of the event after which the command ran. */
  base: number;
  /** The index of the entry's first event. */
  from: number;
  failure: string;
  /** Whether the failure is that the run has as many events as a browser can hold. */
  full: boolean;
  /** Whether the command did not run, because the run had already failed. */
  skipped?: boolean;
}

/** A history that was rebuilt without any commands that failed, and the first of their errors. */
export interface Replay {
  entries: HistoryEntry[];
  error?: string;
}

type RunEnd = Pick<HistoryEntry, 'inputs' | 'eventCount' | 'failure' | 'full'>;

function endOf(run: engine.LoadResponse | engine.ActResponse): RunEnd {
  const { inputs, eventCount, failure = '', full = false } = run;
  return { inputs, eventCount, full, failure: full ? t('engine.full') : failure };
}

export function rootEntry(run: engine.LoadResponse): HistoryEntry {
  const recording = signal<Recording | undefined>(new Recording(run.trace, true));
  return { script: '', followUp: '', recording, base: -1, from: 0, ...endOf(run) };
}

export function lastEvent(entry: HistoryEntry): number {
  return entry.eventCount - 1;
}

/** Returns an entry's trace. It fetches only the events that no ancestor's trace has. */
export async function loadRecording(entry: HistoryEntry): Promise<Recording> {
  if (entry.recording.value) return entry.recording.value;
  let [known, base] = [entry, entry.base];
  while (!known.recording.value) {
    base = Math.min(base, known.base);
    known = known.parent!;
  }
  const tail = await engine.traceAfter(entry.inputs, base);
  entry.recording.value = known.recording.value.branch(base, tail);
  return entry.recording.value;
}

/** Returns the entries from the root to the given one. */
export function ancestry(last: HistoryEntry): HistoryEntry[] {
  const entries: HistoryEntry[] = [];
  for (let entry: HistoryEntry | undefined = last; entry; entry = entry.parent) entries.push(entry);
  return entries.reverse();
}

/** Returns the entry or ancestor whose command led to an event. */
export function entryAt(entry: HistoryEntry, event: number): HistoryEntry {
  if (event === lastEvent(entry)) return entry;
  return ancestry(entry).findLast(({ from, parent }) => from <= event || !parent)!;
}

/** Runs a command after event `base` of the parent's run. It calls `begun` after the first line. */
export async function extend(
  parent: HistoryEntry,
  base: number,
  command: Command,
  begun?: (entry: HistoryEntry) => Promise<void>,
): Promise<HistoryEntry> {
  if (parent.full && base === lastEvent(parent)) throw new Error(parent.failure);
  const entry = { ...parent, ...command, parent, base };
  entry.recording = signal(undefined);
  const lines = await engine.splitScript(`${command.script}\n${command.followUp}`);
  const endedIdle: boolean[] = [];
  for (const [i, line] of lines.entries()) {
    const after = i === 0 ? base : lastEvent(entry);
    // The reader never sees the run's script, so a position in it would mean nothing.
    const result = await engine.execute(entry.inputs, after, line).catch((error: Error) => {
      error.message = withoutPosition(error.message);
      throw error;
    });
    if (i === 0) [entry.from, entry.skipped] = [result.from, result.skipped ?? false];
    Object.assign(entry, endOf(result));
    entry.failure = withoutPosition(entry.failure);
    if (entry.failure) break;
    if (line === untilQuiet) endedIdle.push(result.idle);
    if (i === 0) await begun?.(entry);
  }
  // The simulator does the same in the run's script.
  entry.script = preferUntilIdle(entry.script, () => endedIdle.shift());
  entry.followUp = preferUntilIdle(entry.followUp, () => endedIdle.shift());
  return entry;
}

export function isClockEntry(entry: HistoryEntry): boolean {
  return entry.parent !== undefined && entry.script === '';
}

/** Returns the entry itself or, for a clock entry, the command or root that it follows. */
export function commandEntry(entry: HistoryEntry): HistoryEntry {
  return isClockEntry(entry) ? commandEntry(entry.parent!) : entry;
}

/** Reports whether a command has led to an entry, and not only the clock. */
export function hasCommand(entry: HistoryEntry | undefined): boolean {
  return entry !== undefined && commandEntry(entry).parent !== undefined;
}

/**
 * Lets a second pass and no more, whatever has begun in it, so that the reader's speed is the clock's.
 * With `merge`, the result takes the place of `entry`, which must be a clock entry, instead of
 * becoming its child.
 */
export async function advanceClock(entry: HistoryEntry, merge: boolean): Promise<HistoryEntry> {
  const ticked = await extend(entry, lastEvent(entry), { script: '', followUp: tick });
  await loadRecording(ticked);
  if (!merge) return ticked;
  const { inputs, eventCount, recording, failure, full } = ticked;
  const followUp = withTick(entry.followUp);
  return { ...entry, inputs, eventCount, recording, failure, full, followUp };
}

/** An entry in a link. `parent` is an index into the list, or -1 for the root. */
export type SerializedEntry = [parent: number, base: number, line: string, followUp: string];

export function serialize(entries: readonly HistoryEntry[]): SerializedEntry[] {
  const indexes = new Map(entries.map((entry, i) => [entry, i]));
  return entries.map(({ parent, base, script, followUp }) => {
    return [parent ? indexes.get(parent)! : -1, base, script, followUp];
  });
}

/**
 * Runs a saved command. With another version of the simulator, the parent's run may end before
 * `base`, or not be ready for the command there. It then goes as early as it can after that run.
 */
async function replay(parent: HistoryEntry, base: number, command: Command): Promise<HistoryEntry> {
  const end = lastEvent(parent);
  if (command.script === '') return extend(parent, end, command); // the clock runs only at the end
  return extend(parent, Math.min(base, end), command).catch((error: unknown) =>
    extend(parent, end, command)
      .catch(() => extend(parent, end, { ...command, script: `${untilIdle}\n${command.script}` }))
      .catch(() => Promise.reject(error)),
  );
}

/** Returns a saved position, or a later one if it would cut off the parent's command in this version's run. */
function positionAfter(parent: HistoryEntry, savedParentBase: number, base: number): number {
  return parent.base === savedParentBase ? Math.max(base, parent.from) : lastEvent(parent);
}

export async function deserialize(root: HistoryEntry, saved: SerializedEntry[]): Promise<Replay> {
  const replayed: Replay = { entries: [root] };
  const results = [root]; // by index in `saved`; that of a command that failed is its parent
  for (const [index, base, script, followUp] of saved.slice(1)) {
    const parent = results[index]!;
    try {
      const at = index === 0 ? base : positionAfter(parent, saved[index]![1], base);
      const entry = await replay(parent, at, { script, followUp });
      replayed.entries.push(entry);
      results.push(entry);
    } catch (error) {
      replayed.error ??= errorMessage(error);
      results.push(parent);
    }
  }
  return replayed;
}
