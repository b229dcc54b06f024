// Work under "Mei Chen" may be that of "Mei Chen 20270103", or a namesake's. Only the student can tell, so the page
// asks once, and this remembers the answer for that name and ID.

import * as storage from '../../../lib/storage.ts';
import { type NameAndID, splitLastWord } from './student-id.ts';
import { type ExerciseKey, normalizeName } from './values.ts';

const prefix = 'exercise.owns:';

function keyOf(withID: string): ExerciseKey {
  return `${prefix}${normalizeName(withID)}`;
}

/** Returns whether a student has said that the work under their name alone is theirs, or undefined if not asked yet. */
export function loadOwnership(withID: string): boolean | undefined {
  const saved = storage.read(keyOf(withID));
  return saved ? saved === 'true' : undefined;
}

/** Saves an answer, or takes it back. */
export function saveOwnership(withID: string, isOwn: boolean | undefined): void {
  storage.write(keyOf(withID), isOwn === undefined ? '' : String(isOwn));
}

/** Returns the fields of a text that has answered the question. */
export function answeredFields(text: string): NameAndID | undefined {
  return loadOwnership(text) === undefined ? undefined : splitLastWord(text);
}

/** Returns the keys of the answers that were given by or about some names, which are in lowercase. */
export function ownershipKeys(names: string[]): storage.Key[] {
  return storage.keys().filter((key) => {
    if (!key.startsWith(prefix)) return false;
    const withID = key.slice(prefix.length);
    return names.includes(withID) || names.includes(splitLastWord(withID).name);
  });
}

/** Adds a file's answers, except where the student has answered in this browser. */
export function mergeOwnership(file: storage.Source): void {
  for (const key of file.keys()) {
    if (key.startsWith(prefix)) storage.update(key, (saved) => saved || file.read(key));
  }
}
