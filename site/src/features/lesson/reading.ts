// The steps that were read in the open lesson. A step on the main path is read when the reader steps
// forward from it. Links and jumps are ways to look something up, so they never get here.

import type { Lesson, Step } from '../../gen/lesson.ts';
import { currentLesson, lessonEntry, mainPathLength } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { firstUnread, markRead, savedProgress } from '../../state/progress.ts';

function mainPathOf(lesson: Lesson): string[] {
  return lesson.steps.slice(0, mainPathLength(lesson)).map(({ id }) => id);
}

function markCurrentStepRead(): void {
  const [lesson, entry] = [currentLesson.value!, lessonEntry.value];
  const steps = mainPathOf(lesson);
  if (entry && steps.includes(entry.anchor)) markRead(lesson.id, steps, entry.anchor);
}

/** Records the reader's steps from now on. */
export function trackSteps(): void {
  player.onStepForward = markCurrentStepRead;
}

/** Returns the first step that is left to read, or undefined if the lesson is completed. */
export function firstUnreadStep(lesson: Lesson): Step | undefined {
  const steps = mainPathOf(lesson);
  const { lessons } = savedProgress({ [lesson.id]: steps });
  return lesson.steps[firstUnread(steps, lessons[lesson.id])];
}
