// Who is working in this tab. The computer may be shared, so a tab never inherits a name: it has one only
// after the name was typed, confirmed or loaded from a file there.

import * as storage from '../../../lib/storage.ts';
import { practiceClass } from '../link.ts';
import { attemptKeys, type Owner, savedOwners } from './attempts.ts';
import { correctionKeys, savedCorrections } from './corrections.ts';
import { decodeList, encodeList, normalizeName } from './values.ts';

const key = 'exercise.who';

/** Counts the times that work was removed. Other tabs thus learn of it, and no name has to stay behind. */
export const removalsKey = 'exercise.removals';

/** Forgets a name that a removal, in any tab, has left without homework since this tab was given it. */
function tabName(): string | undefined {
  const [name, removals = ''] = decodeList(storage.readTab(key));
  if (!name || removals === storage.read(removalsKey)) return name;
  return ownNames(name).flatMap(homeworkOf).length > 0 ? name : undefined;
}

function lastName(): string {
  return decodeList(storage.read(key))[0]?.trim() ?? '';
}

/** Returns this tab's name as it was typed, or "" if it has none. */
export function typedName(): string {
  return tabName() ?? '';
}

/** Returns the name that this tab works under, or "" if it has none. */
export function studentName(): string {
  return typedName().trim();
}

/** Returns the name that the browser had last, while this tab has yet to ask about it, or else "". */
export function nameToConfirm(): string {
  return tabName() === undefined ? lastName() : '';
}

/** Returns a guess at who the reader is. It may lead to an assignment, but never to anyone's work. */
export function likelyName(): string {
  return nameToConfirm() || studentName();
}

/** Gives this tab a name, which is also the one that new tabs ask about. */
export function saveName(name: string): void {
  storage.writeTab(key, encodeList([name, storage.read(removalsKey)]));
  storage.write(key, encodeList([name]));
}

/** Leaves this tab without a name, and without a question about it. */
export function declineName(): void {
  storage.writeTab(key, encodeList(['']));
}

/** Notes that the student has given their name in an assignment, so that lessons lead back to it. */
export function enterAssignment(id: string): void {
  storage.writeTab(`exercise.entered:${id}`, 'true');
}

export function hasEntered(id: string): boolean {
  return storage.readTab(`exercise.entered:${id}`) !== '';
}

/** Returns a name, those that were corrected to it, and so on, in lowercase. */
export function ownNames(name: string): string[] {
  const names = new Set([normalizeName(name)]);
  // The loop also visits the names that it adds.
  for (const known of names) {
    for (const correction of savedCorrections()) {
      if (correction.name === known) names.add(normalizeName(correction.original));
    }
  }
  return [...names];
}

/** Returns the variants, in every assignment and class, that have work under a name in lowercase. */
export function homeworkOf(name: string): Owner[] {
  return savedOwners().filter((owner) => owner.student === name && owner.class !== practiceClass);
}

/** Returns everyone who has homework, in lowercase. */
export function namesWithHomework(): string[] {
  const owners = savedOwners().filter((owner) => owner.class !== practiceClass);
  return [...new Set(owners.map(({ student }) => student))];
}

/** Returns the keys of all that is saved under some names, which are in lowercase. */
export function keysOfNames(names: string[]): storage.Key[] {
  const keys = [...names.flatMap(homeworkOf).flatMap(attemptKeys), ...correctionKeys(names)];
  return ownNames(lastName()).some((name) => names.includes(name)) ? [...keys, key] : keys;
}

export function removeNames(names: string[]): void {
  for (const own of keysOfNames(names)) storage.write(own, '');
  storage.update(removalsKey, (count) => String(Number(count) + 1));
  declineName();
}

/** Lets new tabs ask about a file's student, if this browser has had none. */
export function mergeLastName(file: storage.Source): void {
  if (!lastName()) storage.write(key, file.read(key));
}
