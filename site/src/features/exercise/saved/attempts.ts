// Saved attempts. Each answer and each part's script has a key of its own, so a tab writes only the
// field that the student changed and cannot undo another tab's other changes.

import type { Identity, PartWork } from '../../../engine/client.ts';
import type { ShownScore } from '../../../gen/api.ts';
import type { Solution } from '../../../gen/exercise.ts';
import * as storage from '../../../lib/storage.ts';
import type { Entry } from '../catalog.ts';
import {
  applyEdit,
  type CurrentPart,
  currentAttempts,
  type Edit,
  isCurrent,
  isStarted,
  isUsed,
  latestAttempt,
  type PartRecord,
} from '../rules/record.ts';
import { decodeList, type ExerciseKey, encodeList, normalizeName } from './values.ts';

/** One student's variant of one exercise. */
export interface Variant {
  entry: Entry;
  identity: Identity;
}

/** An exercise that the course no longer has. Work on it is kept and handed in, but cannot be graded here. */
export function formerEntry(id: string): Entry {
  return {
    title: id,
    description: '',
    points: 0,
    labels: [],
    practice: false,
    exercise: { id, parts: [] },
    versions: {},
  };
}

/** An exercise's ID, and whose work on it is saved, in lowercase. */
export interface Owner extends Identity {
  exercise: string;
}

function ownerKey({ exercise, student, class: code }: Owner): ExerciseKey {
  return `exercise.${JSON.stringify([exercise, normalizeName(student), normalizeName(code)])}.`;
}

function variantKey({ entry, identity }: Variant): ExerciseKey {
  return ownerKey({ ...identity, exercise: entry.exercise.id });
}

/** Returns the start of an attempt's keys. The index also counts attempts at earlier versions. */
function attemptKey(variant: Variant, part: string, index: number): ExerciseKey {
  return `${variantKey(variant)}${part}${index > 0 ? `/${index}` : ''}.`;
}

/** Matches the array of three JSON strings in an ownerKey. They may contain quotes and brackets. */
const ownerPattern = /^exercise\.(\[(?:"(?:[^"\\]|\\.)*",?){3}\])/;

/** Returns the owner of each variant that has saved attempts, including those in practice. */
export function savedOwners(source: storage.Source = storage): Owner[] {
  const lists = new Set(source.keys().flatMap((key) => ownerPattern.exec(key)?.[1] ?? []));
  return [...lists]
    .map(decodeList)
    .map(([exercise = '', student = '', code = '']) => ({ exercise, student, class: code }));
}

/** Returns the identities, in lowercase, under which work on any of the exercises is saved. */
export function savedIdentities(exercises: string[]): Identity[] {
  const identities = new Map<string, Identity>();
  for (const { exercise, ...identity } of savedOwners()) {
    if (exercises.includes(exercise)) identities.set(JSON.stringify(identity), identity);
  }
  return [...identities.values()];
}

export function attemptKeys(owner: Owner): storage.Key[] {
  const start = ownerKey(owner);
  return storage.keys().filter((key) => key.startsWith(start));
}

/** Reports whether some work exists only in this page, because the browser has refused to store it. */
export function hasUnsavedWork(): boolean {
  return storage.unsavedKeys().some((key) => ownerPattern.test(key));
}

/** Returns the text that is saved for each field of an attempt, in the order of writing. */
function encodeAttempt(work: PartWork, answerIDs: string[]): [string, string][] {
  return [
    ['kept', work.kept.length > 0 ? JSON.stringify(work.kept) : ''], // the rest may replace a solution
    ['shown', work.shown ? JSON.stringify(work.shown) : ''],
    ['engine', work.engine],
    ['release', work.release],
    ['draw', work.draw === 0 ? '' : String(work.draw)],
    ['commands', encodeList(work.commands)],
    ['code', work.code],
    ...answerIDs.map((id): [string, string] => [`answers.${id}`, work.answers[id] ?? '']),
    ['checked', work.checked ? 'true' : ''],
    ['hash', work.hash], // this makes other tabs show the attempt
  ];
}

/** Replaces an attempt, or adds one at the end. It writes only the fields that differ. */
export function saveAttempt(variant: Variant, part: string, index: number, work: PartWork): void {
  const key = attemptKey(variant, part, index);
  const saved = loadAttempt(storage, key, storage.keys());
  const answerIDs = Object.keys({ ...saved.answers, ...work.answers });
  const before = new Map(encodeAttempt(saved, answerIDs));
  for (const [field, text] of encodeAttempt(work, answerIDs)) {
    if (text !== before.get(field)) storage.write(`${key}${field}`, text);
  }
}

/** Applies a rule to a part's record, and saves the attempts that it has changed. */
export function update(
  variant: Variant,
  part: string,
  rule: (record: PartRecord) => PartWork[],
): void {
  const record = loadRecord(variant, part);
  for (const [index, work] of rule(record).entries()) {
    if (work !== record.attempts[index]) saveAttempt(variant, part, index, work);
  }
}

/**
 * Applies a rule once a result has arrived, and returns the result. Another tab may have removed the part's work
 * by then, and the rule must not bring any of it back.
 */
export async function updateAfter<T>(
  variant: Variant,
  part: string,
  pending: Promise<T>,
  rule: (record: PartRecord, result: T) => PartWork[],
): Promise<T> {
  const isSaved = (): boolean => loadRecord(variant, part).attempts.some(({ hash }) => hash);
  const wasSaved = isSaved();
  const result = await pending;
  if (!wasSaved || isSaved()) update(variant, part, (record) => rule(record, result));
  return result;
}

export function saveEdit(variant: Variant, part: string, edit: Edit): void {
  update(variant, part, (record) => applyEdit(record, edit));
}

function decode<T>(text: string): T | undefined {
  try {
    return JSON.parse(text) as T;
  } catch {
    return undefined;
  }
}

function loadKept({ read }: storage.Source, key: ExerciseKey): Solution[] {
  const kept = decode<Solution[]>(read(`${key}kept`));
  return Array.isArray(kept) ? kept : [];
}

function loadAttempt(source: storage.Source, key: ExerciseKey, keys: storage.Key[]): PartWork {
  const { read } = source;
  const start = `${key}answers.`;
  const answered = keys.filter((other) => other.startsWith(start) && read(other) !== '');
  return {
    hash: read(`${key}hash`),
    engine: read(`${key}engine`),
    release: read(`${key}release`),
    draw: Number(read(`${key}draw`)) || 0,
    checked: read(`${key}checked`) !== '',
    commands: decodeList(read(`${key}commands`)),
    answers: Object.fromEntries(answered.map((other) => [other.slice(start.length), read(other)])),
    code: read(`${key}code`),
    kept: loadKept(source, key),
    shown: decode<ShownScore>(read(`${key}shown`)),
  };
}

/** Returns all attempts by part, including those at earlier versions and at parts that are gone. */
export function loadParts(
  variant: Variant,
  source: storage.Source = storage,
): Record<string, PartWork[]> {
  const start = variantKey(variant);
  const keys = source.keys().filter((key) => key.startsWith(start));
  const counts = new Map(variant.entry.exercise.parts.map(({ id }) => [id, 0]));
  for (const key of keys) {
    const [, part, index = 0] = /^([\w-]+)(?:\/(\d{1,3}))?\./.exec(key.slice(start.length)) ?? [];
    if (part) counts.set(part, Math.max(counts.get(part) ?? 0, Number(index) + 1));
  }
  return Object.fromEntries(
    [...counts].map(([part, length]) => [
      part,
      Array.from({ length }, (_, i) => loadAttempt(source, attemptKey(variant, part, i), keys)),
    ]),
  );
}

/** Returns undefined if the part has been removed. */
export function currentPart({ exercise, versions }: Entry, id: string): CurrentPart | undefined {
  const part = exercise.parts.find((other) => other.id === id);
  return part && { version: versions[id]!, replaces: part.replaces ?? [] };
}

export function loadRecord(variant: Variant, part: string): PartRecord {
  return { ...currentPart(variant.entry, part)!, attempts: loadParts(variant)[part]! };
}

/** Returns the attempt that the student is working on. */
export function loadWork(variant: Variant, part: string): PartWork {
  return latestAttempt(loadRecord(variant, part));
}

export function hasWork(variant: Variant, part: string): boolean {
  return currentAttempts(loadRecord(variant, part)).some(isUsed);
}

/** Returns the work from before a part changed. A part that is gone may have been renamed to it. */
export function outdatedWork(variant: Variant, part: string): PartWork[] {
  const current = currentPart(variant.entry, part)!;
  return Object.entries(loadParts(variant))
    .flatMap(([id, attempts]) => {
      if (id === part) return attempts.filter((work) => !isCurrent(current, work));
      return currentPart(variant.entry, id) ? [] : attempts;
    })
    .filter(isStarted);
}

/** Reports whether an identity has worked on any of the exercises, even if it has cleared that work since. */
export function hasStartedUnder(identity: Identity, exercises: string[]): boolean {
  return exercises.some((exercise) => attemptKeys({ ...identity, exercise }).length > 0);
}

/** Reports whether an identity has used an attempt at any of the exercises. */
export function hasWorkUnder(identity: Identity, exercises: string[]): boolean {
  return exercises
    .flatMap((id) => Object.values(loadParts({ entry: formerEntry(id), identity })).flat())
    .some(isUsed);
}
