// Records two facts about the open lesson: the steps that were read, which decide whether it is completed, and the
// reader's place, which its card and Continue open. This watches the step on screen, so it makes no difference which
// control changed it.
//
// A step on the main path is read when the reader answers its question or goes from it to the next one. The place is
// the step on screen after their last move or answer, unless they may only be looking something up.

import { effect, untracked } from '@preact/signals-core';
import type { Lesson, Step } from '../../gen/lesson.ts';
import {
  currentLesson,
  type LessonEntry,
  lessonEntries,
  lessonEntry,
  mainPathLength,
} from '../../state/lesson.ts';
import { currentMove } from '../../state/move.ts';
import { presenterMode } from '../../state/presenter.ts';
import { markRead, type Place, placeIn, savedProgress, savePlace } from '../../state/progress.ts';

export function mainPathOf(lesson: Lesson): string[] {
  return lesson.steps.slice(0, mainPathLength(lesson)).map(({ id }) => id);
}

/** Records a step of the open lesson as read, if it is on the main path and no audience is watching. */
function markStepRead(id: string): void {
  const lesson = currentLesson.value!;
  const steps = mainPathOf(lesson);
  if (!presenterMode.value && steps.includes(id)) markRead(lesson.id, steps, id);
}

/** Someone who arrives anywhere but at their place is reading on once they have taken this many steps forward. */
const stepsOfLookup = 2;

/** How many more steps forward the reader must take before their moves save the place. */
let stepsUntilReading = 0;

function placeOf(lesson: Lesson, { anchor, step }: LessonEntry): Place {
  const steps = mainPathOf(lesson);
  if (anchor === 'summary' || steps.includes(anchor)) return { step: anchor };
  const origin = step.origin ? lesson.steps[step.origin - 1]!.id : '';
  return { step: steps.includes(origin) ? origin : 'summary', aside: anchor };
}

function savePlaceOnScreen(): void {
  const [lesson, entry] = [currentLesson.value!, lessonEntry.value];
  if (entry && !presenterMode.value)
    savePlace(lesson.id, mainPathOf(lesson), placeOf(lesson, entry));
}

function isAtPlace({ anchor }: LessonEntry): boolean {
  const lesson = currentLesson.value!;
  const steps = mainPathOf(lesson);
  const { step, aside } = placeIn(steps, savedProgress({ [lesson.id]: steps }).lessons[lesson.id]);
  return anchor === (aside ?? step);
}

/** Notes that the reader has come to a step without reading up to it, as by a link. That saves nothing. */
function arriveAt(entry: LessonEntry): void {
  stepsUntilReading = isAtPlace(entry) ? 0 : stepsOfLookup;
}

/** Records that the reader has answered a step's question. */
export function recordAnswer(id: string): void {
  stepsUntilReading = 0;
  savePlaceOnScreen();
  markStepRead(id);
}

/** Records every step as read. Reports whether the browser has stored that. */
export function markCompleted(lesson: Lesson): boolean {
  const steps = mainPathOf(lesson);
  return markRead(lesson.id, steps, ...steps);
}

/** Reports whether an entry comes directly after a step: on the main path, or as a result of its action. */
function follows(lesson: Lesson, from: LessonEntry, to: LessonEntry): boolean {
  const path = [...mainPathOf(lesson), 'summary'];
  return (
    (path.includes(from.anchor) && to.anchor === path[path.indexOf(from.anchor) + 1]) ||
    !!from.step.action?.buttons.some(({ next }) => lesson.steps[next - 1]?.id === to.anchor)
  );
}

/**
 * Reports whether a jump leads back, or past the main path, as to check an earlier step or to peek at the summary.
 * A jump ahead on the main path skips steps instead, and Back goes only one step.
 */
function isLookup(lesson: Lesson, from: LessonEntry, to: LessonEntry): boolean {
  const entries = lessonEntries.value;
  const distance = entries.indexOf(to) - entries.indexOf(from);
  const isJump = entries.includes(from) && Math.abs(distance) > 1;
  return isJump && (distance < 0 || !mainPathOf(lesson).includes(to.anchor));
}

function recordMove(from: LessonEntry, to: LessonEntry): void {
  const lesson = currentLesson.value!;
  const isControl = currentMove() === 'control';
  const isStepForward = isControl && follows(lesson, from, to);
  if (isControl && !isStepForward && isLookup(lesson, from, to)) {
    arriveAt(to);
    return;
  }
  if (isStepForward) stepsUntilReading--;
  if (stepsUntilReading <= 0) savePlaceOnScreen();
  else if (isAtPlace(to)) stepsUntilReading = 0;
  if (isStepForward) markStepRead(from.anchor);
}

/** Records the reader's moves, until the returned function is called. */
export function trackSteps(): () => void {
  let previous: LessonEntry | undefined;
  return effect(() => {
    const [from, to] = [previous, lessonEntry.value];
    if (!to || to === from) return; // A detour does not leave its step.
    previous = to;
    untracked(() => {
      // A presenter's moves are for the audience, so where they end is no more their place than a link's step is.
      if (!from || currentMove() === 'link' || presenterMode.value) arriveAt(to);
      else recordMove(from, to);
    });
  });
}

/** Returns the steps that are left to read, in order. A completed lesson has none. */
export function unreadSteps(lesson: Lesson): Step[] {
  const steps = mainPathOf(lesson);
  const progress = savedProgress({ [lesson.id]: steps }).lessons[lesson.id];
  if (progress?.completed) return [];
  return lesson.steps.slice(0, steps.length).filter(({ id }) => !progress?.read.includes(id));
}
