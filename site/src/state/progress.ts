// The reader's progress through the lessons: the steps that were read, the answers and the passed
// exercises. Only `clearLesson` removes any of it.

import { parseJSONObject } from '../lib/json.ts';
import * as storage from '../lib/storage.ts';
import { asPlace, type Place, parsePlaces, stepsBefore } from './places.ts';

interface LessonProgress {
  /** The IDs of the steps on the main path that were read. */
  read: string[];
  /** Whether that was all of them at some time. The lesson may have gained a step since. */
  completed: boolean;
  /** A place from an earlier release, which becomes `read` once the lesson's steps are known. */
  place?: Place | undefined;
}

interface Reading {
  /** The ID of the lesson whose first unread step moved on last. */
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

function parseReading(text: string): Reading {
  const saved = fieldsOf(text);
  const lessons: Reading['lessons'] = {};
  for (const [id, lesson] of Object.entries(saved.lessons ?? {})) {
    if (!Array.isArray(lesson?.read)) continue;
    lessons[id] = {
      read: lesson.read,
      completed: lesson.completed === true,
      place: asPlace(lesson.place),
    };
  }
  return { last: typeof saved.last === 'string' ? saved.last : '', lessons };
}

/** Combines several records of a lesson, and completes it if all of `steps` are then read. */
function combine(records: LessonProgress[], steps: string[] | undefined): LessonProgress {
  const places = records.flatMap(({ place }) => place ?? []).sort((a, b) => b.n - a.n);
  const read = [
    ...new Set([
      ...records.flatMap((record) => record.read),
      ...places.flatMap((place) => stepsBefore(place, steps ?? [])),
    ]),
  ];
  const isAllRead = steps?.every((step) => read.includes(step)) ?? false;
  const completed = isAllRead || records.some((record) => record.completed);
  return steps || !places[0] ? { read, completed } : { read, completed, place: places[0] };
}

function union(first: Reading, second: Reading, paths: MainPaths): Reading {
  const lessons: Reading['lessons'] = {};
  for (const id of Object.keys({ ...first.lessons, ...second.lessons })) {
    const both = [first, second].flatMap((reading) => reading.lessons[id] ?? []);
    lessons[id] = combine(both, paths[id]);
  }
  return { last: first.last || second.last, lessons };
}

/** Returns what was read in the browser or in a file, including the steps before its places. */
function readingIn(source: storage.Source, paths: MainPaths): Reading {
  return union(parseReading(source.read('reading')), parsePlaces(source.read('places')), paths);
}

/** Changes what was read, which takes over any places. Reports whether the browser has stored it. */
function updateReading(paths: MainPaths, change: (reading: Reading) => Reading): boolean {
  const places = parsePlaces(storage.read('places'));
  const isStored = storage.update('reading', (text) =>
    JSON.stringify(change(union(parseReading(text), places, paths))),
  );
  if (isStored) storage.write('places', '');
  return isStored;
}

/** Stores the places in some lessons as the steps that were read. */
export function migratePlaces(paths: MainPaths): void {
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
  // Looking something up, or reading it again, does not take Continue away from the lesson in progress.
  const movesOn = read.includes(steps[firstUnread(steps, before)]!);
  const added = {
    last: movesOn ? lesson : '',
    lessons: { [lesson]: { read: [...(before?.read ?? []), ...read], completed: false } },
  };
  return updateReading(paths, (saved) => union(added, saved, paths));
}

/** Returns the index of the first step that is left to read on a main path, or -1 if the lesson is completed. */
export function firstUnread(steps: string[], progress: LessonProgress | undefined): number {
  return progress?.completed ? -1 : steps.findIndex((step) => !progress?.read.includes(step));
}

/** Removes a lesson's read steps, completion and answers. Its exercise stays passed. */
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

/** Adds the progress in a file. Where both have an answer or a chosen path, this browser's stays. */
export function mergeProgress(file: storage.Source, paths: MainPaths): void {
  updateReading(paths, (saved) => union(saved, readingIn(file, paths), paths));
  for (const key of file.keys()) {
    const inFile = file.read(key);
    if (key === 'passed' || key === 'route' || key.startsWith('answers.')) {
      storage.update(key, (here) => JSON.stringify({ ...fieldsOf(inFile), ...fieldsOf(here) }));
    }
  }
}
