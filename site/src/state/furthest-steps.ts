// Reads the progress that releases up to 724556e8 saved, under the key "places": the furthest step
// that the reader had reached in each lesson.
//
// Only a page that knows a lesson's steps can tell which came before that one. Until one does,
// progress.ts keeps it with the lesson's other progress.

import { parseJSONObject } from '../lib/json.ts';

export interface FurthestStep {
  /** The step's ID, which outlasts a reordering. */
  step: string;
  /** The step's number, from 1. */
  n: number;
}

interface FurthestSteps {
  /** The ID of the lesson that the reader worked on last. */
  last: string;
  lessons: Record<string, { read: []; completed: boolean; place: FurthestStep }>;
}

function asCount(value: unknown): number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : 0;
}

export function asFurthestStep(
  saved: Partial<FurthestStep> | null | undefined,
): FurthestStep | undefined {
  return typeof saved?.step === 'string' ? { step: saved.step, n: asCount(saved.n) } : undefined;
}

export function parseFurthestSteps(text: string): FurthestSteps {
  const saved = parseJSONObject(text) ?? {};
  const lessons: FurthestSteps['lessons'] = {};
  for (const [id, lesson] of Object.entries(saved.at ?? {})) {
    const place = asFurthestStep(lesson);
    if (!place) continue;
    // The first release saved a completed lesson as one whose last step was reached.
    lessons[id] = { read: [], completed: lesson.completed ?? place.n >= asCount(lesson.of), place };
  }
  return { last: typeof saved.last === 'string' ? saved.last : '', lessons };
}

/** Returns the main-path steps before the saved step. If that step was removed, its saved number is used instead. */
export function stepsBefore({ step, n }: FurthestStep, steps: string[]): string[] {
  const index = steps.includes(step) ? steps.indexOf(step) : Math.min(n, steps.length) - 1;
  return steps.slice(0, Math.max(0, index));
}
