// The reader's answers in the open lesson. They are saved with the reader's progress, unless the page is
// embedded or its link hides them.

import { computed, signal } from '@preact/signals-core';
import type { Lesson, Step } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded } from '../../lib/page-config.ts';
import { refresh } from '../../lib/storage.ts';
import { currentLesson } from '../../state/lesson.ts';
import { notice } from '../../state/notice.ts';
import { presenterMode } from '../../state/presenter.ts';
import { saveAnswer, savedAnswers } from '../../state/progress.ts';
import { fitsStep, isCorrectIn } from './answers.ts';
import { linkHidesAnswers } from './link.ts';
import { trackSteps } from './reading.ts';

const usesStorage = !linkHidesAnswers && !isEmbedded;

/** Reports whether the page shows the reader's saved progress. A presenter's is not for the audience. */
export function showsProgress(): boolean {
  return usesStorage && !presenterMode.value;
}

/** The answers of a page that saves none. */
const answersInPage = signal<Record<string, string>>({});

/** Answers by step ID. In presenter mode, there are none. */
export const answers = computed<Record<string, string>>(() => {
  if (presenterMode.value) return {};
  const lesson = currentLesson.value;
  if (!usesStorage || !lesson) return answersInPage.value;
  const saved = savedAnswers(lesson.id);
  return Object.fromEntries(
    lesson.steps.flatMap((step) => {
      const answer = saved[step.id];
      return fitsStep(step, answer) ? [[step.id, answer]] : [];
    }),
  );
});

/** Saves an answer, unless the step has one. */
export function setAnswer(step: Step, answer: string): void {
  refresh(); // This tab may not have heard yet of an answer in another.
  if (answers.value[step.id]) return;
  if (!usesStorage) {
    answersInPage.value = { ...answersInPage.value, [step.id]: answer };
    return;
  }
  const lesson = currentLesson.value!;
  if (!saveAnswer(lesson.id, step.id, answer)) notice.value = t('error.storage');
}

export function score(lesson: Lesson): { right: number; wrong: number } {
  const counts = { right: 0, wrong: 0 };
  for (const step of lesson.steps) {
    const answer = answers.value[step.id];
    if (answer) counts[isCorrectIn(step, answer) ? 'right' : 'wrong']++;
  }
  return counts;
}

export function trackProgress(): void {
  if (usesStorage) trackSteps();
}
