// Corrected names. In one assignment and class, a correction leads a name to the variants and the work of
// the name that the student started with. A later correction replaces it, until that one is undone.

import type { Identity } from '../../../engine/client.ts';
import * as storage from '../../../lib/storage.ts';
import { exercisesSeen } from './assignments.ts';
import { hasWorkUnder } from './attempts.ts';
import { decodeList, type ExerciseKey, encodeList, normalizeName, sameName } from './values.ts';

/** A name as it is typed in an assignment, which is given by its ID. */
export interface Enrollment {
  assignment: string;
  class: string;
  name: string;
}

export interface Correction extends Enrollment {
  original: string;
  /** The names that the original had been corrected to before, in lowercase. */
  replaces?: string[];
}

const prefix = 'exercise.name:';

function idOf({ assignment, class: code, name }: Enrollment): string {
  return JSON.stringify([assignment, normalizeName(code), normalizeName(name)]);
}

function keyOf(enrollment: Enrollment): ExerciseKey {
  return `${prefix}${idOf(enrollment)}`;
}

function replacesKey(enrollment: Enrollment): ExerciseKey {
  return `exercise.replaces:${idOf(enrollment)}`;
}

/** Saves a correction, or undoes it if the two names are the same. */
export function saveCorrection(correction: Correction): void {
  const { name, original, replaces = [] } = correction;
  const isUndone = sameName(name, original);
  storage.write(keyOf(correction), isUndone ? '' : original);
  storage.write(replacesKey(correction), isUndone ? '' : encodeList(replaces));
}

/** Returns the corrections of a name in one assignment and class. */
export function correctionsOf({ assignment, class: code, name }: Enrollment): Correction[] {
  return savedCorrections().filter(
    (saved) =>
      saved.assignment === assignment &&
      sameName(saved.class, code) &&
      sameName(saved.original, name),
  );
}

/** Saves a correction in place of the earlier ones of its original. The student must have agreed to that. */
export function takeOver(correction: Correction): void {
  const name = normalizeName(correction.name);
  const earlier = correctionsOf({ ...correction, name: correction.original }).filter(
    (other) => other.name !== name,
  );
  // The student may be returning to a name that they had replaced.
  for (const { replaces = [], ...other } of earlier)
    saveCorrection({ ...other, replaces: replaces.filter((replaced) => replaced !== name) });
  saveCorrection({ ...correction, replaces: earlier.map((other) => other.name) });
}

/** Returns the names of those corrections that no other of them has replaced. */
export function latestNames(corrections: Correction[]): string[] {
  const replaced = corrections.flatMap(({ replaces = [] }) => replaces);
  return corrections.map(({ name }) => name).filter((name) => !replaced.includes(name));
}

/** Returns the keys of the corrections that lead to the work under some names, which are in lowercase. */
export function correctionKeys(originals: string[]): storage.Key[] {
  return savedCorrections()
    .filter(({ original }) => originals.includes(normalizeName(original)))
    .flatMap((correction) => [keyOf(correction), replacesKey(correction)]);
}

/** Returns whose variants and work a name leads to: its own, unless it is a correction. */
export function identityOf(enrollment: Enrollment): Identity {
  return { student: storage.read(keyOf(enrollment)) || enrollment.name, class: enrollment.class };
}

/** Their classes and corrected names are in lowercase. */
export function savedCorrections({ keys, read }: storage.Source = storage): Correction[] {
  return keys()
    .filter((key) => key.startsWith(prefix))
    .map((key) => {
      const [assignment = '', code = '', name = ''] = decodeList(key.slice(prefix.length));
      const enrollment = { assignment, class: code, name };
      const replaces = decodeList(read(replacesKey(enrollment)));
      return { ...enrollment, original: read(key), replaces };
    });
}

/**
 * Returns the corrections that have taken over the work that a name leads to. Assignments share the work on
 * an exercise, so a correction in another one counts too. Until they are undone, nobody works under the
 * original name, which may be a classmate's that was typed by mistake.
 */
export function claimsOn(enrollment: Enrollment): Correction[] {
  const original = storage.read(keyOf(enrollment));
  if (original) {
    return correctionsOf({ ...enrollment, name: original }).filter(({ replaces }) =>
      replaces?.includes(normalizeName(enrollment.name)),
    );
  }
  const exercises = exercisesSeen(enrollment.assignment);
  return savedCorrections().filter(
    (claim) =>
      sameName(claim.original, enrollment.name) &&
      sameName(claim.class, enrollment.class) &&
      exercisesSeen(claim.assignment).some((id) => exercises.includes(id)),
  );
}

/**
 * Adds a file's corrections, except those that would lead a name away from its work in this browser. Call it
 * before merging the file's attempts.
 */
export function mergeCorrections(file: storage.Source): void {
  for (const correction of savedCorrections(file)) {
    if (!hasWorkUnder(identityOf(correction), exercisesSeen(correction.assignment)))
      saveCorrection(correction);
  }
}
