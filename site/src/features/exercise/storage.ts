// Saved exercise work. Each answer and each part's script has its own localStorage key, so a
// tab writes only the field that the student changed and cannot undo another tab's other changes.

import { signal } from '@preact/signals-core';
import type { ExerciseEntry } from './catalog.ts';

/** One student's variant of one exercise. */
export interface Attempt {
  entry: ExerciseEntry;
  name: string;
  classWord: string;
}

/** Commands by part ID, and answers by "PART.CRITERION". An option is recorded by its ID. */
export interface Work {
  ops: Record<string, string>;
  answers: Record<string, string>;
}

const prefix = 'controllerscope.exercise.';

/** Values that localStorage refused. They last until the page is closed. */
const unsaved = new Map<string, string>();

export const saveFailed = signal(false);

function read(key: string): string {
  try {
    return unsaved.get(key) ?? localStorage.getItem(key) ?? '';
  } catch {
    return '';
  }
}

function fieldKey(attempt: Attempt, group: keyof Work, field: string): string {
  const owner = JSON.stringify([attempt.entry.exercise.id, attempt.name, attempt.classWord]);
  return `${prefix}${owner}.${group}.${field}`;
}

export function saveField(attempt: Attempt, group: keyof Work, field: string, value: string): void {
  unsaved.set(fieldKey(attempt, group, field), value);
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
}

export function loadWork(attempt: Attempt): Work {
  const work: Work = { ops: {}, answers: {} };
  const load = (group: keyof Work, field: string): void => {
    const value = read(fieldKey(attempt, group, field));
    if (value !== '') work[group][field] = value;
  };
  for (const part of attempt.entry.exercise.parts) {
    if (part.kind === 'drive') load('ops', part.id);
    else for (const criterion of part.criteria) load('answers', `${part.id}.${criterion.id}`);
  }
  return work;
}

/**
 * Imports work saved as one record per exercise and name. That format has no class word, so the
 * work goes to the first variant opened under the name.
 */
export function importLegacyWork(attempt: Attempt): void {
  const key = `${prefix}${attempt.entry.exercise.id}.${attempt.name}`;
  try {
    const legacy = JSON.parse(read(key)) as Work;
    for (const group of ['ops', 'answers'] as const) {
      for (const [field, value] of Object.entries(legacy[group])) {
        if (read(fieldKey(attempt, group, field)) === '') saveField(attempt, group, field, value);
      }
    }
    if (!saveFailed.value) localStorage.removeItem(key);
  } catch {
    /* There is no record, or it is unreadable and stays untouched. */
  }
}

/** Remembers the student for reloads of this tab, and as the default for new tabs. */
export function saveStudent(attempt: Attempt): void {
  try {
    for (const storage of [sessionStorage, localStorage]) {
      storage.setItem(`${prefix}who`, JSON.stringify([attempt.name, attempt.classWord]));
    }
  } catch {
    /* The student will have to type the name again. */
  }
}

export function loadStudent(): [name: string, classWord: string] {
  try {
    const saved = sessionStorage.getItem(`${prefix}who`) ?? read(`${prefix}who`);
    const [name, classWord] = JSON.parse(saved) as unknown[];
    if (typeof name === 'string' && typeof classWord === 'string') return [name, classWord];
  } catch {
    /* Nothing usable is saved. */
  }
  return ['', ''];
}
