// The open exercise. Saved work is the source of truth: the screen and the submission are derived
// from it, and only a student's edit writes to it. Opening, restoring and leaving never change it.
// Navigation shares the command queue, so a command finishes in the part where it was entered.

import { batch, computed, signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { Item, Playback, Screen } from '../../gen/exercise.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { notice, showError } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { markPassed } from '../../state/progress.ts';
import { confirmDialog } from '../../ui/dialog.ts';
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
import { assignment, attemptLimit, checking, classCode, entries } from './assignment.ts';
import type { Entry } from './catalog.ts';
import { practiceClass } from './link.ts';
import { adaptNarration } from './narration.ts';
import * as storage from './storage.ts';

/** An attempt and its results. */
export interface Graded {
  /** The work that `screen` was computed from. */
  work: engine.PartWork;
  screen: Screen;
}

/** The part on the screen, with the student's latest attempt. */
export interface View extends Graded {
  variant: storage.Variant;
  part: string;
  /** The attempts that have ended, oldest first. */
  earlier: Graded[];
  /** Whether the player shows everything that happened, with its explanation. */
  revealed: boolean;
  /** The run that is revealed in place of `screen.full`. */
  playback?: Screen['full'] | undefined;
  /** Whether the student has watched the effect of their answers. */
  watched?: boolean;
  /** In a programming task, the code that `screen` has the results of. */
  tested?: string;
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
  view.value ? storage.loadWork(view.value.variant, view.value.part).answers : {},
);

export function isGoal({ control }: Item): boolean {
  return control === 'goal' || control === 'constraint';
}

function sameCommands(a: engine.PartWork, b: engine.PartWork): boolean {
  return JSON.stringify(a.commands) === JSON.stringify(b.commands);
}

function sameAttempt(a: engine.PartWork, b: engine.PartWork): boolean {
  return a.draw === b.draw;
}

/** Reports whether checking a part uses up one of a limited number of attempts. */
export function isLimited({ hasQuestions }: Screen): boolean {
  return assignment !== undefined && checking && hasQuestions;
}

/** Whether the answers are final, because they have been checked in an assignment. */
export const locked = computed(() => {
  const current = view.value;
  return !!assignment && !!current && storage.loadWork(current.variant, current.part).checked;
});

/** Reports whether the student has asked for an item's result and has not changed it since. */
export function isChecked(item: Item): boolean {
  const [checked, current] = [checkedWork.value, view.value];
  if (!checking || !current) return false;
  const graded = current.work;
  // The feedback on a goal could give an answer away, so it also waits for the end of the attempt.
  if (isLimited(current.screen) && !(graded.checked && isGoal(item))) return graded.checked;
  if (!checked) return false;
  if (isGoal(item)) return sameCommands(checked, graded);
  const answer = answers.value[item.id];
  return (
    answer !== undefined && [checked, graded].every((work) => work.answers[item.id] === answer)
  );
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

/** Practice lets a student correct an answer after seeing it, but that does not solve the part. */
function sawAnswers({ work }: Graded): boolean {
  return !assignment && work.checked;
}

export const solved = computed(() => complete.value && !sawAnswers(view.value!));

/** Returns the best score that the student may know. Unchecked answers would count on top of it. */
export function bestPoints(attempts: Graded[]): number {
  const known = (attempt: Graded): number => {
    const { screen, work } = attempt;
    const secret = isLimited(screen) && !work.checked;
    return screen.points - (secret || sawAnswers(attempt) ? screen.answerPoints : 0);
  };
  return Math.max(...attempts.slice(0, attemptLimit).map(known));
}

export function variantOf(entry: Entry): storage.Variant {
  const identity = assignment
    ? {
        student: storage.originalName(assignment, classCode, studentName.value.trim()),
        class: classCode,
      }
    : { student: String(storage.practiceVariant(entry)), class: practiceClass };
  return { entry, identity };
}

async function grade(
  { identity, entry }: storage.Variant,
  part: string,
  work: engine.PartWork,
): Promise<Graded> {
  return { work, screen: await engine.presentPart(identity, entry.exercise, part, work) };
}

async function evaluate(variant: storage.Variant, part: string): Promise<View> {
  const attempts = storage.loadAttempts(variant, part);
  // Practice has no limit on attempts, and no use for the earlier ones.
  const relevant = assignment ? attempts : attempts.slice(-1);
  const earlier = await Promise.all(relevant.map((work) => grade(variant, part, work)));
  return { ...earlier.pop()!, variant, part, earlier, revealed: false };
}

/** The latest results by variant and part, which spare the Submit dialog from running the tests again. */
const results = new Map<string, { code: string; screen: Screen }>();

async function testResults(variant: storage.Variant, part: string, code: string): Promise<Screen> {
  const { identity, entry } = variant;
  const key = JSON.stringify([identity, entry.exercise.id, part]);
  const known = results.get(key);
  if (known?.code === code && !known.screen.problem) return known.screen;
  const screen = await engine.testCode(identity, entry.exercise, part, code);
  results.set(key, { code, screen });
  return screen;
}

/** Grades all saved work on an exercise, and records full marks in the reader's progress. */
export async function gradeVariant(variant: storage.Variant): Promise<View[]> {
  const { id, parts } = variant.entry.exercise;
  const views = await Promise.all(parts.map((part) => evaluate(variant, part.id)));
  for (const graded of views.filter(({ screen, work }) => screen.program && work.code)) {
    graded.screen = await testResults(variant, graded.part, graded.work.code);
  }
  const perfect = (part: View): boolean =>
    bestPoints([...part.earlier, part]) === part.screen.maxPoints;
  if (checking && views.every(perfect)) markPassed(id);
  return views;
}

/** Adds an attempt on a variant whose answers the student has not seen, as far as there is one. */
async function addAttempt(variant: storage.Variant, part: string): Promise<void> {
  const saved = (): engine.PartWork[] => storage.loadParts(variant)[part]!;
  const before = saved();
  const revealed = before.filter(({ checked }) => checked).map(({ draw }) => draw);
  const draw = await engine.nextDraw(variant.identity, variant.entry.exercise, part, revealed);
  // Another tab may have been faster.
  if (saved().length === before.length) storage.addAttempt(variant, part, draw);
}

/** A changed part starts afresh, but not on a variant whose answers were revealed before. */
async function skipRevealedVariants(variant: storage.Variant, part: string): Promise<void> {
  const saved = storage.loadParts(variant)[part]!;
  const isFresh = saved.every(({ hash }) => hash !== variant.entry.hashes[part]);
  if (isFresh && saved.some(({ checked }) => checked)) await addAttempt(variant, part);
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
  const { screen, revealed, playback } = next;
  const inputs = revealed ? (playback ?? screen.full) : screen.visible;
  const run = rootEntry(await engine.openRun(inputs));
  const narration = adaptNarration(screen, revealed, await engine.narrate(run.inputs, screen.from));
  const steps = narratedSteps(
    narration,
    () => run.recording.value,
    (step) => engine.scene(run.inputs, step.from, step.to, step.show),
  );
  batch(() => {
    const last = view.value;
    if (
      last?.variant !== next.variant ||
      last.part !== next.part ||
      !sameAttempt(last.work, next.work)
    ) {
      enterPart(next);
    }
    view.value = next;
    currentEntry.value = run;
    notice.value = '';
    if (screen.kind === 'diagnose' && !revealed) player.load(steps);
    else showSteps(steps, playFrom);
    syncWithStorage();
  });
}

/** Returns the last part with saved work, or else the first. */
function partToResume(variant: storage.Variant): string {
  const { parts } = variant.entry.exercise;
  return (parts.findLast(({ id }) => storage.hasWork(variant, id)) ?? parts[0]!).id;
}

/**
 * Opens the part that the URL names, or the list if it names no exercise or a name is still needed.
 * If it names only an exercise, that opens where the student left off.
 */
export function openLocation(): void {
  const [id, partID] = location.hash.slice(1).split('/');
  const entry = entries.find(({ exercise }) => exercise.id === id);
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
  const name = studentName.value.trim();
  void enqueue(async () => {
    if (assignment) storage.saveStudent(name);
    await skipRevealedVariants(variant, part);
    await show(await evaluate(variant, part));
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
  const variant = view.value?.variant;
  return enqueue(async () => {
    if (variant && view.value?.variant === variant) await task(view.value);
  });
}

/** Reports whether another tab has changed the part's commands, or ended or started an attempt. */
function isStale({ variant, part, work }: View): boolean {
  const saved = storage.loadWork(variant, part);
  return !sameAttempt(saved, work) || saved.checked !== work.checked || !sameCommands(saved, work);
}

async function reloadIfStale(current: View): Promise<void> {
  if (!isStale(current)) return;
  undone.value = [];
  await show(await evaluate(current.variant, current.part));
}

/** Brings the screen up to date with the saved work. */
export function syncWithStorage(): void {
  storage.revision.value++;
  if (view.value && isStale(view.value)) void withView(reloadIfStale);
}

async function withCommands(current: View, commands: string[]): Promise<View> {
  const { variant, part } = current;
  const work = { ...storage.loadWork(variant, part), commands };
  return { ...current, ...(await grade(variant, part, work)), revealed: false };
}

function acceptedCommands({ work, screen }: View): string[] {
  return work.commands.slice(0, screen.ends.length - 1);
}

async function requireFresh(current: View): Promise<void> {
  if (!isStale(current)) return;
  await reloadIfStale(current);
  throw new Error(t('exercise.changedElsewhere'));
}

/** Saves and shows the commands of `next`, unless that would overwrite another tab's. */
async function commit(current: View, next: View, playFrom?: number): Promise<void> {
  await requireFresh(current);
  storage.saveCommands(next.variant, next.part, next.work.commands);
  await show(next, playFrom);
  if (solved.value) await gradeVariant(next.variant);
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

/** Copies the commands and code from before a part changed into the current attempt. */
export function reuseWork({ commands, code }: engine.PartWork): void {
  void withView(async (current) => {
    if (code) storage.saveCode(current.variant, current.part, code);
    await commit(current, await withCommands(current, commands));
  });
}

/** Saves an answer, unless the attempt has ended. */
export function setAnswer(current: View, id: string, value: string): void {
  const { variant, part, work, screen, playback } = current;
  // This tab may not have heard yet that another has ended the attempt.
  syncWithStorage();
  if (locked.value || storage.loadWork(variant, part).draw !== work.draw) return;
  storage.saveAnswer(variant, part, id, value);
  // The run on the screen would no longer be the one with the student's choice.
  if (playback && screen.items.some((item) => item.id === id && item.partition)) {
    void setRevealed(false);
  }
}

export function unanswered({ items }: Screen): number {
  return items.filter((item) => !isGoal(item) && !answers.value[item.id]).length;
}

function confirmEnd({ screen, earlier }: View): Promise<boolean> {
  const [n, blank] = [earlier.length + 1, unanswered(screen)];
  const content = html`<p>
      ${t('exercise.endWarning')}
      ${t(n < attemptLimit ? 'exercise.endWarningMore' : 'exercise.endWarningLast')}
      ${screen.items.some(isGoal) ? t('exercise.endWarningGoals') : nothing}
    </p>
    ${blank > 0 ? html`<p><b>${t('exercise.unanswered', { n: blank })}</b></p>` : nothing}`;
  const title = t('exercise.endTitle', { n, m: attemptLimit });
  return confirmDialog(title, content, t('exercise.endAttempt'));
}

/** Reports whether checking in practice shows an answer that the student did not find. */
function correctsAnAnswer({ screen, work }: View): boolean {
  const wrong = (item: Item): boolean => !isGoal(item) && !item.met && item.id in work.answers;
  return !assignment && screen.kind !== 'incident' && screen.items.some(wrong);
}

/**
 * Checks the work on the screen. If that uses up an attempt, it asks first, and the answers become
 * final. Whatever could tell the student whether an answer is right must call this first, and go on
 * only if it resolves to true and `checking` is on.
 */
export async function endAttempt(): Promise<boolean> {
  const asked = view.value;
  if (!asked) return false;
  player.pause();
  notice.value = '';
  const usesAttempt = isLimited(asked.screen) && !asked.work.checked;
  if (usesAttempt && !(await confirmEnd(asked))) return false;
  // The verdict is about the final state, which the animation may not have reached.
  if (asked.screen.commands && !player.atEnd.value) player.goTo(Infinity);
  let ended = false;
  await withView(async (current) => {
    const { variant, part } = current;
    await requireFresh(current);
    // The student agreed to end only the attempt that was on the screen.
    if (variant !== asked.variant || !sameAttempt(current.work, asked.work)) return;
    if (usesAttempt) storage.saveChecked(variant, part);
    const next = await withCommands(current, current.work.commands);
    if (correctsAnAnswer(next)) {
      storage.saveChecked(variant, part);
      next.work.checked = true;
    }
    batch(() => {
      view.value = { ...next, revealed: current.revealed };
      checkedWork.value = next.work;
    });
    ended = true;
    if (solved.value) await gradeVariant(variant);
  });
  return ended;
}

/** Starts another attempt at the open part, once the latest has ended. */
export function startAttempt(): Promise<boolean> {
  return withView(async (current) => {
    const { variant, part, work, earlier } = current;
    await requireFresh(current);
    if (!work.checked || earlier.length + 1 >= attemptLimit) return;
    await addAttempt(variant, part);
    await show(await evaluate(variant, part));
  });
}

/** Plays the step that contains an event, revealing whatever the part has kept hidden. */
export function showMoment(event: number): void {
  void withView(async (current) => {
    if (hasSecret(current.screen) && (!current.revealed || current.playback)) {
      await show({ ...current, revealed: true, playback: undefined });
    }
    player.goTo(player.steps.value.findIndex(({ to }) => to >= event));
    player.replay();
  });
}

function showScenario(current: View, playback: Playback, playFrom: number): Promise<void> {
  const screen = { ...current.screen, from: -1, ...(playback.show && { show: playback.show }) };
  return show({ ...current, screen, playback: playback.inputs, revealed: true }, playFrom);
}

/** Plays a scenario from the step that contains an event. */
export function playScenario(playback: Playback, event: number): void {
  void withView(async (current) => {
    await showScenario(current, playback, event);
    document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
  });
}

/** Tests the code of a programming task. This can take long, so it does not hold up the queue. */
export async function testCode({ variant, part }: View, code: string): Promise<void> {
  player.pause();
  const screen = await testResults(variant, part, code);
  await withView(async (current) => {
    if (current.variant !== variant || current.part !== part) return;
    const next = { ...current, screen, tested: code, playback: undefined, revealed: false };
    const example = checking && screen.program?.example;
    // The steps that lead up to the function's first answer are on the timeline.
    await (example ? showScenario(next, example, example.calls?.[0]?.event ?? 0) : show(next));
  });
  const isWritten = ({ id }: { id: string }): boolean => storage.hasWork(variant, id);
  if (screen.program?.kafkaRule && variant.entry.exercise.parts.every(isWritten)) {
    gradeVariant(variant).catch(showError);
  }
}

export function hasSecret({ kind, hasFaults }: Screen): boolean {
  return hasFaults || !['goal', 'repair', 'program'].includes(kind);
}

/** Plays what the part has kept hidden. On a phone, the diagram may have scrolled out of view. */
async function reveal(next: View): Promise<void> {
  const { visible, full, ends } = next.screen;
  await show({ ...next, revealed: true }, visible.script === full.script ? 0 : ends.at(-1)! + 1);
  document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });
}

export function setRevealed(revealed: boolean): Promise<boolean> {
  return withView((current) => {
    const next = { ...current, revealed, playback: undefined };
    return revealed ? reveal(next) : show(next);
  });
}

/**
 * Plays the run with the leaders that the student chose. It gives answers away, so in an assignment
 * it ends the attempt. Practice shows no verdicts, so that the student can try another leader.
 */
export async function watchChoice(): Promise<void> {
  if (!checking || (assignment && !(await endAttempt()))) return;
  await withView(async (current) => {
    await requireFresh(current);
    const next = await withCommands(current, current.work.commands);
    const { screen, work } = next;
    if (!work.checked && !screen.items.every(({ met }) => met)) {
      storage.saveChecked(next.variant, next.part);
      work.checked = true;
    }
    await reveal({ ...next, playback: screen.chosen ?? screen.full, watched: true });
  });
}
