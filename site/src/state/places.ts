// Reads the progress that releases up to 724556e8 saved: a place in each lesson, which is the furthest
// step that the reader had reached.
//
// Places are converted whenever they are read, and stay where they are. A tab of such a release may still
// be open and add to them, and only a page that knows a lesson's steps can convert its place.

import { parseJSONObject } from '../lib/json.ts';

interface Place {
  /** The step's ID, which outlasts a reordering. */
  step: string;
  /** The step's number, on a main path of `of` steps. */
  n: number;
  of: number;
  completed: boolean;
}

interface Places {
  /** The ID of the lesson that the reader worked on last. */
  last: string;
  at: Record<string, Place>;
}

function asCount(value: unknown): number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 ? value : 0;
}

export function parsePlaces(text: string): Places {
  const saved = parseJSONObject(text) ?? {};
  const at: Record<string, Place> = {};
  for (const [id, place] of Object.entries((saved.at ?? {}) as Record<string, Partial<Place>>)) {
    if (typeof place?.step !== 'string') continue;
    const [n, of] = [asCount(place.n), asCount(place.of)];
    // The first release saved a completed lesson as one whose last step was reached.
    at[id] = { step: place.step, n, of, completed: place.completed ?? n >= of };
  }
  return { last: typeof saved.last === 'string' ? saved.last : '', at };
}

/** Returns the main-path steps before the saved step. If that step was removed, its saved number is used instead. */
export function stepsBefore({ step, n }: Place, steps: string[]): string[] {
  const index = steps.includes(step) ? steps.indexOf(step) : Math.min(n, steps.length) - 1;
  return steps.slice(0, Math.max(0, index));
}

/** Returns the saved text without a lesson's place. */
export function withoutPlace(text: string, lesson: string): string {
  const places = parsePlaces(text);
  if (!places.at[lesson]) return text;
  delete places.at[lesson];
  return JSON.stringify(places);
}

function isFurther(place: Place, other: Place | undefined): boolean {
  return !other || (!other.completed && (place.completed || place.n > other.n));
}

/** Merges two saved texts, keeping the further place in each lesson. */
export function mergePlaces(hereText: string, fileText: string): string {
  const [here, inFile] = [parsePlaces(hereText), parsePlaces(fileText)];
  const further = Object.entries(inFile.at).filter(([id, place]) => isFurther(place, here.at[id]));
  const at = { ...here.at, ...Object.fromEntries(further) };
  return JSON.stringify({ last: here.last || inFile.last, at });
}
