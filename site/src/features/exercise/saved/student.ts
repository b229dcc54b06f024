// Who is working in this tab. The computer may be shared, so a tab works under a name only after it was
// typed, confirmed or loaded from a file there, and only until that visit ends: see visit.ts.

import { t } from '../../../lib/i18n.ts';
import * as storage from '../../../lib/storage.ts';
import { practiceClass } from '../link.ts';
import { assignmentsSeenWith, hasAskedForID, ownSettings } from './assignments.ts';
import { attemptKeys, type Owner, savedOwners } from './attempts.ts';
import { correctionKeys, savedCorrections } from './corrections.ts';
import { answeredFields, loadOwnership, ownershipKeys, saveOwnership } from './namesakes.ts';
import {
  joinID,
  joinMaskedID,
  type NameAndID,
  nameIn,
  splitID,
  splitLastWord,
} from './student-id.ts';
import { decodeList, encodeList, nameTag, normalizeName, sameName } from './values.ts';

const key = 'exercise.who';

const confirmedKey = 'exercise.confirmed';

/** Has a tag for each name that was removed. Other tabs thus learn of it, and no name has to stay behind. */
export const removalsKey = 'exercise.removals';

function removals(): string[] {
  return decodeList(storage.read(removalsKey));
}

/** Forgets a name that has been removed, in any tab, since this tab was given it. */
function tabName(): string | undefined {
  const [name, known] = decodeList(storage.readTab(key));
  if (!name || !removals().slice(Number(known)).includes(nameTag(name))) return name;
  // The student has started again since, or a classmate's name has the same tag.
  return ownNames(name).flatMap(homeworkOf).length > 0 ? name : undefined;
}

function confirmedName(): string | undefined {
  return storage.readTab(confirmedKey) ? tabName() : undefined;
}

function lastName(): string {
  return decodeList(storage.read(key))[0]?.trim() ?? '';
}

/** Returns this tab's name as it was typed, or "" if it has none. */
export function typedName(): string {
  return confirmedName() ?? '';
}

/** Returns the name that this tab works under, or "" if it has none. */
export function studentName(): string {
  return typedName().trim();
}

/** Returns the name that this tab, or else the browser, had last, if the tab has to ask about it, or else "". */
export function nameToConfirm(): string {
  return confirmedName() === undefined ? tabName()?.trim() || lastName() : '';
}

/** Returns a guess at who the reader is. It may lead to an assignment, but never to anyone's work. */
export function likelyName(): string {
  return nameToConfirm() || studentName();
}

/**
 * Returns the fields that a name was typed in, if that was on a link with two and the browser still knows them.
 * They also have the ID of a student who has resumed work under their name alone.
 */
export function fieldsOf(text: string): NameAndID | undefined {
  const [inTab, , ...tabFields] = decodeList(storage.readTab(key));
  const [last, ...lastFields] = decodeList(storage.read(key));
  const fieldsIf = (saved = '', [name, id]: string[]): NameAndID | undefined => {
    if (name === undefined || id === undefined) return undefined;
    return sameName(saved, text) || sameName(joinID({ name, id }), text) ? { name, id } : undefined;
  };
  // An empty text is no student's, so another tab's half-filled form does not belong to it.
  const elsewhere = text ? (fieldsIf(last, lastFields) ?? answeredFields(text)) : undefined;
  return fieldsIf(inTab, tabFields) ?? elsewhere;
}

/** Returns a student's name with their ID, even while they work without it. */
export function withOwnID(text: string): string {
  const fields = text ? fieldsOf(text) : undefined;
  return fields ? joinID(fields) : text;
}

/** Returns as much of a name as a classmate may see. */
export function maskID(text: string): string {
  if (!hasAskedForID() || !sameName(withOwnID(text), text)) return text;
  return joinMaskedID(fieldsOf(text) ?? splitID(text));
}

/** Reports whether the browser has homework under the same name with a student ID added. */
export function hasNamesakeWithID(name: string): boolean {
  // Where a link has asked for an ID, it may be one of letters only.
  const split = hasAskedForID() ? splitLastWord : splitID;
  return namesWithHomework()
    .map(split)
    .some((other) => other.id !== '' && sameName(other.name, name));
}

/** Says that a name has no ID, if a namesake who has one could otherwise take it for their own. */
export function markMissingID(name: string): string {
  return hasNamesakeWithID(name) ? t('exercise.nameWithoutID', { name }) : name;
}

/** Gives this tab a name, which is also the one that new tabs ask about. */
export function saveName(name: string, fields?: NameAndID): void {
  const known = fields ?? (name ? fieldsOf(name) : undefined);
  const typed = known ? [known.name, known.id] : [];
  storage.writeTab(key, encodeList([name, String(removals().length), ...typed]));
  storage.writeTab(confirmedKey, 'true');
  storage.write(key, encodeList(name ? [name, ...typed] : [name]));
}

/** The homework under a student's name without their ID, which is theirs or a namesake's. */
export interface WorkWithoutID {
  name: string;
  withID: string;
  /** Undefined until the student has said. */
  isOwn: boolean | undefined;
  /** Whether they have corrected the one name to the other, which counts as a yes. */
  isCorrected: boolean;
}

/** Returns undefined unless the student has an ID, and the browser has such work. */
export function workWithoutID(text: string): WorkWithoutID | undefined {
  const fields = fieldsOf(text);
  if (!fields) return undefined;
  const [name, withID] = [nameIn(fields), joinID(fields)];
  if (name === withID || withOriginals([name]).flatMap(homeworkOf).length === 0) return undefined;
  const isCorrected = withOriginals([withID]).includes(normalizeName(name));
  return { name, withID, isOwn: isCorrected || loadOwnership(withID), isCorrected };
}

/**
 * Returns the name that a student works under in an assignment. It has their ID, unless they started without one.
 * `hasStarted` reports whether a name has work in that assignment.
 */
export function workingName(text: string, hasStarted: (name: string) => boolean): string {
  const work = workWithoutID(text);
  const resumes = work?.isOwn && hasStarted(work.name) && !hasStarted(work.withID);
  return resumes ? work.name : withOwnID(text);
}

/** Gives this tab its student's workingName. */
export function resumeOwnWork(hasStarted: (name: string) => boolean): void {
  const name = workingName(studentName(), hasStarted);
  if (!sameName(name, studentName())) saveName(name, fieldsOf(studentName()));
}

/** Leaves this tab without a name, and without a question about it. */
export function declineName(): void {
  storage.writeTab(key, encodeList(['']));
  storage.writeTab(confirmedKey, 'true');
}

/** Makes this tab ask who is working before it shows any homework. Reports whether it knew until now. */
export function unconfirmName(): boolean {
  if (!storage.readTab(confirmedKey)) return false;
  storage.writeTab(confirmedKey, '');
  return true;
}

/** Notes that the student has given their name in an assignment, so that lessons lead back to it. */
export function enterAssignment(id: string): void {
  storage.writeTab(`exercise.entered:${id}`, 'true');
}

export function hasEntered(id: string): boolean {
  return storage.readTab(`exercise.entered:${id}`) !== '';
}

/** Returns a student's name with their ID, and without it unless that may be a namesake's. */
export function ownSpellings(text: string): string[] {
  const [fields, work] = [fieldsOf(text), workWithoutID(text)];
  if (!fields) return [text];
  return work && !work.isOwn ? [work.withID] : [joinID(fields), nameIn(fields)];
}

/** Returns all the names that a student's homework may be under, in lowercase. */
export function ownNames(text: string): string[] {
  return withOriginals(ownSpellings(text));
}

/** Returns some names, those that were corrected to them, and so on, in lowercase. */
export function withOriginals(spellings: string[]): string[] {
  const names = new Set(spellings.map(normalizeName));
  // The loop also visits the names that it adds.
  for (const known of names) {
    for (const correction of savedCorrections()) {
      if (correction.name !== known) continue;
      for (const earlier of [correction.original, ...(correction.replaces ?? [])])
        names.add(normalizeName(earlier));
    }
  }
  return [...names];
}

/** Returns the variants, in every assignment and class, that have work under a name in lowercase. */
export function homeworkOf(name: string): Owner[] {
  return savedOwners().filter((owner) => owner.student === name && owner.class !== practiceClass);
}

/** Returns everyone who has homework, even if only its class code and limit, in lowercase. */
export function namesWithHomework(): string[] {
  const owners = savedOwners().filter((owner) => owner.class !== practiceClass);
  return [
    ...new Set([...owners.map(({ student }) => student), ...ownSettings().map(({ name }) => name)]),
  ];
}

/** The number of exercises that have work in an assignment, which is given by its ID. */
export interface AssignmentWork {
  name: string;
  assignment: string;
  count: number;
}

/**
 * Sums up the homework that goes with a name. Work under a name that the student has corrected for it is
 * listed under the correct one. Work that no correction covers may be a classmate's, so it keeps its name.
 */
export function homeworkByAssignment(name: string): AssignmentWork[] {
  const names = ownNames(name);
  const lines = new Map<string, AssignmentWork>();
  for (const owner of names.flatMap(homeworkOf)) {
    const seen = assignmentsSeenWith(owner.exercise);
    const isCorrected = savedCorrections().some(
      (correction) =>
        names.includes(correction.name) &&
        sameName(correction.original, owner.student) &&
        correction.class === owner.class &&
        seen.includes(correction.assignment),
    );
    const shown = isCorrected || sameName(owner.student, name) ? name : owner.student;
    for (const assignment of seen.length > 0 ? seen : [owner.exercise]) {
      const id = JSON.stringify([assignment, shown]);
      lines.set(id, { name: shown, assignment, count: (lines.get(id)?.count ?? 0) + 1 });
    }
  }
  return [...lines.values()].sort((a, b) => a.assignment.localeCompare(b.assignment));
}

function settingKeys(names: string[]): storage.Key[] {
  return ownSettings().flatMap((saved) => (names.includes(saved.name) ? [saved.key] : []));
}

/** Deletes the class codes, limits and answer of a name that has no work, such as a mistyped one. */
export function forgetUnusedName(name: string): void {
  if (ownNames(name).flatMap(homeworkOf).length > 0) return;
  for (const own of settingKeys([normalizeName(name)])) storage.write(own, '');
  saveOwnership(name, undefined);
}

/** Returns the keys of all that is saved under some names, which are in lowercase. */
export function keysOfNames(names: string[]): storage.Key[] {
  const keys = [
    ...names.flatMap(homeworkOf).flatMap(attemptKeys),
    ...correctionKeys(names),
    ...settingKeys(names),
    ...ownershipKeys(names),
  ];
  return ownNames(lastName()).some((name) => names.includes(name)) ? [...keys, key] : keys;
}

export function removeNames(names: string[]): void {
  for (const own of keysOfNames(names)) storage.write(own, '');
  storage.update(removalsKey, (saved) => encodeList([...decodeList(saved), ...names.map(nameTag)]));
  declineName();
}

/** Lets new tabs ask about a file's student, if this browser has had none. */
export function mergeLastName(file: storage.Source): void {
  if (!lastName()) storage.write(key, file.read(key));
}
