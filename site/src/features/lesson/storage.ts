// The reader's answers and progress in the open lesson. They are saved, unless the page is embedded.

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
import { recordAnswer, trackSteps, unreadSteps } from './reading.ts';

/** Reports whether the page shows the reader's saved progress. A presenter's is not for the audience. */
export function showsProgress(): boolean {
  return !isEmbedded && !presenterMode.value;
}

const unread = computed(() => unreadSteps(currentLesson.value!));

/** Reports whether a step on the main path was read, or returns undefined if the page shows no progress. */
export function isRead(step: Step): boolean | undefined {
  return showsProgress() ? !unread.value.includes(step) : undefined;
}

/** The answers that were given since the page loaded. */
const answersInPage = signal<Record<string, string>>({});

/** Returns the saved answers that still fit their steps. */
function answersSavedIn({ id, steps }: Lesson): Record<string, string> {
  const saved = savedAnswers(id);
  return Object.fromEntries(
    steps.flatMap((step) => {
      const answer = saved[step.id];
      return fitsStep(step, answer) ? [[step.id, answer]] : [];
    }),
  );
}

/** The answers to show, by step ID. In presenter mode, there are none. */
export const answers = computed<Record<string, string>>(() => {
  if (presenterMode.value) return {};
  const lesson = currentLesson.value;
  return isEmbedded || linkHidesAnswers || !lesson ? answersInPage.value : answersSavedIn(lesson);
});

/** Answers a step's question. The first answer is the one that stays saved, even if a link hides it. */
export function setAnswer(step: Step, answer: string): void {
  refresh(); // This tab may not have heard yet of an answer in another.
  if (answers.value[step.id]) return;
  answersInPage.value = { ...answersInPage.value, [step.id]: answer };
  if (isEmbedded) return;
  const lesson = currentLesson.value!;
  const isSaved = answersSavedIn(lesson)[step.id] || saveAnswer(lesson.id, step.id, answer);
  if (!isSaved) notice.value = t('error.storage');
  recordAnswer(step.id);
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
  if (!isEmbedded) trackSteps();
}
