// Saved exercise work. Each answer and each part's script has its own localStorage key, so a
// tab writes only the field that the student changed and cannot undo another tab's other changes.

import { signal } from '@preact/signals-core';
import type { Identity, PartWork } from '../../engine/client.ts';
import type { ShownScore } from '../../gen/api.ts';
import type { Solution } from '../../gen/exercise.ts';
import type { Assignment, Entry } from './catalog.ts';
import { practiceClass } from './link.ts';
import {
  applyEdit,
  currentAttempts,
  type Edit,
  isStarted,
  isUsed,
  latestAttempt,
  type PartRecord,
} from './rules/record.ts';

/** One student's variant of one exercise. */
export interface Variant {
  entry: Entry;
  identity: Identity;
}

const prefix = 'controllerscope.exercise.';

/** Values that localStorage refused. They last until the page is closed. */
const unsaved = new Map<string, string>();

export const saveFailed = signal(false);

/** Changes with the saved work, so that whatever has read it is rendered again. */
export const revision = signal(0);

function read(key: string): string {
  void revision.value;
  try {
    return unsaved.get(key) ?? localStorage.getItem(key) ?? '';
  } catch {
    return '';
  }
}

function write(changedKey: string, value: string): void {
  unsaved.set(changedKey, value);
  for (const [key, text] of unsaved) {
    try {
      if (text === '') localStorage.removeItem(key);
      else localStorage.setItem(key, text);
      unsaved.delete(key);
    } catch {
      /* Storage is full or disabled. The next save tries again. */
    }
  }
  saveFailed.value = unsaved.size > 0;
  revision.value++;
}

function savedKeys(): string[] {
  try {
    return [...unsaved.keys(), ...Object.keys(localStorage)];
  } catch {
    return [...unsaved.keys()];
  }
}

/**
 * Spellings of a name that select the same variant share their work. A corrected name leads to the
 * variants of this form, so it lowercases as Go does: letter by letter, and İ to a plain i.
 */
export function normalizeName(name: string): string {
  const letters = [
    ...name
      .replace(/\p{White_Space}+/gu, ' ')
      .trim()
      .replaceAll('İ', 'i'),
  ];
  return letters.map((letter) => letter.toLowerCase()).join('');
}

function variantKey({ entry, identity }: Variant): string {
  const names = [identity.student, identity.class].map(normalizeName);
  return `${prefix}${JSON.stringify([entry.exercise.id, ...names])}.`;
}

/** Returns the start of an attempt's keys. The index also counts attempts at earlier versions. */
function attemptKey(variant: Variant, part: string, index: number): string {
  return `${variantKey(variant)}${part}${index > 0 ? `/${index}` : ''}.`;
}

/** Matches the array of three JSON strings in a variantKey or a nameKey. They may contain quotes and brackets. */
const identityKey = /^controllerscope\.exercise\.(name:)?(\[(?:"(?:[^"\\]|\\.)*",?){3}\])/;

/** Returns the identities, in lowercase, under which work on any of the exercises is saved. */
export function savedIdentities(entries: Entry[]): Identity[] {
  void revision.value;
  const identities = new Map<string, Identity>();
  for (const key of savedKeys().sort()) {
    const [, isCorrection, fields = ''] = identityKey.exec(key) ?? [];
    const [id, student = '', code = ''] = decodeList(fields);
    if (!isCorrection && entries.some(({ exercise }) => exercise.id === id)) {
      identities.set(JSON.stringify([student, code]), { student, class: code });
    }
  }
  return [...identities.values()];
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
  const saved = loadAttempt(key);
  const answerIDs = Object.keys({ ...saved.answers, ...work.answers });
  const before = new Map(encodeAttempt(saved, answerIDs));
  for (const [field, text] of encodeAttempt(work, answerIDs)) {
    if (text !== before.get(field)) write(key + field, text);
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

export function saveEdit(variant: Variant, part: string, edit: Edit): void {
  update(variant, part, (record) => applyEdit(record, edit));
}

function encodeList(items: string[]): string {
  return items.length > 0 ? JSON.stringify(items) : '';
}

function decodeList(text: string): string[] {
  try {
    return (JSON.parse(text || '[]') as unknown[]).map(String);
  } catch {
    return [text]; // A damaged script then shows up as a command that cannot be restored.
  }
}

function decode<T>(text: string): T | undefined {
  try {
    return JSON.parse(text) as T;
  } catch {
    return undefined;
  }
}

function loadKept(key: string): Solution[] {
  const kept = decode<Solution[]>(read(`${key}kept`));
  return Array.isArray(kept) ? kept : [];
}

function loadAttempt(key: string, keys = savedKeys()): PartWork {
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
    kept: loadKept(key),
    shown: decode<ShownScore>(read(`${key}shown`)),
  };
}

/** Returns all attempts by part, including those at earlier versions and at parts that are gone. */
export function loadParts(variant: Variant): Record<string, PartWork[]> {
  void revision.value;
  const start = variantKey(variant);
  const keys = savedKeys().filter((key) => key.startsWith(start));
  const counts = new Map(variant.entry.exercise.parts.map(({ id }) => [id, 0]));
  for (const key of keys) {
    const [, part, index = 0] = /^([\w-]+)(?:\/(\d{1,3}))?\./.exec(key.slice(start.length)) ?? [];
    if (part) counts.set(part, Math.max(counts.get(part) ?? 0, Number(index) + 1));
  }
  return Object.fromEntries(
    [...counts].map(([part, length]) => [
      part,
      Array.from({ length }, (_, i) => loadAttempt(attemptKey(variant, part, i), keys)),
    ]),
  );
}

export function loadRecord(variant: Variant, part: string): PartRecord {
  return { version: variant.entry.versions[part]!, attempts: loadParts(variant)[part]! };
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
  const { versions } = variant.entry;
  return Object.entries(loadParts(variant))
    .filter(([id]) => id === part || !Object.hasOwn(versions, id))
    .flatMap(([, attempts]) => attempts)
    .filter((work) => work.hash !== versions[part]!.hash && isStarted(work));
}

/** Deletes all that this browser has saved under a name: its work in any class, and its corrections. */
export function removeStudent(name: string): void {
  const student = normalizeName(name);
  for (const key of savedKeys()) {
    const [, isCorrection, fields = ''] = identityKey.exec(key) ?? [];
    const owner = isCorrection ? normalizeName(read(key)) : decodeList(fields)[1];
    if (owner === student && (isCorrection || decodeList(fields)[2] !== practiceClass))
      write(key, '');
  }
  saveStudent('');
}

/** Returns the number that takes the place of a name in practice. */
export function practiceVariant(entry: Entry): number {
  return Number(read(`${prefix}${entry.exercise.id}.variant`)) || 0;
}

export function advancePracticeVariant(entry: Entry): void {
  write(`${prefix}${entry.exercise.id}.variant`, String(practiceVariant(entry) + 1));
}

/** Remembers a value for this tab, and as the default for new tabs. */
function remember(key: string, value: string): void {
  try {
    for (const storage of [sessionStorage, localStorage]) {
      storage.setItem(prefix + key, JSON.stringify([value]));
    }
  } catch {
    /* The student will have to type the name, or open the instructor's link, again. */
  }
}

function recall(key: string): string | undefined {
  try {
    const saved = sessionStorage.getItem(prefix + key) ?? read(prefix + key);
    return (JSON.parse(saved) as unknown[])[0]?.toString();
  } catch {
    return undefined;
  }
}

export function saveStudent(name: string): void {
  remember('who', name);
}

export function loadStudent(): string {
  return recall('who') ?? '';
}

/** Includes the course's own code, so that a new term's code supersedes the remembered one. */
function classKey(assignment: Assignment): string {
  return `class:${JSON.stringify([assignment.id, assignment.class])}`;
}

export function saveClassCode(assignment: Assignment, code: string): void {
  remember(classKey(assignment), code);
}

export function loadClassCode(assignment: Assignment): string | undefined {
  return recall(classKey(assignment));
}

/** Returns every exercise that an assignment has had in this browser, and remembers the current ones. */
export function exercisesSeen({ id, exercises }: Assignment): string[] {
  const key = `${prefix}exercises:${id}`;
  const saved = decodeList(read(key));
  const all = [...new Set([...saved, ...exercises])];
  if (all.length > saved.length) write(key, encodeList(all));
  return all;
}

function limitKey(assignment: Assignment, code: string): string {
  return `attempts:${JSON.stringify([assignment.id, normalizeName(code), assignment.attempts])}`;
}

export function saveAttemptLimit(assignment: Assignment, code: string, limit: number): void {
  remember(limitKey(assignment, code), String(limit));
}

export function loadAttemptLimit(assignment: Assignment, code: string): string | undefined {
  return recall(limitKey(assignment, code));
}

function nameKey({ id }: Assignment, code: string, name: string): string {
  return `${prefix}name:${JSON.stringify([id, ...[code, name].map(normalizeName)])}`;
}

/** Makes a corrected name lead to the work that was started under the original one. */
export function saveOriginalName(
  assignment: Assignment,
  code: string,
  name: string,
  original: string,
): void {
  const differs = normalizeName(original) !== normalizeName(name);
  write(nameKey(assignment, code, name), differs ? original : '');
}

/** Returns the name that selects a student's variants, which is `name` unless that is a correction. */
export function originalName(assignment: Assignment, code: string, name: string): string {
  return read(nameKey(assignment, code, name)) || name;
}
