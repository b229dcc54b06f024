// A lesson's supplementary data (source listings, invariants, practice questions), loaded on
// demand.

import { signal } from '@preact/signals-core';
import type { Question } from '../engine/lesson.ts';
import { fetchJSON } from '../lib/fetch.ts';
import { lessonAssetURL } from '../lib/page-config.ts';
import { currentLesson } from './cursor.ts';

export interface Pseudocode {
  kafka: string;
  lines: { text: string; at?: string[] }[];
}

export interface GoFunction {
  file: string;
  line: number;
  text: string;
}

/** A question with placeholders, and the exercise definition that generates their values. */
export interface PracticeTemplate {
  exercise: string;
  kind: Question['kind'];
  question: string;
  value?: string;
  at?: string;
  choices: { id: string; key?: string; text: string; why: string }[];
}

export interface Supplement {
  invariants: { name: string; sentence: string; settled: boolean }[];
  pseudo: Pseudocode[];
  functions: Record<string, GoFunction>;
  /** The 0-based lines of a function that emit each message, by message key. */
  lines: Record<string, number[]>;
  practice: Record<string, PracticeTemplate>;
  links: Record<string, { path: string; url: string }>;
}

const loaded = signal<Supplement | undefined>(undefined);
export let supplementLoading = false;

/** Reports whether the page has a supplement to load. Only lessons do. */
export function hasSupplement(): boolean {
  return Boolean(currentLesson.value?.supplement);
}

/** Returns the supplement, or starts loading it and returns undefined. Failures are retried. */
export function lessonSupplement(): Supplement | undefined {
  const file = currentLesson.value?.supplement;
  if (file && !loaded.value && !supplementLoading) {
    supplementLoading = true;
    void fetchJSON<Supplement>(lessonAssetURL(file))
      .catch(() => undefined)
      .then((supplement) => {
        supplementLoading = false;
        loaded.value = supplement;
      });
  }
  return loaded.value;
}
