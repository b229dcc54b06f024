// The simulation that the reader is working on in the sandbox, an exercise or "Try it yourself".
// Every change goes through one queue, so input that arrives while the simulator is loading or busy
// takes effect in order instead of being lost. A session that another one replaces is set aside,
// whatever the cause, and Undo brings it back.

import { batch, computed, signal, untracked } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import type { Beat, PlayerStep } from '../engine/player.ts';
import type { Show } from '../gen/diagram.ts';
import { t } from '../lib/i18n.ts';
import { notice, showError } from '../state/notice.ts';
import { cursor, player } from '../state/player.ts';
import {
  commandEntry,
  deserialize,
  entryAt,
  extend,
  type HistoryEntry,
  hasCommand,
  lastEvent,
  loadRecording,
  rootEntry,
  type SerializedEntry,
  serialize,
} from './history.ts';
import { redactionNote } from './redaction.ts';
import {
  type Command,
  groupCommands,
  linesAfter,
  startsWithWords,
  untilIdle,
  withoutRetries,
} from './script.ts';
import {
  narrationStart,
  openingStep,
  type StepOptions,
  type Suggestion,
  stepsOf,
  type Topic,
  topicOf,
  topicShow,
} from './steps.ts';

export interface Session extends StepOptions {
  /** The prefixes of the commands that an exercise permits. By default, all are permitted. */
  allowed?: string[] | undefined;
  /**
   * Takes over running commands, which then always go at the end of the run. Before it throws, it
   * reports how many of them have run.
   */
  run?: (commands: Command[], ran: (count: number) => void) => Promise<void>;
  /** Runs a script that defines its own cluster, or a trace, if the page permits that. */
  openScript?: (script: string) => Promise<boolean>;
  /** Whether the reader has to find out what has happened, so that "Why?" must not tell. */
  hidesCauses?: () => boolean;
  /** Whether Undo can bring the session back after it has been closed or replaced. */
  isRestorable?: boolean;
}

/** What it takes to replay a closed session. Its traces, which can fill the memory, are let go. */
export interface ReplacedSession {
  owner: Session;
  inputs: engine.Inputs;
  history: SerializedEntry[];
  openedAt: number;
  show: Show | undefined;
  partition: string;
}

type Commands = Command[] | AsyncIterable<Command>;

export const session = signal<Session | undefined>(undefined);
/** The root, and then what the reader and the clock have done, in the order in which they did it. */
export const historyEntries = signal<HistoryEntry[]>([]);
export const currentEntry = computed(() => historyEntries.value.at(-1));
/** The index of the entry with which the session was opened. A link brings earlier entries along. */
const openedAt = signal(0);
/** The sessions that Undo can bring back, the latest last. */
const replaced = signal<ReplacedSession[]>([]);
export const replacedSessions = computed(() => replaced.value);

/** The index of the latest command's entry, or 0 for the root. */
const commandIndex = computed(() =>
  currentEntry.value ? historyEntries.value.indexOf(commandEntry(currentEntry.value)) : 0,
);

/** Whether the reader's latest action was to open this session in place of another. */
export const undoRestoresSession = computed(
  () => replaced.value.length > 0 && !!currentEntry.value && commandIndex.value <= openedAt.value,
);
export const canUndo = computed(() => commandIndex.value > 0 || undoRestoresSession.value);

export const followedPartition = signal('');
/** What stays in view, such as the open controller or the time view of a topic. */
export const pinnedShow = signal<Show | undefined>(undefined);

/** The picture that a topic or a suggestion has replaced with its own, for Undo. */
const replacedShows = new WeakMap<HistoryEntry, Show | undefined>();

/** What the reader has chosen to see in every diagram, if anything. */
export const showOverrides = computed<Show | undefined>(() => {
  const partition = followedPartition.value;
  const show = pinnedShow.value;
  const pinned = show?.controller?.length ? { ...show, keepOpen: true } : show;
  if (!partition) return pinned;
  return { ...pinned, partitions: [partition], writes: [partition] };
});

/** The entries that the reader's latest input added. A pasted script adds several. */
export const latestEntries = signal<HistoryEntry[]>([]);

/** Whether the simulation plays out the consequences of each command by itself. */
export const autoRun = signal(true);

/** The script, or the name of the topic or file, that is waiting for the simulator, if any. */
export const pendingScript = signal('');

/** The end of the latest command's first step, until continuous playback has begun to show it. */
export const unshownCommand = signal<number | undefined>(undefined);

/**
 * The event after which the next command runs: the moment on the screen. Playback that waits for the
 * reader to read is far behind the simulation, so there it is the end of the run instead.
 */
export const insertionPoint = computed(() => {
  const [entry, playing] = [currentEntry.value, player.playing.value];
  const shown = player.playhead.value;
  if (session.value?.beats) return (playing ? unshownCommand.value : undefined) ?? shown;
  return (playing || session.value?.run) && entry ? lastEvent(entry) : shown;
});

const [queueLength, inputsQueued] = [signal(0), signal(0)];
/** Whether any task is queued, which may change the current entry. */
export const queueBusy = computed(() => queueLength.value > 0);
/** Whether the reader is waiting for one. */
export const working = computed(() => inputsQueued.value > 0);
let queue: Promise<unknown> = Promise.resolve();

/** Runs a task that the reader has not asked for after all earlier ones. */
export function enqueueInBackground<T>(task: () => Promise<T>): Promise<T> {
  queueLength.value++;
  const result = queue
    .then(engine.ready)
    .then(task)
    .finally(() => queueLength.value--);
  queue = result.catch(() => undefined);
  return result;
}

/** Runs a task after all earlier ones. Resolves to false, and shows the error, if it throws. */
export function enqueue(task: () => Promise<unknown>): Promise<boolean> {
  inputsQueued.value++;
  return enqueueInBackground(async () => {
    try {
      await task();
      return true;
    } catch (error) {
      showError(error);
      return false;
    } finally {
      player.stale = false;
      inputsQueued.value--;
    }
  });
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

/** Keeps the session for Undo, unless it is just as the page offers it. */
function setAside(): void {
  const [owner, entries] = [session.value, historyEntries.value];
  const inputs = entries[0]?.inputs;
  if (!owner?.isRestorable || !inputs) return;
  if (owner.opening && !inputs.tree && !entries.some(hasCommand)) return;
  const view = { show: pinnedShow.value, partition: followedPartition.value };
  replaced.value = [
    ...replaced.value,
    { owner, inputs, history: serialize(entries), openedAt: openedAt.value, ...view },
  ];
}

/** Adds the sessions that an earlier page had set aside. Undo reaches them after all of this one's commands. */
export function inheritReplaced(sessions: ReplacedSession[]): void {
  batch(() => {
    if (replaced.value.length === 0) openedAt.value = 0;
    replaced.value = [...sessions, ...replaced.value];
  });
}

export function closeSession(): void {
  batch(() => {
    untracked(setAside);
    openedAt.value = 0;
    session.value = undefined;
    historyEntries.value = [];
    followedPartition.value = '';
    pinnedShow.value = undefined;
    unshownCommand.value = undefined;
    player.beats = undefined;
    pendingScript.value = '';
    autoRun.value = true;
  });
}

/** Replaces the session and shows the last of `steps`, which belong to the last entry. */
export function openSession(opened: Session, entries: HistoryEntry[], steps: PlayerStep[]): void {
  const shown = entries.at(-1)!;
  batch(() => {
    closeSession();
    session.value = opened;
    player.beats = opened.beats;
    historyEntries.value = entries;
    openedAt.value = entries.length - 1;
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
  player.beats = opened.beats;
  player.load([
    openingStep(opening, opening.scene, () => historyEntries.value[0]?.recording.value),
  ]);
  void enqueue(async () => {
    const root = rootEntry(await engine.openRun(inputs));
    if (session.value !== opened) return;
    historyEntries.value = [root];
    // The simulator indexes a run when it first narrates it. The first command need not wait for that.
    await engine.narrate(root.inputs, opening.at);
  });
}

/** Shows the end of the current entry or, given an event, plays from the step that contains it. */
async function present(playFrom = Infinity): Promise<void> {
  const [owner, entry] = [session.value, currentEntry.value];
  if (!owner || !entry) return;
  const steps = await stepsOf(entry, owner, showOverrides.value);
  if (player.view.value !== 'cluster') await loadRecording(entry);
  if (session.value !== owner) return;
  notice.value = entry.failure;
  const first = steps.find((step) => step.to >= playFrom);
  if (owner.beats && first && player.view.value === 'cluster') {
    // The clock fetches the trace after its first beat.
    unshownCommand.value = first.to;
    player.playFrom(steps, playFrom - 1, first.main?.timeMs ?? player.timeMs.value ?? 0);
    return;
  }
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

/** Fetches the beat of continuous playback that follows an event of an entry's run. */
export function beatAfter(entry: HistoryEntry, after: number): Promise<Beat> {
  const opening = session.value?.opening;
  return engine.beat(entry.inputs, {
    from: narrationStart(entry, opening),
    after,
    timeMs: player.timeMs.value ?? 0,
    show: { ...opening?.show, ...showOverrides.value, inFlight: player.inFlightAfter(after) },
  });
}

/** Shows what a command does at once, since simulating its consequences takes a noticeable time. */
async function showFirstEffect(owner: Session, entry: HistoryEntry): Promise<void> {
  const beat = await beatAfter(entry, entry.base);
  // Playback will start with the same picture.
  if (session.value === owner && beat.scene.stages?.[0]?.atMs === 0) player.preview(beat);
}

async function append(
  owner: Session,
  command: Command,
  parent: HistoryEntry,
  base: number,
  isNext: boolean,
): Promise<HistoryEntry> {
  const isWatched = isNext && owner.beats && player.view.value === 'cluster';
  const begun = isWatched ? (entry: HistoryEntry) => showFirstEffect(owner, entry) : undefined;
  // Entries end up in links and in the browser's storage.
  const script = command.script && (await engine.redactScript(parent.inputs, command.script)).text;
  const entry = await extend(parent, base, { ...command, script }, begun);
  if (entry.skipped) {
    const { full, failure } = entry;
    throw new Error(full ? failure : t('sandbox.stopped', { failure }));
  }
  if (session.value === owner) historyEntries.value = [...historyEntries.value, entry];
  return entry;
}

/** Has the simulator stop the producers during a long jump in time, which keeps the run small. */
async function withoutSteadyWrites(
  command: Command,
  { inputs }: HistoryEntry,
  base: number,
): Promise<Command> {
  const lines = await engine.splitScript(command.script);
  const jump = lines.findIndex((line) => /^(clock|wait|play) /.test(line));
  if (jump < 0) return command;
  const actions = await engine.availableActions(inputs, base, { line: lines[jump]! });
  lines.splice(jump, 1, ...actions.lines!);
  return { ...command, script: lines.join('\n') };
}

/**
 * Returns the lines that restart the producers which an earlier command, such as a long jump, has
 * stopped for a while. A command that runs after event `base` would otherwise cut them off.
 */
async function pendingRestarts(entry: HistoryEntry, base: number): Promise<string[]> {
  const lines = await engine.splitScript(`${entry.script}\n${entry.followUp}`);
  const starts = lines.filter((line) => startsWithWords(line, 'producer start'));
  if (starts.length === 0 || base === lastEvent(entry)) return [];
  const { menu } = await engine.availableActions(entry.inputs, base);
  const stopped = menu.operations.filter(({ name }) => name === 'startProducer');
  return starts.filter((line) =>
    stopped.some(({ producer }) => startsWithWords(line, `producer start ${producer}`)),
  );
}

interface PerformOptions {
  /** The event of `branch` after which the commands run. By default, it is the insertion point. */
  base?: number | undefined;
  branch?: HistoryEntry | undefined;
  /** Learns how many commands have run. */
  ran?: (count: number) => void;
}

/** Runs commands, up to the first that fails, and plays what follows from them. */
async function perform(
  owner: Session,
  commands: Commands,
  { base, branch = currentEntry.value!, ran = () => undefined }: PerformOptions,
): Promise<void> {
  if (owner.run && Array.isArray(commands)) return owner.run(commands, ran);
  let after = base ?? insertionPoint.value;
  const silenceMs = base === undefined ? player.silenceShownMs : 0;
  const added: HistoryEntry[] = [];
  player.stale = true;
  try {
    for await (const given of commands) {
      const parent = added.at(-1) ?? entryAt(branch, after);
      const { script, followUp } = await withoutSteadyWrites(given, parent, after);
      // The reader may have acted in the middle of a wait that has no events.
      const wait = silenceMs > 0 && added.length === 0 ? `play ${silenceMs}ms\n` : '';
      const restarts =
        followUp && !script.includes('producer ') ? await pendingRestarts(parent, after) : [];
      const rest = [followUp, ...restarts.flatMap((line) => [line, untilIdle])].join('\n');
      const isNext = added.length === 0 && wait === '';
      const paced = owner.beats && !given.isLiteral ? withoutRetries : (text: string) => text;
      const entry = await append(
        owner,
        { script: wait + paced(script), followUp: paced(rest) },
        parent,
        after,
        isNext,
      );
      added.push(entry);
      after = lastEvent(entry);
      if (entry.failure || session.value !== owner) break;
    }
  } finally {
    ran(added.length);
    latestEntries.value = added;
    if (added[0]) await present(added[0].from);
  }
}

/** Queues the reader's input, and shows its script until it has run. */
async function enqueueInput(
  script: string,
  task: (owner: Session) => Promise<void>,
): Promise<boolean> {
  pendingScript.value = script;
  const succeeded = await enqueueEdit(task);
  pendingScript.value = '';
  return succeeded;
}

/** Runs commands after event `base` or else the insertion point. */
export function runCommands(commands: Commands, base?: number): Promise<boolean> {
  const script = Array.isArray(commands) ? commands[0]?.script : undefined;
  return enqueueInput(script ?? '', (owner) => perform(owner, commands, { base }));
}

/** The outcome of a script. `rest` holds the lines that have not run. */
export interface ScriptResult {
  succeeded: boolean;
  rest: string;
  /** Tells the reader that secrets were replaced, if any were. */
  note?: string;
}

/** Runs typed or pasted text. It is split in its turn, since the simulator may still be loading. */
export async function runScript(script: string): Promise<ScriptResult> {
  const playOut = autoRun.value;
  const [firstLine = ''] = script.trim().split('\n');
  let rest = script;
  let note = '';
  const succeeded = await enqueueInput(firstLine, async (owner) => {
    // One command may wait for a secret that a later one sets.
    const redacted = owner.run
      ? { text: script }
      : await engine.redactScript(currentEntry.value!.inputs, script);
    const lines = await engine.splitScript(redacted.text);
    const ran = (count: number): void => {
      // If nothing has run, the reader gets the text back with its secrets.
      if (count === 0) return;
      rest = linesAfter(lines, count).join('\n');
      if (redacted.lines) note = redactionNote(redacted.lines, script);
    };
    await perform(owner, groupCommands(lines, playOut), { ran });
    if (owner.run) rest = '';
  });
  return { succeeded, rest, note };
}

function operation(script: string): Command {
  const isLiteral = script === untilIdle;
  return { script, followUp: autoRun.value && !isLiteral ? untilIdle : '', isLiteral };
}

/** Runs the script of a button as one history entry. */
export function runOperation(script: string, base?: number): Promise<boolean> {
  return runCommands([operation(script)], base);
}

/** Runs a command that comes with its own picture. The picture lasts no longer than the command. */
async function performWithShow(
  owner: Session,
  command: Command,
  show: Show | undefined,
  options: PerformOptions = {},
): Promise<void> {
  const before = pinnedShow.value;
  pinnedShow.value = show;
  const ran = (count: number): void => {
    if (session.value !== owner) return;
    if (count > 0) replacedShows.set(currentEntry.value!, before);
    else pinnedShow.value = before;
  };
  await perform(owner, [command], { ...options, ran });
}

export function runSuggestion({ script, show }: Suggestion): Promise<boolean> {
  if (!show) return runOperation(script);
  return enqueueInput(script, (owner) => performWithShow(owner, operation(script), show));
}

export function runTopic({ label, script, show, base }: Topic): Promise<boolean> {
  autoRun.value = true;
  const command = { ...operation(script), isLiteral: true };
  // The current run may have left the root before `base`.
  return enqueueInput(label, (owner) =>
    performWithShow(owner, command, show, { base, branch: historyEntries.value[0] }),
  );
}

/** Reports whether the session allows a suggested script, which has one command on each line. */
export function isAllowed(script: string): boolean {
  const allowed = session.value?.allowed;
  if (!allowed) return true;
  return script
    .split('\n')
    .every((line) =>
      [...allowed, 'until', 'run', 'clock'].some((prefix) => startsWithWords(line, prefix)),
    );
}

/** Reports whether the session allows a command, at least with some arguments. */
export function isOffered(name: string): boolean {
  return isAllowed(name) || session.value!.allowed!.some((prefix) => startsWithWords(prefix, name));
}

/** Replays the session that `current` has replaced, and drops `current`. */
async function restoreReplaced(current: Session): Promise<void> {
  const earlier = replaced.value.slice(0, -1);
  const { owner, inputs, history, show, partition, ...saved } = replaced.value.at(-1)!;
  const { entries, error } = await deserialize(rootEntry(await engine.openRun(inputs)), history);
  if (error) throw new Error(error);
  const steps = await stepsOf(entries.at(-1)!, owner);
  if (session.value !== current) return;
  batch(() => {
    openSession(owner, entries, steps);
    replaced.value = earlier;
    openedAt.value = saved.openedAt;
    followedPartition.value = partition;
  });
  if (show || partition) pinShow(show);
}

/**
 * Takes back the latest command, or the opening of the session. Whatever a command had cut off, by
 * running at an earlier step, returns.
 */
export function undo(): void {
  void enqueueEdit(async (owner, entry) => {
    if (undoRestoresSession.value) return restoreReplaced(owner);
    const position = commandIndex.value;
    if (position === 0) return;
    const undone = commandEntry(entry);
    historyEntries.value = historyEntries.value.slice(0, position);
    if (replacedShows.has(undone)) {
      pinnedShow.value = replacedShows.get(undone);
    } else if (topicOf(undone, owner.opening)) {
      // A replayed history does not say what the reader was looking at.
      pinnedShow.value = topicShow(currentEntry.value!, owner.opening);
    }
    player.stale = true;
    await present();
  });
}

/** Draws the steps again, after a change of `showOverrides`. */
function redraw(): void {
  void enqueueEdit(async (owner, entry) => {
    const steps = await stepsOf(entry, owner, showOverrides.value);
    const silence = player.isInSilence ? await beatAfter(entry, cursor.value) : undefined;
    if (session.value === owner) player.changePictures(steps, silence);
  });
}

export function followPartition(partition: string): void {
  followedPartition.value = partition;
  redraw();
}

export function pinShow(show: Show | undefined): void {
  pinnedShow.value = show;
  redraw();
}
