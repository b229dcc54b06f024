// A lesson without pictures or text, and the moves that a reader can make in it.

import type { Lesson, Step } from '../gen/lesson.ts';
import { currentLesson, goToAnchor, type LessonEntry, openLesson } from '../state/lesson.ts';
import { player } from '../state/player.ts';

export const mainPath = ['a', 'b', 'c', 'd'];
export const anchors = [...mainPath, 'summary', 'deeper'];

const steps = [...mainPath, 'deeper'].map(
  (id) => ({ id, section: Number(id === 'deeper') }) as Step,
);
const sample = { id: 'sample', steps, sections: [{}, { optional: true }] } as Lesson;
openLesson(
  sample,
  anchors.map((anchor) => {
    const step = steps.find(({ id }) => id === anchor) ?? steps[mainPath.length - 1];
    return { anchor, step } as LessonEntry;
  }),
);

/** Opens a lesson at a step, as a link or a search result does. All lessons have the same steps. */
export function followLink(id: string, anchor: string): void {
  currentLesson.value = { ...sample, id };
  goToAnchor(anchor);
}

/** Jumps within the open lesson, as its outline and its timeline do. */
export function jumpTo(anchor: string): void {
  player.goTo(anchors.indexOf(anchor));
}
