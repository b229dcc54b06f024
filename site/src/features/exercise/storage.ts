// Saved exercise work. Each answer and each part's script has its own localStorage key, so a
// tab writes only the field that the student changed and cannot undo another tab's other changes.

import { signal } from '@preact/signals-core';
import type { Identity, PartWork } from '../../engine/client.ts';
import type { Assignment, Entry } from './catalog.ts';

/** One student's variant of one exercise. */
export interface Attempt {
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

/** Spellings of a name that select the same variant share their work. */
export function normalizeName(name: string): string {
  return name.trim().replace(/\s+/g, ' ').toLowerCase();
}

function partKey({ entry, identity }: Attempt, part: string): string {
  const names = [identity.student, identity.class].map(normalizeName);
  return `${prefix}${JSON.stringify([entry.exercise.id, ...names])}.${part}`;
}

/** Returns the identities, in lowercase, under which work on any of the exercises is saved. */
export function savedIdentities(entries: Entry[]): Identity[] {
  void revision.value;
  const identities = new Map<string, Identity>();
  for (const key of savedKeys().sort()) {
    // The array of three JSON strings that partKey wrote. They may contain quotes and brackets.
    const fields = /^controllerscope\.exercise\.(\[(?:"(?:[^"\\]|\\.)*",?){3}\])/.exec(key)?.[1];
    const [id, student = '', code = ''] = decodeList(fields ?? '');
    if (entries.some(({ exercise }) => exercise.id === id)) {
      identities.set(JSON.stringify([student, code]), { student, class: code });
    }
  }
  return [...identities.values()];
}

export function saveCommands(attempt: Attempt, part: string, commands: string[]): void {
  write(`${partKey(attempt, part)}.commands`, commands.length > 0 ? JSON.stringify(commands) : '');
}

export function saveAnswer(attempt: Attempt, part: string, id: string, answer: string): void {
  write(`${partKey(attempt, part)}.answers.${id}`, answer);
}

function decodeList(text: string): string[] {
  try {
    return (JSON.parse(text || '[]') as unknown[]).map(String);
  } catch {
    return [text]; // A damaged script then shows up as a command that cannot be restored.
  }
}

export function loadWork(attempt: Attempt, part: string): PartWork {
  const start = `${partKey(attempt, part)}.answers.`;
  const keys = savedKeys().filter((key) => key.startsWith(start) && read(key) !== '');
  return {
    commands: decodeList(read(`${partKey(attempt, part)}.commands`)),
    answers: Object.fromEntries(keys.map((key) => [key.slice(start.length), read(key)])),
  };
}

export function hasWork(attempt: Attempt, part: string): boolean {
  const { commands, answers } = loadWork(attempt, part);
  return commands.length + Object.keys(answers).length > 0;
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
