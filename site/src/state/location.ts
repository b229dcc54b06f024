// Keeps the playback position and the URL fragment in sync, so that a link reopens the same event.

import { batch } from '@preact/signals-core';
import { t } from '../lib/i18n.ts';
import {
  activeBranch,
  askedStep,
  currentLesson,
  currentRecording,
  cursor,
  outlineSteps,
  runIndex,
  stepIndex,
} from './cursor.ts';
import { goToEvent, goToStep, leaveBranch } from './navigation.ts';
import { notice } from './notice.ts';

const linkHashLength = 8;

/** Whether the page is embedded in another one (?embed=1). */
export const isEmbedded = new URLSearchParams(location.search).get('embed') === '1';

/** Whether the link asks to hide the answers (h=1). Saved answers are then ignored. */
export const linkHidesAnswers = new URLSearchParams(location.hash.slice(1)).get('h') === '1';

/** Returns the URL fragment for the cursor, including a hash of the state there. */
export function cursorFragment(): string {
  if (askedStep.value) return `#s=${askedStep.value.number}${linkHidesAnswers ? '&h=1' : ''}`;
  const step = outlineSteps.value[stepIndex.value];
  const event = currentRecording.value?.event(cursor.value);
  const where =
    step && step.at === cursor.value && step.run === runIndex.value
      ? `s=${step.number}`
      : `r=${runIndex.value}&i=${cursor.value}`;
  const stateHash = event ? `&c=${event.hash.slice(0, linkHashLength)}` : '';
  return `#${where}${stateHash}${linkHidesAnswers ? '&h=1' : ''}`;
}

/** Writes the cursor to the address bar without adding a history entry. */
export function updateLocation(): void {
  if (!activeBranch.value) history.replaceState(null, '', cursorFragment());
}

/**
 * Opens the step (s=) or trace event (r=, i=) in a URL fragment, and reports an invalid or stale
 * link. A permalink (c=) shows an exact state; a plain step link starts with the step's question.
 */
export function openFragment(hash: string): void {
  const params = new URLSearchParams(hash.slice(1));
  if (!params.has('s') && !params.has('i')) return;
  const lesson = currentLesson.value!;
  const index = Number(params.get('s')) - 1;
  if (params.has('s') && !lesson.steps[index]) {
    notice.value = t('error.badLink');
    return;
  }
  const want = params.get('c');
  batch(() => {
    leaveBranch();
    if (params.has('s')) {
      goToStep(index, want && !linkHidesAnswers ? 'outcome' : 'question');
    } else {
      runIndex.value = Math.max(
        0,
        Math.min(Math.trunc(Number(params.get('r'))) || 0, lesson.runs.length - 1),
      );
      goToEvent(Math.trunc(Number(params.get('i'))) || 0);
    }
  });
  const have = currentRecording.value?.event(cursor.value)?.hash.slice(0, linkHashLength);
  if (want && have && want !== have && !askedStep.value) {
    notice.value = t('error.hashDiffers', { want, have });
  }
}
