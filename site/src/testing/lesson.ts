// A lesson without pictures or text, and the moves that a reader can make in it.

import { trackSteps } from '../features/lesson/reading.ts';
import type { Lesson, Step } from '../gen/lesson.ts';
import { currentLesson, goToAnchor, type LessonEntry, openLesson } from '../state/lesson.ts';
import { moveBy } from '../state/move.ts';
import { player } from '../state/player.ts';

export const mainPath = ['a', 'b', 'c', 'd'];
export const anchors = [...mainPath, 'summary', 'deeper'];

const steps = [
  { id: 'a', section: 0 },
  { id: 'b', section: 0, action: { buttons: [{ next: 3 }, { next: 6 }] } },
  { id: 'c', section: 0 },
  { id: 'd', section: 0 },
  { id: 'deeper', section: 1 },
  { id: 'alternative', section: 0, origin: 2, run: 1 },
] as Step[];
const sample = { id: 'sample', steps, sections: [{}, { optional: true }] } as Lesson;
openLesson(
  sample,
  [...anchors, 'alternative'].map((anchor) => {
    const step = steps.find(({ id }) => id === anchor) ?? steps[mainPath.length - 1];
    return { anchor, step } as LessonEntry;
  }),
);

let stopTracking: (() => void) | undefined;

/** Loads a lesson's page at a step, as a link or a search result does. All lessons have the same steps. */
export function followLink(id: string, anchor: string): void {
  stopTracking?.();
  currentLesson.value = { ...sample, id };
  goToAnchor(anchor);
  stopTracking = trackSteps();
}

/** Jumps within the open lesson, as its timeline does. */
export function jumpTo(anchor: string): void {
  player.goTo(anchors.indexOf(anchor));
}

/** Drags along the timeline, which shows each step on the way. */
export function dragTo(anchor: string): void {
  const to = anchors.indexOf(anchor);
  for (let i = player.index.value + 1; i <= to; i++) moveBy('drag', () => player.goTo(i));
}

/** Follows a link to the lesson that is open, such as a search result. */
export function followLinkInPage(anchor: string): void {
  moveBy('link', () => goToAnchor(anchor));
}
