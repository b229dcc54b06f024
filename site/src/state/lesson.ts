// The open lesson and the reader's place in it. The player can leave the lesson's steps for a
// detour, such as "Try it yourself" or a practice question, and come back.

import { batch, computed, effect, signal } from '@preact/signals-core';
import type { PlayerStep } from '../engine/player.ts';
import type { Scene } from '../gen/diagram.ts';
import type { Lesson, Question, Slider, Step } from '../gen/lesson.ts';
import { player } from './player.ts';

/** A step of the lesson, or its summary, as the player shows it. */
export interface LessonEntry extends PlayerStep {
  /** Names the entry in links and saved progress: the step's ID, or "summary". */
  anchor: string;
  /** The authored step. For the summary, it is the step before. */
  step: Step;
  scene: Scene;
  /** Whether its picture has a hold in effect that "Try it yourself" keeps. */
  isHeld?: boolean | undefined;
  question?: Question;
  slider?: Slider;
}

export const currentLesson = signal<Lesson | undefined>(undefined);
/** The entries that the player has: those of the lesson, and of an alternative while it is shown. */
export const lessonEntries = signal<readonly LessonEntry[]>([]);

/** The entry on screen, or undefined during a detour. */
export const lessonEntry = computed(() =>
  player.steps.value === lessonEntries.value ? lessonEntries.value[player.index.value] : undefined,
);

export const lessonStep = computed(() => lessonEntry.value?.step);

let allEntries: readonly LessonEntry[] = [];
let lastIndex = 0;

/** Returns the ID of the step with the given number, from 1. */
function stepID(number: number): string | undefined {
  return currentLesson.peek()?.steps[number - 1]?.id;
}

/** Returns the lesson's entries. If `shown` is in an alternative, that follows its action. */
function entriesAround(shown?: LessonEntry): LessonEntry[] {
  const entries = allEntries.filter(({ step }) => !step.origin);
  if (!shown?.step.origin) return entries;
  const origin = stepID(shown.step.origin);
  const action = entries.findIndex(({ anchor }) => anchor === origin);
  entries.splice(action + 1, 0, ...allEntries.filter(({ step }) => step.run === shown.step.run));
  return entries;
}

export function openLesson(lesson: Lesson, entries: readonly LessonEntry[]): void {
  allEntries = entries;
  batch(() => {
    currentLesson.value = lesson;
    lessonEntries.value = entriesAround();
  });
  effect(() => {
    const entry = lessonEntry.value;
    if (!entry) return;
    // Once the reader has left an alternative, Back and Next must not lead into it again.
    if (!entry.step.origin && lessonEntries.value.some(({ step }) => step.origin)) {
      lessonEntries.value = entriesAround();
      player.update(lessonEntries.value);
    }
    lastIndex = player.index.value;
  });
}

/** Shows the still frame of the entry with the given anchor or step number. Reports whether there is one. */
export function goToAnchor(name: string): boolean {
  const anchor = /^\d+$/.test(name) ? stepID(Number(name)) : name;
  const entry =
    allEntries.find((candidate) => candidate.anchor === anchor) ??
    // A short link is typed, and the offline copy passes its step on as it is.
    allEntries.find((candidate) => candidate.anchor.toLowerCase() === anchor?.toLowerCase());
  if (!entry) return false;
  batch(() => {
    lessonEntries.value = entriesAround(entry);
    goToEntry(lessonEntries.value.indexOf(entry));
  });
  return true;
}

/** Shows an entry of the lesson, ending any detour. */
export function goToEntry(index: number): void {
  player.setSpeed(1); // Only a detour has a control for it.
  player.load(lessonEntries.value, index);
}

export function returnToLesson(): void {
  goToEntry(lastIndex);
}

/** Counts the steps before the summary. The optional ones follow it. */
export function mainPathLength({ steps, sections }: Lesson): number {
  return steps.filter((step) => !step.origin && !sections?.[step.section]?.optional).length;
}
