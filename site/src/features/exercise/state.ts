// The open exercise. Saved work is the source of truth: the screen and the submission are derived
// from it, and only a student's edit writes to it. Opening, restoring and leaving never change it.
// Navigation shares the command queue, so a command finishes in the part where it was entered.

import { batch, computed, signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import type { Item, Screen } from '../../gen/exercise.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { markPassed } from '../../state/progress.ts';
import { narratedSteps } from '../player/narrated.ts';
import { rootEntry } from '../sandbox/history.ts';
import type { Command } from '../sandbox/script.ts';
import {
  autoRun,
  closeSession,
  currentEntry,
  enqueue,
  session,
  showSteps,
} from '../sandbox/session.ts';
import { assignment, checking, classCode, entries } from './assignment.ts';
import type { Entry } from './catalog.ts';
import { practiceClass } from './link.ts';
import { adaptNarration } from './narration.ts';
import * as storage from './storage.ts';

/** The part on the screen. */
export interface View {
  attempt: storage.Attempt;
  part: string;
  /** The work that `screen` was computed from. */
  work: engine.PartWork;
  screen: Screen;
  /** Whether the player shows everything that happened, with its explanation. */
  revealed: boolean;
}

/** The name in the form. An open exercise has its own copy. */
export const studentName = signal(storage.loadStudent());
export const view = signal<View | undefined>(undefined);

/** The exercise that is being opened, which has to wait for the simulator. */
export const opening = signal<Entry | undefined>(undefined);

export const hintsShown = signal(0);

/** The command lists that Redo brings back, the next one first. */
export const undone = signal<string[][]>([]);

/** The work at the time of the last check. */
export const checkedWork = signal<engine.PartWork | undefined>(undefined);

export const answers = computed(() =>
  view.value ? storage.loadWork(view.value.attempt, view.value.part).answers : {},
);

export function isGoal({ control }: Item): boolean {
  return control === 'goal' || control === 'constraint';
}

function sameCommands(a: engine.PartWork, b: engine.PartWork): boolean {
  return JSON.stringify(a.commands) === JSON.stringify(b.commands);
}

/** Reports whether the student has asked for an item's result and has not changed it since. */
export function isChecked(item: Item): boolean {
  const [checked, graded] = [checkedWork.value, view.value?.work];
  if (!checking || !checked || !graded) return false;
  if (isGoal(item)) return sameCommands(checked, graded);
  const answer = answers.value[item.id];
  return (
    answer !== undefined && [checked, graded].every((work) => work.answers[item.id] === answer)
  );
}

export const solved = computed(
  () =>
    checking &&
    view.value?.screen.items.every((item) => item.met && (isGoal(item) || isChecked(item))),
);

export function attemptAt(entry: Entry): storage.Attempt {
  const identity = assignment
    ? { student: studentName.value.trim(), class: classCode }
    : { student: String(storage.practiceVariant(entry)), class: practiceClass };
  return { entry, identity };
}

async function evaluate(
  attempt: storage.Attempt,
  part: string,
  work = storage.loadWork(attempt, part),
): Promise<View> {
  const screen = await engine.presentPart(attempt.identity, attempt.entry.exercise, part, work);
  return { attempt, part, work, screen, revealed: false };
}

/** Grades all saved work on an exercise, and records full marks in the reader's progress. */
export async function gradeAttempt(attempt: storage.Attempt): Promise<View[]> {
  const { id, parts } = attempt.entry.exercise;
  const views = await Promise.all(parts.map((part) => evaluate(attempt, part.id)));
  if (checking && views.every(({ screen }) => screen.points === screen.maxPoints)) markPassed(id);
  return views;
}

function enterPart({ screen }: View): void {
  closeSession();
  session.value = {
    allowed: screen.commands ?? [],
    run: appendCommands,
    adapt: (steps) => adaptNarration(view.value!.screen, view.value!.revealed, steps),
  };
  autoRun.value = !screen.manual;
  hintsShown.value = 0;
  undone.value = [];
  checkedWork.value = undefined;
  player.view.value = 'cluster';
}

/** Prepares a view's simulation off screen, then shows both in one update. */
async function show(next: View, playFrom?: number): Promise<void> {
  const { screen, revealed } = next;
  const run = rootEntry(await engine.openRun(revealed ? screen.full : screen.visible));
  const narration = adaptNarration(screen, revealed, await engine.narrate(run.inputs, screen.from));
  const steps = narratedSteps(
    narration,
    () => run.recording.value,
    (step) => engine.scene(run.inputs, step.from, step.to, step.show),
  );
  batch(() => {
    if (view.value?.attempt !== next.attempt || view.value.part !== next.part) enterPart(next);
    view.value = next;
    currentEntry.value = run;
    notice.value = '';
    if (screen.kind === 'diagnose' && !revealed) player.load(steps);
    else showSteps(steps, playFrom);
    syncWithStorage();
  });
}

/** Returns the last part with saved work, or else the first. */
function partToResume(attempt: storage.Attempt): string {
  const { parts } = attempt.entry.exercise;
  return (parts.findLast(({ id }) => storage.hasWork(attempt, id)) ?? parts[0]!).id;
}

/**
 * Opens the part that the URL names, or the list if it names no exercise or a name is still needed.
 * If it names only an exercise, that opens where the student left off.
 */
export function openLocation(): void {
  const [id, partID] = location.hash.slice(1).split('/');
  const entry = entries.find(({ exercise }) => exercise.id === id);
  const attempt = entry && attemptAt(entry);
  opening.value = attempt?.identity.student ? entry : undefined;
  if (!attempt?.identity.student) {
    void enqueue(async () => {
      view.value = undefined;
      closeSession();
      player.load([]);
    });
    return;
  }
  const { parts } = attempt.entry.exercise;
  const part = parts.find((other) => other.id === partID)?.id ?? partToResume(attempt);
  replaceFragment(`#${id}/${part}`);
  void enqueue(async () => {
    if (assignment) storage.saveStudent(attempt.identity.student);
    await show(await evaluate(attempt, part));
  }).then(() => {
    if (opening.value === entry) opening.value = undefined;
  });
}

export function navigate(fragment: string): void {
  if (location.hash === `#${fragment}`) openLocation();
  else location.hash = fragment;
}

/** Queues a task for the open part. It is dropped if the student has left by then. */
function withView(task: (current: View) => Promise<void>): Promise<boolean> {
  const attempt = view.value?.attempt;
  return enqueue(async () => {
    if (attempt && view.value?.attempt === attempt) await task(view.value);
  });
}

/** Reports whether another tab has changed the part's commands since they were loaded. */
function isStale({ attempt, part, work }: View): boolean {
  return !sameCommands(storage.loadWork(attempt, part), work);
}

async function reloadIfStale(current: View): Promise<void> {
  if (!isStale(current)) return;
  undone.value = [];
  await show(await evaluate(current.attempt, current.part));
}

/** Brings the screen up to date with the saved work. */
export function syncWithStorage(): void {
  storage.revision.value++;
  if (view.value && isStale(view.value)) void withView(reloadIfStale);
}

function withCommands({ attempt, part }: View, commands: string[]): Promise<View> {
  return evaluate(attempt, part, { commands, answers: answers.value });
}

function acceptedCommands({ work, screen }: View): string[] {
  return work.commands.slice(0, screen.ends.length - 1);
}

/** Saves and shows the commands of `next`, unless that would overwrite another tab's. */
async function commit(current: View, next: View, playFrom?: number): Promise<void> {
  if (isStale(current)) {
    await reloadIfStale(current);
    throw new Error(t('exercise.changedElsewhere'));
  }
  storage.saveCommands(next.attempt, next.part, next.work.commands);
  await show(next, playFrom);
  if (solved.value) await gradeAttempt(next.attempt);
}

/** Adds commands, up to the first that the grader would reject. */
async function appendCommands(commands: Command[]): Promise<void> {
  const current = view.value!;
  const { screen, work } = current;
  if (screen.problem) throw new Error(t('exercise.restoreFirst'));
  const added = commands.flatMap(({ script, followUp }) =>
    screen.manual && followUp ? [script, followUp] : [script],
  );
  const tried = await withCommands(current, [...work.commands, ...added]);
  const [accepted, { problem }] = [acceptedCommands(tried), tried.screen];
  if (accepted.length > work.commands.length) {
    const next = problem ? await withCommands(current, accepted) : tried;
    await commit(current, next, screen.ends.at(-1)! + 1);
    undone.value = [];
  }
  if (problem) throw new Error(problem);
}

/** Removes the commands from index `end`, which may be negative. Redo brings them back. */
export function truncateCommands(end: number): void {
  void withView(async (current) => {
    const { commands } = current.work;
    if (current.screen.problem) throw new Error(t('exercise.restoreFirst'));
    if (commands.length === 0) return;
    await commit(current, await withCommands(current, commands.slice(0, end)));
    undone.value = [commands, ...undone.value];
  });
}

export function redo(): void {
  void withView(async (current) => {
    const [commands, ...rest] = undone.value;
    if (commands) await commit(current, await withCommands(current, commands));
    undone.value = rest;
  });
}

/** Deletes the saved commands that could not be restored, at the student's request. */
export function discardUnrestored(): void {
  void withView(async (current) =>
    commit(current, await withCommands(current, acceptedCommands(current))),
  );
}

export function check(): Promise<boolean> {
  player.pause();
  notice.value = '';
  // The verdict is about the final state, which the animation may not have reached.
  if (view.value?.screen.commands && !player.atEnd.value) player.goTo(Infinity);
  return withView(async (current) => {
    const { work, screen } = await withCommands(current, current.work.commands);
    batch(() => {
      view.value = { ...current, work, screen };
      checkedWork.value = work;
    });
    if (solved.value) await gradeAttempt(current.attempt);
  });
}

/** Plays the step that contains an event, revealing whatever the part has kept hidden. */
export function showMoment(event: number): void {
  void withView(async (current) => {
    if (hasSecret(current.screen) && !current.revealed) await show({ ...current, revealed: true });
    player.goTo(player.steps.value.findIndex(({ to }) => to >= event));
    player.replay();
  });
}

export function hasSecret({ kind }: Screen): boolean {
  return kind !== 'goal' && kind !== 'repair';
}

export function setRevealed(revealed: boolean): void {
  void withView((current) => {
    const { visible, full, ends } = current.screen;
    const firstHidden = visible.script === full.script ? 0 : ends[0]! + 1;
    return show({ ...current, revealed }, revealed ? firstHidden : undefined);
  });
}
