// The open exercise. Saved work is the source of truth: the screen and the submission are derived
// from it, and only a student's edit changes it. Opening a part can at most add an empty attempt,
// or keep the points that the work has earned.
// Navigation shares the command queue, so a command finishes in the part where it was entered.

import { batch, computed, signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { Item, Move, Screen, Solution } from '../../gen/exercise.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { linkedFragment } from '../../lib/link-text.ts';
import { refresh } from '../../lib/storage.ts';
import { type HistoryEntry, rootEntry } from '../../session/history.ts';
import type { Command } from '../../session/script.ts';
import {
  autoRun,
  closeSession,
  enqueue,
  historyEntries,
  session,
  showSteps,
} from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { closeDialog } from '../../ui/dialog.ts';
import { closePopover } from '../../ui/popover.ts';
import { narratedSteps } from '../../views/narration/narrated.ts';
import { reply } from '../sandbox/command-line.ts';
import {
  assignment,
  checking,
  completeAddress,
  entries,
  identityFor,
  keepSettings,
  mayWorkAs,
  terms,
} from './assignment.ts';
import type { Entry } from './catalog.ts';
import { type GradedPart, grade, gradePart, gradeVariant } from './grading.ts';
import { adaptNarration, withOutcome } from './narration.ts';
import { needsNewDraw, revealedDraws, startAttempt } from './rules/record.ts';
import { isGoal, isLimited, sawAnswers } from './rules/scoring.ts';
import { hasWork, loadRecord, loadWork, saveEdit, update, type Variant } from './saved/attempts.ts';
import { practiceIdentity } from './saved/practice.ts';
import { nameToConfirm, studentName } from './saved/student.ts';
import { sameName } from './saved/values.ts';

/** The part on the screen, with the student's latest attempt. */
export interface View extends GradedPart {
  /** Whether the player shows everything that happened, with its explanation. */
  revealed: boolean;
  /** The run that is revealed in place of `screen.full`. */
  playback?: Screen['full'] | undefined;
  /** In a programming task, the code that `screen` has the results of. */
  tested?: string;
}

export const view = signal<View | undefined>(undefined);

/** The exercise that is being opened, which has to wait for the simulator. */
export const opening = signal<Entry | undefined>(undefined);

export const hintsShown = signal(0);

/** Whether the student has asked for the player's controls. */
export const stepsThrough = signal(false);

/** The prompt that is open, in a part with moves. */
export const promptIndex = signal(0);

/** The ID of a part without prompts that the student has expanded in place of that. */
export const inspectedPart = signal<string | undefined>(undefined);

/** The ID of the question or move that a click on a broker answers. */
export const activeItem = signal<string | undefined>(undefined);

/** The command lists that Redo brings back, the next one first. */
export const undone = signal<string[][]>([]);

/** The work at the time of the last check. */
export const checkedWork = signal<engine.PartWork | undefined>(undefined);

export const answers = computed(() =>
  view.value ? loadWork(view.value.variant, view.value.part).answers : {},
);

function sameCommands(a: engine.PartWork, b: engine.PartWork): boolean {
  return JSON.stringify(a.commands) === JSON.stringify(b.commands);
}

function sameAttempt(a: engine.PartWork, b: engine.PartWork): boolean {
  return a.draw === b.draw;
}

/** Whether the answers are final, because they have been checked in an assignment. */
export const locked = computed(() => {
  const current = view.value;
  return !!assignment && !!current && loadWork(current.variant, current.part).checked;
});

/** Reports whether the student has asked for an item's result and has not changed it since. */
export function isChecked(item: Item): boolean {
  const [checked, current] = [checkedWork.value, view.value];
  if (!checking || !current) return false;
  const graded = current.work;
  // The feedback on a goal could give an answer away, so it also waits for the end of the attempt.
  if (isLimited(terms, current.screen) && !(graded.checked && isGoal(item))) return graded.checked;
  if (!checked) return false;
  if (isGoal(item)) return sameCommands(checked, graded);
  const answer = answers.value[item.id];
  return (
    answer !== undefined && [checked, graded].every((work) => work.answers[item.id] === answer)
  );
}

export const mistakes = computed(
  () => view.value?.screen.items.filter((item) => isChecked(item) && !item.met) ?? [],
);

/** Opens the prompt that has one of the items, and reports whether there is one. */
export function openPromptWith({ moves }: Screen, items: Item[]): boolean {
  const isWanted = ({ id }: Move): boolean => items.some((item) => item.id === id);
  const index = moves?.prompts.findIndex((prompt) => prompt.moves.some(isWanted)) ?? -1;
  if (index >= 0) promptIndex.value = index;
  inspectedPart.value = activeItem.value = undefined;
  return index >= 0;
}

/** Whether every goal is met and every answer has been found correct. */
export const complete = computed(() => {
  const items = view.value?.screen.items ?? [];
  return (
    checking &&
    items.length > 0 &&
    items.every((item) => item.met && (isGoal(item) || isChecked(item)))
  );
});

export const solved = computed(() => complete.value && !sawAnswers(terms, view.value!));

/** In an assignment, the variant has no student until the tab has a name that it may work under. */
export function variantOf(entry: Entry): Variant {
  if (!assignment) return { entry, identity: practiceIdentity(entry.exercise.id) };
  const name = studentName();
  return { entry, identity: identityFor(mayWorkAs(name) ? name : '') };
}

export async function evaluate(variant: Variant, part: string): Promise<View> {
  return { ...(await gradePart(variant, part)), revealed: false };
}

/** Adds an attempt on a variant whose answers the student has not seen, as far as there is one. */
export async function addAttempt(variant: Variant, part: string): Promise<void> {
  const before = loadRecord(variant, part);
  const { identity, entry } = variant;
  const draw = await engine.nextDraw(identity, entry.exercise, part, revealedDraws(before));
  // Another tab may have been faster.
  update(variant, part, (record) =>
    record.attempts.length === before.attempts.length
      ? startAttempt(record, draw)
      : record.attempts,
  );
}

function enterPart({ screen }: View): void {
  closeSession();
  session.value = {
    allowed: screen.commands ?? [],
    run: appendCommands,
    adapt: (steps) => adaptNarration(view.value!.screen, view.value!.revealed, steps),
    hidesCauses: () => view.value!.screen.kind === 'incident' && !view.value!.revealed,
  };
  autoRun.value = !screen.manual;
  hintsShown.value = promptIndex.value = 0;
  undone.value = [];
  reply.value = '';
  stepsThrough.value = false;
  document.querySelector('.player')?.scrollTo(0, 0);
  checkedWork.value = undefined;
  openPromptWith(screen, mistakes.value);
  player.view.value = 'cluster';
}

/** Returns the steps for the player, and their simulation if they have one. */
async function prepare({
  screen,
  revealed,
  playback,
}: View): Promise<[PlayerStep[], HistoryEntry?]> {
  if (screen.program?.election || (screen.moves && !revealed)) return [[]];
  const inputs = revealed ? (playback ?? screen.full) : screen.visible;
  const run = rootEntry(await engine.openRun(inputs));
  // The student's own leaders do their harm in the logs, for which an open controller leaves no room.
  const show = playback ? { ...screen.show, closed: true } : screen.moves?.show;
  const shown = screen.moves ? { ...screen, show } : screen;
  const narration = adaptNarration(shown, revealed, await engine.narrate(run.inputs, screen.from));
  const steps = narratedSteps(
    screen.moves && playback ? withOutcome(screen, narration) : narration,
    () => run.recording.value,
    (step) => engine.scene(run.inputs, step.from, step.to, step.show),
  );
  return [steps, run];
}

/** Prepares a view's steps off screen, then shows both in one update. */
export async function show(next: View, playFrom?: number): Promise<void> {
  const { screen } = next;
  const [steps, run] = await prepare(next);
  batch(() => {
    const last = view.value;
    view.value = next; // first, because enterPart looks for its mistakes
    if (
      last?.variant !== next.variant ||
      last.part !== next.part ||
      !sameAttempt(last.work, next.work)
    ) {
      enterPart(next);
    }
    player.codeHidden.value = !!screen.program && !(checking && screen.best);
    historyEntries.value = run ? [run] : [];
    notice.value = '';
    inspectedPart.value = activeItem.value = undefined;
    if (steps.length === 0) player.view.value = 'cluster';
    showSteps(steps, playFrom);
    syncWithStorage();
  });
}

/** Returns the last part with saved work, or else the first. */
function partToResume(variant: Variant): string {
  const { parts } = variant.entry.exercise;
  return (parts.findLast(({ id }) => hasWork(variant, id)) ?? parts[0]!).id;
}

/**
 * Opens the part that the URL names, or the list if it names no exercise or a name is still needed.
 * If it names only an exercise, that opens where the student left off.
 */
export function openLocation(): void {
  closeDialog();
  closePopover();
  const [id, partID] = linkedFragment().split('/');
  const entry = entries.find(({ exercise }) => exercise.id === id);
  if (entry) keepSettings();
  else completeAddress();
  const variant = entry && variantOf(entry);
  opening.value = variant?.identity.student ? entry : undefined;
  if (!variant?.identity.student) {
    void enqueue(async () => {
      view.value = undefined;
      closeSession();
      player.load([]);
    });
    return;
  }
  const { parts } = variant.entry.exercise;
  const part = parts.find((other) => other.id === partID)?.id ?? partToResume(variant);
  replaceFragment(`#${id}/${part}`);
  void enqueue(async () => {
    if (needsNewDraw(loadRecord(variant, part))) await addAttempt(variant, part);
    await show(await evaluate(variant, part));
  }).then(() => {
    if (opening.value === entry) opening.value = undefined;
  });
}

export function navigate(fragment: string): void {
  if (location.hash === `#${fragment}`) openLocation();
  else location.hash = fragment;
}

/**
 * Queues a task for an attempt, by default the one on the screen. It is dropped if the student has left
 * that attempt by then, or a late click could reveal the answers of the next one.
 */
export function withView(
  task: (current: View) => Promise<void>,
  asked = view.value,
): Promise<boolean> {
  return enqueue(async () => {
    const current = view.value;
    if (asked && current?.variant === asked.variant && sameAttempt(current.work, asked.work)) {
      await task(current);
    }
  });
}

/** Reports whether another tab has changed the part's commands, or ended or started an attempt. */
function isStale({ variant, part, work }: View): boolean {
  const saved = loadWork(variant, part);
  return !sameAttempt(saved, work) || saved.checked !== work.checked || !sameCommands(saved, work);
}

async function reloadIfStale(current: View): Promise<void> {
  if (!isStale(current)) return;
  undone.value = [];
  await show(await evaluate(current.variant, current.part));
}

/** Reports whether the tab now has no name, or one that leads to other work. */
export function isSomeoneElses({ variant }: View): boolean {
  const [shown, current] = [variant.identity, variantOf(variant.entry).identity];
  return (
    !!assignment &&
    !(sameName(shown.student, current.student) && sameName(shown.class, current.class))
  );
}

/** Reports whether the tab has to ask who is working before it shows any homework. */
export function asksForName(): boolean {
  return !!assignment && nameToConfirm() !== '';
}

/** Brings the screen up to date with the saved work. */
export function syncWithStorage(): void {
  refresh();
  if (!view.value) return;
  if (isSomeoneElses(view.value)) openLocation();
  else if (isStale(view.value)) void withView(reloadIfStale);
}

export async function withCommands(current: View, commands: string[]): Promise<View> {
  const { variant, part } = current;
  const work = { ...loadWork(variant, part), commands };
  return { ...current, ...(await grade(variant, part, work)), revealed: false };
}

function acceptedCommands({ work, screen }: View): string[] {
  return work.commands.slice(0, screen.ends.length - 1);
}

export async function requireFresh(current: View): Promise<void> {
  if (!isStale(current)) return;
  await reloadIfStale(current);
  throw new Error(t('exercise.changedElsewhere'));
}

/** Saves and shows the commands of `next`, unless that would overwrite another tab's. */
async function commit(current: View, next: View, playFrom?: number): Promise<void> {
  await requireFresh(current);
  saveEdit(next.variant, next.part, { commands: next.work.commands });
  await show(next, playFrom);
  if (solved.value) await gradeVariant(next.variant);
}

/** Adds commands, up to the first that the grader would reject. */
async function appendCommands(commands: Command[], ran: (count: number) => void): Promise<void> {
  const current = view.value!;
  const { screen, work } = current;
  if (screen.problem) throw new Error(t('exercise.restoreFirst'));
  const groups = commands.map(({ script, followUp }) =>
    screen.manual && followUp ? [script, followUp] : [script],
  );
  const tried = await withCommands(current, [...work.commands, ...groups.flat()]);
  const [accepted, { problem }] = [acceptedCommands(tried), tried.screen];
  if (accepted.length > work.commands.length) {
    const next = problem ? await withCommands(current, accepted) : tried;
    await commit(current, next, screen.ends.at(-1)! + 1);
    undone.value = [];
    const commandOfLine = groups.flatMap((lines, i) => lines.map(() => i));
    ran(commandOfLine[accepted.length - work.commands.length - 1]! + 1);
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

/** Copies a kept solution, or one from before the part changed, into the current attempt. */
export function restoreSolution({ commands = [], code }: Solution): void {
  void withView(async (current) => {
    if (code) saveEdit(current.variant, current.part, { code });
    await commit(current, await withCommands(current, commands));
    undone.value = [];
  });
}
