// Saves the reader's answers and position in localStorage.

import { isCorrect } from '../../engine/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { answers, confidentSteps } from '../../state/answers.ts';
import { activeBranch, currentLesson, outlineSteps, stepIndex } from '../../state/cursor.ts';
import { isEmbedded, linkHidesAnswers } from '../../state/location.ts';
import { notice } from '../../state/notice.ts';
import { savePosition } from '../../state/progress.ts';
import { answersHidden } from '../../state/settings.ts';

export function saveLessonPosition(): void {
  const lesson = currentLesson.value;
  if (!lesson || activeBranch.value || stepIndex.value < 0 || linkHidesAnswers || isEmbedded) {
    return;
  }
  const answered = outlineSteps.value.filter((step) => step.question && answers.value[step.id]);
  const right = answered.filter((step) =>
    isCorrect(step.question!, answers.value[step.id]!),
  ).length;
  savePosition(lesson.id, {
    n: stepIndex.value + 1,
    of: outlineSteps.value.length,
    right,
    wrong: answered.length - right,
  });
}

const answersPrefix = 'controllerscope.answers.';
const confidentPrefix = 'controllerscope.sure.';

/** Saves the answers, except those to practice questions, whose IDs contain "~". */
export function saveAnswers(): void {
  const lesson = currentLesson.value;
  if (!lesson || linkHidesAnswers || isEmbedded) return;
  try {
    localStorage.setItem(
      answersPrefix + lesson.id,
      JSON.stringify(
        Object.fromEntries(Object.entries(answers.value).filter(([id]) => !id.includes('~'))),
      ),
    );
    if (confidentSteps.value.length > 0) {
      localStorage.setItem(confidentPrefix + lesson.id, JSON.stringify(confidentSteps.value));
    }
  } catch {
    if (Object.keys(answers.value).length > 0) notice.value = t('error.storage');
  }
}

export function restoreAnswers(id: string): void {
  answersHidden.value = linkHidesAnswers;
  if (linkHidesAnswers || isEmbedded) return;
  try {
    const saved: unknown = JSON.parse(localStorage.getItem(answersPrefix + id) ?? '{}');
    const confident: unknown = JSON.parse(localStorage.getItem(confidentPrefix + id) ?? '[]');
    if (Array.isArray(confident)) {
      confidentSteps.value = confident.filter((stepID) => typeof stepID === 'string');
    }
    if (typeof saved === 'object' && saved !== null) {
      answers.value = Object.fromEntries(
        Object.entries(saved).filter(([, answer]) => typeof answer === 'string'),
      ) as Record<string, string>;
    }
  } catch {
    // Without storage, the questions start out unanswered.
  }
}
