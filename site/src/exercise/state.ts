// The open exercise. Saved work is the source of truth: the screen and the submission are derived
// from it, and only a student's edit writes to it. Opening, restoring and leaving never change it.
// Navigation shares the operation queue, so an operation finishes in the part where it was entered.
import { batch, computed, signal } from '@preact/signals-core';
import * as core from '../core.ts';
import { pass } from '../progress.ts';
import { first, notice } from '../state.ts';
import { allowed } from '../sandbox/palette.ts';
import { enqueue, here, type Op, ops, replay, setHistory, show } from '../sandbox/world.ts';
import * as storage from './storage.ts';
import { type Entry, entries, type Part, x } from './words.ts';

/** The part on the screen. It is replaced as a whole, together with the simulation. */
interface View {
  attempt: storage.Attempt;
  part: Part;
  dealt: core.Dealt;
  /** The saved operations that the simulation was built from. */
  savedOps: string;
  /** Why not all of savedOps could be replayed. While set, the operations are read-only. */
  restoreError: string | undefined;
}

/** A grading result with its inputs. It is shown only while those are current. */
interface Grading {
  view: View;
  work: storage.Work;
  result: core.Graded;
}

/** The name and class word in the form. An open exercise has its own copy. */
export const who = signal('');
export const klass = signal('');
export const hints = signal(0);
export const view = signal<View | undefined>(undefined);
const work = signal<storage.Work>({ ops: {}, answers: {} });
const lastCheck = signal<Grading | undefined>(undefined);
const lastSubmission = signal<Grading | undefined>(undefined);

export const entry = computed(() => view.value?.attempt.entry);
export const part = computed(() => view.value?.part);
export const partID = computed(() => part.value?.id ?? '');
export const dealt = computed(() => view.value?.dealt);
export const answers = computed(() => work.value.answers);

/** The last check of this part, without the results for answers that have changed since. */
export const graded = computed(() => {
  const last = lastCheck.value;
  if (!last || last.view !== view.value) return undefined;
  const results = last.result.report.results.filter((r) => {
    const key = `${r.part}.${r.criterion}`;
    return last.work.answers[key] === answers.value[key];
  });
  return { report: { results, notes: last.result.report.notes } };
});

export const handedIn = computed(() => {
  const last = lastSubmission.value;
  if (!last || last.view.attempt !== view.value?.attempt) return undefined;
  return JSON.stringify(last.work) === JSON.stringify(work.value) ? last.result : undefined;
});

function student(a: storage.Attempt): core.Student {
  return { exercise: JSON.stringify(a.entry.exercise), who: a.name, class: a.classWord };
}

/** A text with the variant's values; a value may name others. */
export function fill(text: string): string {
  const values = dealt.value?.values ?? {};
  const once = (t: string): string =>
    t.replace(/\{(\w+)\}/g, (all, name: string) => values[name] ?? all);
  return once(once(text));
}

/** Returns the student's operations up to op: its script without the part's given script. */
function studentOps(op: Op): string {
  return op.inputs.script.slice(ops.value[0]!.inputs.script.length);
}

/** How many operations were used; letting the world go on is free. */
export const used = computed(() =>
  here.value
    ? studentOps(here.value)
        .split('\n')
        .filter((l) => l.trim() !== '' && !/^(until|run)\b/.test(l)).length
    : 0,
);

/** Opens an exercise for the student in the form, or the list if e is undefined. */
export function openEntry(e: Entry | undefined): void {
  // A stray space would select a variant that the grader rejects.
  const attempt = e && { entry: e, name: who.value.trim(), classWord: klass.value.trim() };
  void enqueue(async () => {
    view.value = undefined;
    if (!attempt?.name) return;
    storage.saveStudent(attempt);
    storage.importLegacyWork(attempt);
    await load(attempt, attempt.entry.exercise.parts[0]!);
  });
}

/** Queues a task for the open exercise. It is dropped if the student has left by then. */
function withView(task: (v: View) => void | Promise<void>): Promise<boolean> {
  const attempt = view.value?.attempt;
  return enqueue(async () => {
    if (attempt && view.value?.attempt === attempt) await task(view.value);
  });
}

export function openPart(id: string): Promise<boolean> {
  return withView((v) =>
    load(
      v.attempt,
      v.attempt.entry.exercise.parts.find((p) => p.id === id)!,
    ),
  );
}

/** Replays a part's saved operations off screen, then shows the result in one update. */
async function load(attempt: storage.Attempt, target: Part): Promise<void> {
  const savedOps = storage.loadWork(attempt).ops[target.id] ?? '';
  const start = await core.openPart({ ...student(attempt), part: target.id });
  const { history, error } = await replay(start, savedOps);
  batch(() => {
    if (part.value !== target) hints.value = 0;
    view.value = { attempt, part: target, dealt: start.dealt, savedOps, restoreError: error };
    allowed.value = start.dealt.verbs;
    setHistory(history, saveOperation);
    if (target.kind !== 'drive') first();
    refresh();
  });
  if (savedOps !== '') void check();
}

/** Reports whether another tab has changed the part's operations since they were loaded. */
function isStale(v: View): boolean {
  return (storage.loadWork(v.attempt).ops[v.part.id] ?? '') !== v.savedOps;
}

/** Brings the screen up to date with the saved work. */
export function refresh(): void {
  if (!view.value) return;
  work.value = storage.loadWork(view.value.attempt);
  if (isStale(view.value)) void withView(reloadIfStale);
}

async function reloadIfStale(v: View): Promise<void> {
  if (isStale(v)) await load(v.attempt, v.part);
}

/** Saves the operations up to op before op is shown, or throws if the edit is not allowed. */
async function saveOperation(op: Op): Promise<void> {
  const v = view.value;
  if (!v) return;
  if (v.restoreError !== undefined) throw new Error(x('restoreFirst'));
  // The grader always runs the whole given script before the student's operations.
  const lastGiven = ops.value[0]!.rec.length - 1;
  if (op.parent && op.base < lastGiven) throw new Error(x('givenSteps', { n: lastGiven }));
  await replaceOps(v, studentOps(op));
}

async function replaceOps(v: View, savedOps: string): Promise<void> {
  if (isStale(v)) {
    await load(v.attempt, v.part);
    throw new Error(x('changedElsewhere'));
  }
  storage.saveField(v.attempt, 'ops', v.part.id, savedOps);
  view.value = { ...v, savedOps, restoreError: undefined };
  refresh();
  if (savedOps !== '') void check();
}

export function undoOperation(): void {
  const start = ops.value[0];
  void withView(async () => {
    const parent = here.value?.parent;
    if (!parent || ops.value[0] !== start) return;
    await saveOperation(parent);
    show(parent);
  });
}

/** Deletes the saved operations that could not be restored, at the student's request. */
export function discardUnrestored(): void {
  const shown = view.value;
  void withView(async (v) => {
    if (v !== shown) return;
    notice.value = '';
    await replaceOps(v, studentOps(here.value!));
  });
}

/** Records an answer for the attempt that the input was rendered for. */
export function answer(attempt: storage.Attempt, key: string, value: string): void {
  storage.saveField(attempt, 'answers', key, value);
  refresh();
}

/** Grades the part on the screen. */
export async function check(): Promise<void> {
  const [v, checked] = [view.value, work.value];
  if (!v) return;
  try {
    const result = await core.grade({ ...student(v.attempt), part: v.part.id }, checked);
    lastCheck.value = { view: v, work: checked, result };
  } catch (e) {
    if (view.value === v) notice.value = (e as Error).message;
  }
}

/** Grades all saved work and creates the submission. */
export function handIn(): Promise<boolean> {
  return withView(async (v) => {
    refresh();
    const submitted = work.value;
    // The grader runs until idle, so its trace is comparable only if the page did the same.
    const shown = studentOps(here.value!);
    const comparable = shown === submitted.ops[v.part.id] && shown.endsWith('until idle\n');
    const hashes = comparable && used.value > 0 ? { [v.part.id]: here.value!.rec.trace.hash } : {};
    const result = await core.grade(student(v.attempt), { ...submitted, hashes });
    lastSubmission.value = { view: v, work: submitted, result };
    if (result.report.points === result.report.of) pass(v.attempt.entry.lesson);
  });
}

export function recallWho(): void {
  [who.value, klass.value] = storage.loadStudent();
}

export function byID(id: string): Entry | undefined {
  return entries().find((e) => e.exercise.id.toLowerCase() === id.toLowerCase());
}
