// The simulation that the reader is working on in the sandbox, an exercise or "Try it yourself".
// Every change goes through one queue, so input that arrives while the simulator is loading or busy
// takes effect in order instead of being lost.

import { batch, computed, signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import { notice, showError } from '../../state/notice.ts';
import { cursor, player } from '../../state/player.ts';
import {
  entryAt,
  extend,
  type HistoryEntry,
  lastEvent,
  loadRecording,
  rootEntry,
} from './history.ts';
import { type Command, scriptLines, startsWithWords, untilIdle } from './script.ts';
import { openingStep, type StepOptions, stepsOf } from './steps.ts';

export interface Session extends StepOptions {
  /** The prefixes of the commands that an exercise permits. By default, all are permitted. */
  allowed?: string[] | undefined;
  /** Takes over running commands, which then always go at the end of the run. */
  run?: (commands: Command[]) => Promise<void>;
  /** Runs a script that defines its own cluster, if the page permits that. */
  openScript?: (script: string) => Promise<unknown>;
}

export const session = signal<Session | undefined>(undefined);
export const historyEntries = signal<HistoryEntry[]>([]);
export const currentEntry = signal<HistoryEntry | undefined>(undefined);
export const undoneEntries = signal<HistoryEntry[]>([]);
export const followedPartition = signal('');

/** The entries that the reader's latest input added. A pasted script adds several. */
export const latestEntries = signal<HistoryEntry[]>([]);

/** Whether the simulation plays out the consequences of each command by itself. */
export const autoRun = signal(true);

/** The script that is waiting for the simulator, if any. */
export const pendingScript = signal('');

/**
 * The event after which the next command runs. During playback that is the end of the run, because
 * the outcome of a command must not depend on how fast the reader types.
 */
export const insertionPoint = computed(() =>
  (player.playing.value || session.value?.run) && currentEntry.value
    ? lastEvent(currentEntry.value)
    : cursor.value,
);

const queueLength = signal(0);
export const working = computed(() => queueLength.value > 0);
let queue: Promise<unknown> = Promise.resolve();

/** Runs a task after all earlier ones. Resolves to false, and shows the error, if it throws. */
export function enqueue(task: () => Promise<unknown>): Promise<boolean> {
  queueLength.value++;
  const done = queue.then(engine.ready).then(async () => {
    try {
      await task();
      return true;
    } catch (error) {
      showError(error);
      return false;
    } finally {
      queueLength.value--;
    }
  });
  queue = done;
  return done;
}

/** Queues a task that is dropped if the reader has left the session by its turn. */
function enqueueEdit(
  task: (owner: Session, entry: HistoryEntry) => Promise<void>,
): Promise<boolean> {
  const owner = session.value;
  return enqueue(async () => {
    if (owner && owner === session.value && currentEntry.value)
      await task(owner, currentEntry.value);
  });
}

export function closeSession(): void {
  batch(() => {
    session.value = undefined;
    currentEntry.value = undefined;
    historyEntries.value = [];
    undoneEntries.value = [];
    followedPartition.value = '';
    pendingScript.value = '';
    autoRun.value = true;
  });
}

/** Replaces the session and shows the last of `steps`, which belong to the entry `shown`. */
export function openSession(
  opened: Session,
  entries: HistoryEntry[],
  shown: HistoryEntry,
  steps: PlayerStep[],
): void {
  batch(() => {
    closeSession();
    session.value = opened;
    historyEntries.value = entries;
    currentEntry.value = shown;
    notice.value = shown.failure;
    player.load(steps, steps.length - 1);
  });
  void enqueue(() => loadRecording(shown));
}

/** Shows an opening scene at once, and runs the simulation behind it when the simulator is ready. */
export function openImmediately(
  inputs: engine.Inputs,
  opened: Session & { opening: Pick<PlayerStep, 'scene'> },
): void {
  const { opening } = opened;
  closeSession();
  session.value = opened;
  player.load([
    openingStep(opening, opening.scene, () => historyEntries.value[0]?.recording.value),
  ]);
  void enqueue(async () => {
    const root = rootEntry(await engine.openRun(inputs));
    if (session.value !== opened) return;
    historyEntries.value = [root];
    currentEntry.value = root;
    // The simulator indexes a run when it first narrates it. The first command need not wait for that.
    await engine.narrate(root.inputs, opening.at);
  });
}

/** Shows the end of the current entry or, given an event, plays from the step that contains it. */
async function present(playFrom = Infinity): Promise<void> {
  const [owner, entry] = [session.value, currentEntry.value];
  if (!owner || !entry) return;
  const steps = await stepsOf(entry, owner, followedPartition.value);
  if (player.view.value !== 'cluster') await loadRecording(entry);
  if (session.value !== owner) return;
  notice.value = entry.failure;
  showSteps(steps, playFrom);
  // The diagram does not need the trace, which can be megabytes long, so the scene goes first.
  await player.scenesFetched();
  await loadRecording(entry);
}

/** Shows the last step or, given an event, plays from the step that contains it. */
export function showSteps(steps: PlayerStep[], playFrom = Infinity): void {
  const firstNew = steps.findIndex((step) => step.to >= playFrom);
  batch(() => {
    const animate = firstNew > 0 && player.view.value === 'cluster';
    player.load(steps, animate ? firstNew - 1 : steps.length - 1);
    if (animate) player.play();
  });
}

async function append(owner: Session, command: Command, base: number): Promise<HistoryEntry> {
  const previous = currentEntry.value!;
  const entry = { ...(await extend(entryAt(previous, base), base, command)), previous };
  if (session.value !== owner) return entry;
  batch(() => {
    historyEntries.value = [...historyEntries.value, entry];
    currentEntry.value = entry;
    undoneEntries.value = [];
  });
  return entry;
}

/** Runs commands, up to the first that fails, and plays what follows from them. */
export async function runCommands(
  commands: Command[] | AsyncIterable<Command>,
  base?: number,
): Promise<boolean> {
  if (Array.isArray(commands)) pendingScript.value = commands[0]?.script ?? '';
  const succeeded = await enqueueEdit(async (owner) => {
    if (owner.run && Array.isArray(commands)) return owner.run(commands);
    let after = base ?? insertionPoint.value;
    const added: HistoryEntry[] = [];
    try {
      for await (const command of commands) {
        const entry = await append(owner, command, after);
        added.push(entry);
        after = lastEvent(entry);
        if (entry.failure || session.value !== owner) break;
      }
    } finally {
      latestEntries.value = added;
      if (added[0]) await present(added[0].from);
    }
  });
  pendingScript.value = '';
  return succeeded;
}

/** Runs the script of a button as one history entry. */
export function runOperation(script: string, base?: number): Promise<boolean> {
  const followUp = autoRun.value && script !== untilIdle ? untilIdle : '';
  return runCommands([{ script, followUp }], base);
}

export function isAllowed(script: string): boolean {
  const allowed = session.value?.allowed;
  if (!allowed) return true;
  return scriptLines(script).every((line) =>
    [...allowed, 'until', 'run', 'clock'].some((prefix) => startsWithWords(line, prefix)),
  );
}

async function moveTo(entry: HistoryEntry, undone: HistoryEntry[]): Promise<void> {
  currentEntry.value = entry;
  undoneEntries.value = undone;
  await present();
}

export function undo(): void {
  void enqueueEdit(async (_, entry) => {
    if (entry.previous) await moveTo(entry.previous, [entry, ...undoneEntries.value]);
  });
}

export function redo(): void {
  void enqueueEdit(async () => {
    const [next, ...rest] = undoneEntries.value;
    if (next) await moveTo(next, rest);
  });
}

/** Returns to the start. Redo brings everything back. */
export function reset(): void {
  void enqueueEdit(async (_, entry) => {
    if (entry.parent) await moveTo(historyEntries.value[0]!, [entry, ...undoneEntries.value]);
  });
}

export function showEntry(entry: HistoryEntry): void {
  void enqueueEdit(() => moveTo(entry, []));
}

export function followPartition(partition: string): void {
  followedPartition.value = partition;
  void enqueueEdit(async (owner, entry) => {
    const steps = await stepsOf(entry, owner, partition);
    if (session.value === owner) player.load(steps, player.index.value);
  });
}
