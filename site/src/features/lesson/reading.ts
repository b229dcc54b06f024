// The steps that were read in a lesson. A step on the main path is read when the reader answers its question
// or goes from it to the next one. This watches the step on screen, so it makes no difference which control
// changed it.

import { effect, untracked } from '@preact/signals-core';
import type { Lesson, Step } from '../../gen/lesson.ts';
import {
  currentLesson,
  type LessonEntry,
  lessonEntry,
  mainPathLength,
} from '../../state/lesson.ts';
import { presenterMode } from '../../state/presenter.ts';
import { markRead, savedProgress } from '../../state/progress.ts';

export function mainPathOf(lesson: Lesson): string[] {
  return lesson.steps.slice(0, mainPathLength(lesson)).map(({ id }) => id);
}

/** Records a step of the open lesson as read, if it is on the main path and no audience is watching. */
export function markStepRead(id: string): void {
  const lesson = currentLesson.value!;
  const steps = mainPathOf(lesson);
  if (!presenterMode.value && steps.includes(id)) markRead(lesson.id, steps, id);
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
    to.anchor === path[path.indexOf(from.anchor) + 1] ||
    !!from.step.action?.buttons.some(({ next }) => lesson.steps[next - 1]?.id === to.anchor)
  );
}

/** Records the reader's steps, until the returned function is called. */
export function trackSteps(): () => void {
  let previous: LessonEntry | undefined;
  return effect(() => {
    const [from, to] = [previous, lessonEntry.value];
    if (!to) return; // A detour does not leave its step.
    previous = to;
    untracked(() => {
      if (from && follows(currentLesson.value!, from, to)) markStepRead(from.anchor);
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
