// The reader's progress through the lessons: their place in each, the steps that were read, the answers
// and the passed exercises. Only `clearLesson` removes any of it.

import { parseJSONObject } from '../lib/json.ts';
import * as storage from '../lib/storage.ts';
import {
  asFurthestStep,
  type FurthestStep,
  parseFurthestSteps,
  stepsBefore,
} from './furthest-steps.ts';

/** Where the reader stopped in a lesson. */
export interface Place {
  /** The ID of a step on the main path, or "summary". */
  step: string;
  /** The step on screen, if it is an alternative to `step`, or an optional one after the summary. */
  aside?: string;
}

interface LessonProgress {
  /** The IDs of the steps on the main path that were read. */
  read: string[];
  /** Whether that was all of them at some time. The lesson may have gained a step since. */
  completed: boolean;
  /** The reader's place. Progress that an earlier release saved has none. */
  at?: Place | undefined;
  /** What the first releases saved instead of `read`, which it becomes once the lesson's steps are known. */
  place?: FurthestStep | undefined;
}

interface Reading {
  /** The ID of the lesson with the latest place, or that was completed since. */
  last: string;
  /** The lessons that the reader has begun, by ID. */
  lessons: Record<string, LessonProgress>;
}

export interface Progress extends Reading {
  /** The IDs of the exercises with full marks. */
  passed: string[];
}

/** The IDs of the steps before the summary, by lesson. A page has those of the lessons that it shows. */
export type MainPaths = Record<string, string[]>;

/** The essential lessons only, or the whole course. */
export type Path = 'short' | 'full';

/** A value that is missing or damaged has no fields. */
function fieldsOf(text: string): Record<string, unknown> {
  return parseJSONObject(text) ?? {};
}

function asPlace(saved: Partial<Place> | null | undefined): Place | undefined {
  if (typeof saved?.step !== 'string') return undefined;
  const { step, aside } = saved;
  return typeof aside === 'string' ? { step, aside } : { step };
}

function parseReading(text: string): Reading {
  const saved = fieldsOf(text);
  const lessons: Reading['lessons'] = {};
  for (const [id, lesson] of Object.entries(saved.lessons ?? {})) {
    if (!Array.isArray(lesson?.read)) continue;
    lessons[id] = {
      read: lesson.read,
      completed: lesson.completed === true,
      at: asPlace(lesson.at),
      place: asFurthestStep(lesson.place),
    };
  }
  return { last: typeof saved.last === 'string' ? saved.last : '', lessons };
}

/** Combines several records of a lesson, and completes it if all of `steps` are then read. The first place stays. */
function combine(records: LessonProgress[], steps: string[] | undefined): LessonProgress {
  const furthest = records.flatMap(({ place }) => place ?? []).sort((a, b) => b.n - a.n);
  const read = [
    ...new Set([
      ...records.flatMap((record) => record.read),
      ...furthest.flatMap((step) => stepsBefore(step, steps ?? [])),
    ]),
  ];
  const isAllRead = steps?.every((step) => read.includes(step)) ?? false;
  const completed = isAllRead || records.some((record) => record.completed);
  const at = records.find((record) => record.at)?.at;
  const place = steps ? undefined : furthest[0];
  return { read, completed, ...(at && { at }), ...(place && { place }) };
}

function union(first: Reading, second: Reading, paths: MainPaths): Reading {
  const lessons: Reading['lessons'] = {};
  for (const id of Object.keys({ ...first.lessons, ...second.lessons })) {
    const both = [first, second].flatMap((reading) => reading.lessons[id] ?? []);
    lessons[id] = combine(both, paths[id]);
  }
  return { last: first.last || second.last, lessons };
}

/** Returns what was read in the browser or in a file, including the steps before its furthest ones. */
function readingIn(source: storage.Source, paths: MainPaths): Reading {
  return union(
    parseReading(source.read('reading')),
    parseFurthestSteps(source.read('places')),
    paths,
  );
}

/** Changes what was read, which takes over any furthest steps. Reports whether the browser has stored it. */
function updateReading(paths: MainPaths, change: (reading: Reading) => Reading): boolean {
  const furthest = parseFurthestSteps(storage.read('places'));
  const isStored = storage.update('reading', (text) =>
    JSON.stringify(change(union(parseReading(text), furthest, paths))),
  );
  if (isStored) storage.write('places', '');
  return isStored;
}

/** Stores the furthest steps in some lessons as the steps that were read. */
export function migrateFurthestSteps(paths: MainPaths): void {
  const { lessons } = readingIn(storage, {});
  if (Object.keys(paths).some((id) => lessons[id]?.place)) updateReading(paths, (saved) => saved);
}

/**
 * Records that some of `steps`, which are a lesson's main path, were read. Returns false if the browser
 * has refused to store that.
 */
export function markRead(lesson: string, steps: string[], ...read: string[]): boolean {
  const paths = { [lesson]: steps };
  const before = readingIn(storage, paths).lessons[lesson];
  if (before?.completed) return true;
  const allRead = [...(before?.read ?? []), ...read];
  const added = {
    // Continue leads on from a lesson that has just been completed, even one that has no place.
    last: steps.every((step) => allRead.includes(step)) ? lesson : '',
    lessons: { [lesson]: { read: allRead, completed: false } },
  };
  return updateReading(paths, (saved) => union(added, saved, paths));
}

/** Saves the reader's place, and points Continue to it. Reading a completed lesson again changes neither. */
export function savePlace(lesson: string, steps: string[], at: Place): void {
  const paths = { [lesson]: steps };
  if (readingIn(storage, paths).lessons[lesson]?.completed) return;
  const moved = { last: lesson, lessons: { [lesson]: { read: [], completed: false, at } } };
  updateReading(paths, (saved) => union(moved, saved, paths));
}

/**
 * Returns where a lesson opens, given its main path: at the saved place or, if there is none or its step is gone, at
 * the first unread step. A completed lesson opens at its start.
 */
export function placeIn(steps: string[], progress: LessonProgress | undefined): Place {
  const at = progress?.completed ? undefined : progress?.at;
  if (at && (at.step === 'summary' || steps.includes(at.step))) return at;
  return { step: steps[Math.max(0, firstUnread(steps, progress))]! };
}

/** Returns the index of the reader's place on a main path. The summary is just past its end. */
export function placeIndex(steps: string[], progress: LessonProgress | undefined): number {
  return [...steps, 'summary'].indexOf(placeIn(steps, progress).step);
}

/** Returns the index of the first step that is left to read on a main path, or -1 if the lesson is completed. */
function firstUnread(steps: string[], progress: LessonProgress | undefined): number {
  return progress?.completed ? -1 : steps.findIndex((step) => !progress?.read.includes(step));
}

/** Removes a lesson's place, read steps, completion and answers. Its exercise stays passed. */
export function clearLesson(lesson: string): void {
  storage.write(`answers.${lesson}`, '');
  updateReading({}, (reading) => {
    delete reading.lessons[lesson];
    return reading;
  });
}

/** Returns a lesson's answers by step ID. They need not fit its questions, which may have been edited. */
export function savedAnswers(lesson: string): Record<string, unknown> {
  return fieldsOf(storage.read(`answers.${lesson}`));
}

function addField(key: storage.Key, name: string, value: unknown): boolean {
  return storage.update(key, (text) => JSON.stringify({ ...fieldsOf(text), [name]: value }));
}

/** Reports whether the browser has stored the answer. */
export function saveAnswer(lesson: string, step: string, answer: string): boolean {
  return addField(`answers.${lesson}`, step, answer);
}

export function markPassed(exercise: string): void {
  addField('passed', exercise, true);
}

export function savedProgress(paths: MainPaths): Progress {
  const passed = fieldsOf(storage.read('passed'));
  return {
    ...readingIn(storage, paths),
    passed: Object.keys(passed).filter((id) => passed[id] === true),
  };
}

export function isPath(value: unknown): value is Path {
  return value === 'short' || value === 'full';
}

export function savedPath(): Path | undefined {
  const { path } = fieldsOf(storage.read('route'));
  return isPath(path) ? path : undefined;
}

export function savePath(path: Path): void {
  storage.write('route', JSON.stringify({ path }));
}

/** Combines what was read here and in a file. Each lesson keeps the further of its two places. */
function mergeReading(here: Reading, inFile: Reading, paths: MainPaths): Reading {
  const merged = union(here, inFile, paths);
  for (const [id, steps] of Object.entries(paths)) {
    const [own, other] = [here.lessons[id], inFile.lessons[id]];
    if (!own || !other) continue;
    // If the further one is only a first unread step, the merged lesson goes by its first unread step too.
    merged.lessons[id]!.at = placeIndex(steps, other) > placeIndex(steps, own) ? other.at : own.at;
  }
  return merged;
}

/** Adds the progress in a file. Where both have an answer or a chosen path, this browser's stays. */
export function mergeProgress(file: storage.Source, paths: MainPaths): void {
  updateReading(paths, (saved) => mergeReading(saved, readingIn(file, paths), paths));
  for (const key of file.keys()) {
    const inFile = file.read(key);
    if (key === 'passed' || key === 'route' || key.startsWith('answers.')) {
      storage.update(key, (here) => JSON.stringify({ ...fieldsOf(inFile), ...fieldsOf(here) }));
    }
  }
}
