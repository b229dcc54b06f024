// The reader's progress through the lessons: the steps that were read, the answers and the passed
// exercises. Only `clearLesson` removes any of it.

import { parseJSONObject } from '../lib/json.ts';
import * as storage from '../lib/storage.ts';
import { mergePlaces, parsePlaces, stepsBefore, withoutPlace } from './places.ts';

interface LessonProgress {
  /** The IDs of the steps on the main path that the reader has stepped forward from. */
  read: string[];
  /** Whether that was all of them at some time. The lesson may have gained a step since. */
  completed: boolean;
}

interface Reading {
  /** The ID of the lesson that the reader worked on last. */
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
    lessons[id] = { read: lesson.read, completed: lesson.completed === true };
  }
  return { last: typeof saved.last === 'string' ? saved.last : '', lessons };
}

/** Combines two readings, and completes the lessons of which every step is then read. */
function union(first: Reading, second: Reading, paths: MainPaths): Reading {
  const lessons: Reading['lessons'] = {};
  for (const id of Object.keys({ ...first.lessons, ...second.lessons })) {
    const both = [first, second].flatMap((reading) => reading.lessons[id] ?? []);
    const read = [...new Set(both.flatMap((lesson) => lesson.read))];
    const isAllRead = paths[id]?.every((step) => read.includes(step)) ?? false;
    lessons[id] = { read, completed: isAllRead || both.some((lesson) => lesson.completed) };
  }
  return { last: first.last || second.last, lessons };
}

/** Returns what was read in the browser or in a file, including the steps before its places. */
function readingIn(source: storage.Source, paths: MainPaths): Reading {
  const { last, at } = parsePlaces(source.read('places'));
  const lessons: Reading['lessons'] = {};
  for (const [id, place] of Object.entries(at)) {
    lessons[id] = { read: stepsBefore(place, paths[id] ?? []), completed: place.completed };
  }
  return union(parseReading(source.read('reading')), { last, lessons }, paths);
}

/** Records that the reader has stepped forward from one of `steps`, which are a lesson's main path. */
export function markRead(lesson: string, steps: string[], step: string): void {
  const paths = { [lesson]: steps };
  const { last, lessons } = readingIn(storage, paths);
  const { read, completed } = lessons[lesson] ?? { read: [], completed: false };
  if (completed) return;
  // One step after looking something up does not take Continue away from the lesson in progress.
  const previous = steps[steps.indexOf(step) - 1];
  const isInOrder = previous === undefined || read.includes(previous);
  const added = {
    last: isInOrder || !last ? lesson : '',
    lessons: { [lesson]: { read: [...read, step], completed } },
  };
  storage.update('reading', (text) => JSON.stringify(union(added, parseReading(text), paths)));
}

/** Returns the index of the first step that is left to read on a main path, or -1 if the lesson is completed. */
export function firstUnread(steps: string[], progress: LessonProgress | undefined): number {
  return progress?.completed ? -1 : steps.findIndex((step) => !progress?.read.includes(step));
}

/** Removes a lesson's read steps, completion and answers. Its exercise stays passed. */
export function clearLesson(lesson: string): void {
  storage.write(`answers.${lesson}`, '');
  storage.update('places', (text) => withoutPlace(text, lesson));
  storage.update('reading', (text) => {
    const reading = parseReading(text);
    delete reading.lessons[lesson];
    return text && JSON.stringify(reading);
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
  const reading = union(readingIn(storage, paths), readingIn(file, paths), paths);
  storage.write('reading', JSON.stringify(reading));
  for (const key of file.keys()) {
    const inFile = file.read(key);
    if (key === 'places') {
      // Some may be in lessons that only another course on this host has the steps of.
      storage.update(key, (here) => mergePlaces(here, inFile));
    } else if (key === 'passed' || key === 'route' || key.startsWith('answers.')) {
      storage.update(key, (here) => JSON.stringify({ ...fieldsOf(inFile), ...fieldsOf(here) }));
    }
  }
}
