// The reader's answers and position in the open lesson, which are saved in localStorage.

import { effect, signal } from '@preact/signals-core';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded } from '../../lib/page-config.ts';
import { currentLesson, lessonEntry, mainPathLength } from '../../state/lesson.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { saveAnswer, savedAnswers, savePosition } from '../../state/progress.ts';
import { isCorrect, isValidAnswer } from './answers.ts';
import { linkHidesAnswers } from './location.ts';

/** Answers by step ID. */
export const answers = signal<Record<string, string>>({});

const usesStorage = !linkHidesAnswers && !isEmbedded;

export function setAnswer(stepID: string, answer: string): void {
  answers.value = { ...answers.value, [stepID]: answer };
  if (usesStorage && !saveAnswer(currentLesson.value!.id, stepID, answer)) {
    notice.value = t('error.storage');
  }
}

export function score(lesson: Lesson): { right: number; wrong: number } {
  const counts = { right: 0, wrong: 0 };
  for (const { id, question } of lesson.steps) {
    const answer = answers.value[id];
    if (question && answer) counts[isCorrect(question, answer) ? 'right' : 'wrong']++;
  }
  return counts;
}

function restoreAnswers(lesson: Lesson): void {
  const saved = savedAnswers(lesson.id);
  const valid: Record<string, string> = {};
  for (const { id, question } of lesson.steps) {
    const answer = saved[id];
    if (question && isValidAnswer(question, answer)) valid[id] = answer;
  }
  answers.value = valid;
}

/** Restores the saved answers, and saves the position on the main path whenever it changes. */
export function trackProgress(lesson: Lesson): void {
  if (!usesStorage) return;
  restoreAnswers(lesson);
  const length = mainPathLength(lesson);
  effect(() => {
    if (!lessonEntry.value || lessonEntry.value.step.origin) return;
    const reached = Math.min(player.index.value + 1, length);
    savePosition(lesson.id, { step: lessonEntry.value.anchor, n: reached, of: length });
  });
}
