// What the browser remembers of an assignment: each student's class code and limit on attempts, the ones
// that it had last, whether its link asked for a student ID, and the exercises that the assignment has had.

import * as storage from '../../../lib/storage.ts';
import type { Assignment } from '../catalog.ts';
import {
  decodeList,
  type ExerciseKey,
  encodeList,
  normalizeName,
  recall,
  remember,
} from './values.ts';

/**
 * Includes the course's own code, so that a new term's code supersedes the remembered one. A student's
 * key ends in their name, and the browser's has none.
 */
function classKey({ id, class: code }: Assignment, ...name: string[]): ExerciseKey {
  return `exercise.class:${JSON.stringify([id, code, ...name.map(normalizeName)])}`;
}

export function saveClassCode(assignment: Assignment, code: string): void {
  remember(classKey(assignment), code);
}

export function loadClassCode(assignment: Assignment): string | undefined {
  return recall(classKey(assignment));
}

export function saveOwnClassCode(assignment: Assignment, name: string, code: string): void {
  storage.write(classKey(assignment, name), encodeList([code]));
}

export function loadOwnClassCode(assignment: Assignment, name: string): string | undefined {
  return decodeList(storage.read(classKey(assignment, name)))[0];
}

function limitKey({ id, attempts }: Assignment, code: string, ...name: string[]): ExerciseKey {
  return `exercise.attempts:${JSON.stringify([id, normalizeName(code), attempts, ...name.map(normalizeName)])}`;
}

export function saveAttemptLimit(assignment: Assignment, code: string, limit: number): void {
  remember(limitKey(assignment, code), String(limit));
}

export function loadAttemptLimit(assignment: Assignment, code: string): string | undefined {
  return recall(limitKey(assignment, code));
}

export function saveOwnAttemptLimit(
  assignment: Assignment,
  code: string,
  name: string,
  limit: number,
): void {
  storage.write(limitKey(assignment, code, name), encodeList([String(limit)]));
}

export function loadOwnAttemptLimit(
  assignment: Assignment,
  code: string,
  name: string,
): string | undefined {
  return decodeList(storage.read(limitKey(assignment, code, name)))[0];
}

export function saveAsksForID({ id }: Assignment, asks: boolean): void {
  remember(`exercise.asksForID:${id}`, String(asks));
}

export function loadAsksForID({ id }: Assignment): boolean {
  return recall(`exercise.asksForID:${id}`) === 'true';
}

/** Reports whether any link has asked for a student ID, so that the names in this browser may have one. */
export function hasAskedForID(): boolean {
  return storage.keys().some((key) => key.startsWith('exercise.asksForID:'));
}

/** Returns the keys of the students' class codes and limits, each with its name in lowercase. */
export function ownSettings(): { key: storage.Key; name: string }[] {
  return storage.keys().flatMap((key) => {
    const [, kind, fields = ''] = /^exercise\.(class|attempts):(.*)$/s.exec(key) ?? [];
    const name = decodeList(fields)[kind === 'class' ? 2 : 3];
    return name ? [{ key, name }] : [];
  });
}

function addExercises(key: storage.Key, exercises: string[]): void {
  storage.update(key, (saved) => encodeList([...new Set([...decodeList(saved), ...exercises])]));
}

/** Remembers an assignment's exercises, so that work on one is still handed in if the instructor removes it. */
export function rememberExercises({ id, exercises }: Pick<Assignment, 'id' | 'exercises'>): void {
  addExercises(`exercise.exercises:${id}`, exercises);
}

/** Returns every exercise that an assignment has had in this browser. */
export function exercisesSeen(assignmentID: string): string[] {
  return decodeList(storage.read(`exercise.exercises:${assignmentID}`));
}

/** Returns the IDs of the assignments that have had an exercise in this browser. */
export function assignmentsSeenWith(exercise: string): string[] {
  return storage
    .keys()
    .flatMap((key) => /^exercise\.exercises:(.*)/.exec(key)?.[1] ?? [])
    .filter((id) => exercisesSeen(id).includes(exercise));
}

/** Adds what a file remembers. This browser's class codes and limits stay, because they lead to its work. */
export function mergeAssignments(file: storage.Source): void {
  for (const key of file.keys()) {
    if (key.startsWith('exercise.exercises:')) addExercises(key, decodeList(file.read(key)));
    if (/^exercise\.(class|attempts|asksForID):/.test(key))
      storage.update(key, (saved) => saved || file.read(key));
  }
}
