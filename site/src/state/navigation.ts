// Moves the playback position by event, lesson step or section, past questions, and into and out of
// "what if" branches (alternative continuations of a lesson).

import { batch } from '@preact/signals-core';
import type { LessonStep } from '../engine/lesson.ts';
import type { Recording } from '../engine/recording.ts';
import { answers, confidentSteps, pickedZnode } from './answers.ts';
import {
  activeBranch,
  askedStep,
  type Branch,
  currentRecording,
  cursor,
  firstEventIndex,
  isUnanswered,
  lastTransition,
  nextQuestionIndex,
  outlineSteps,
  questionID,
  recordings,
  runIndex,
  stepIndex,
} from './cursor.ts';
import { comparing, type PhoneTab, phoneTab } from './panels.ts';
import { type Granularity, granularity, playing } from './settings.ts';
import { isPhone } from './viewport.ts';

/** A jump into a run that is still downloading. Any later move cancels it. */
let pendingJump: (() => void) | undefined;

/** Adds the lesson's next run and completes a jump that was waiting for it. */
export function addRecording(recording: Recording): void {
  recordings.value = [...recordings.value, recording];
  pendingJump?.();
}

/** Moves to trace event i of the current run and closes any question. */
export function goToEvent(i: number): void {
  pendingJump = undefined;
  batch(() => {
    lastTransition.value = undefined;
    questionID.value = undefined;
    pickedZnode.value = '';
    cursor.value = Math.max(
      firstEventIndex.value,
      Math.min(i, (currentRecording.value?.length ?? 1) - 1),
    );
  });
}

/** Moves to a step. Its own unanswered question comes first, unless `show` is 'outcome'. */
export function goToStep(index: number, show: 'question' | 'outcome' = 'question'): void {
  const steps = outlineSteps.value;
  const step = steps[Math.max(0, Math.min(index, steps.length - 1))];
  if (!step) return;
  if (!activeBranch.value && !recordings.value[step.run]) {
    pendingJump = () => goToStep(index, show);
    return;
  }
  batch(() => {
    if (!activeBranch.value) runIndex.value = step.run;
    goToEvent(step.at);
    if (show === 'question' && isUnanswered(step) && step.run === runIndex.value) {
      questionID.value = step.id;
      cursor.value = step.at - 1;
    }
  });
}

/**
 * Shows the outcome of the question on screen. A lesson's question stays unanswered, so that the
 * reader can come back to it; a practice question is asked only once and counts as skipped.
 */
function passQuestion(step: LessonStep): void {
  if (activeBranch.value?.practice) submitAnswer(step.id, '');
  else goToEvent(step.at);
}

export function moveCursor(direction: 1 | -1, unit: Granularity = granularity.value): void {
  withTransition(direction, () => moveBy(direction, unit));
}

/** Runs `move` and records it as one transition to animate. */
function withTransition(direction: 1 | -1, move: () => void): void {
  const [from, recording] = [cursor.value, currentRecording.value];
  batch(() => {
    move();
    const to = cursor.value;
    if (recording && recording === currentRecording.value && (to - from) * direction > 0) {
      lastTransition.value = { recording, from, to, direction };
    }
    if (isPhone()) phoneTab.value = relevantTab();
  });
}

const tabByEventFamily: Record<string, PhoneTab> = {
  req: 'requests',
  resp: 'requests',
  broker: 'brokers',
  config: 'brokers',
  sm: 'states',
};

const tabByFocus: Record<string, PhoneTab> = { requests: 'requests', brokers: 'brokers' };

/** Picks the phone tab for the current event, unless the step focuses on something else. */
function relevantTab(): PhoneTab {
  const event = currentRecording.value?.event(cursor.value);
  const family = event?.kind.split('.')[0] ?? '';
  const eventTab = tabByEventFamily[family] ?? 'znodes';
  const focus = outlineSteps.value[stepIndex.value]?.focus;
  if (!focus?.length || askedStep.value) return askedStep.value ? phoneTab.value : eventTab;
  const focusTabs = focus.map((area) => tabByFocus[area] ?? 'znodes');
  return focusTabs.includes(eventTab) || (eventTab === 'states' && focusTabs.includes('znodes'))
    ? eventTab
    : focusTabs[0]!;
}

function moveBy(direction: 1 | -1, unit: Granularity): void {
  if (direction > 0 && askedStep.value && unit !== 'section') {
    passQuestion(askedStep.value);
    return;
  }
  if (unit === 'event') {
    moveByEvent(direction);
    return;
  }
  const steps = outlineSteps.value;
  const current = stepIndex.value;
  const between =
    !askedStep.value &&
    current >= 0 &&
    (steps[current]!.at !== cursor.value || steps[current]!.run !== runIndex.value);
  if (unit === 'step') {
    if (direction > 0 && current === steps.length - 1) goToEnd();
    else if (direction < 0 && !between && current <= 0) goToStart();
    else if (direction > 0) goToStep(current + 1);
    else goToStep(between ? current : current - 1, 'outcome');
    return;
  }
  const section = steps[current]?.section ?? -1;
  const start = steps.findIndex((step) => step.section === section);
  if (direction > 0) {
    const next = steps.findIndex((step) => step.section > section);
    if (next < 0) goToStep(steps.length - 1, 'outcome');
    else goToStep(next);
  } else if (current > start) {
    goToStep(start);
  } else {
    goToStep(steps.findIndex((step) => step.section === (steps[start - 1]?.section ?? section)));
  }
}

/** Moves by one trace event, continuing into the adjacent run at either end. */
function moveByEvent(direction: 1 | -1): void {
  const length = currentRecording.value?.length ?? 0;
  const question = outlineSteps.value[nextQuestionIndex.value];
  if (direction > 0 && question?.run === runIndex.value && question.at === cursor.value + 1) {
    goToStep(nextQuestionIndex.value);
  } else if (
    direction > 0 &&
    cursor.value === length - 1 &&
    !activeBranch.value &&
    recordings.value[runIndex.value + 1]
  ) {
    batch(() => {
      runIndex.value++;
      goToEvent(firstEventIndex.value);
    });
  } else if (
    direction < 0 &&
    cursor.value <= firstEventIndex.value &&
    !activeBranch.value &&
    runIndex.value > 0
  ) {
    batch(() => {
      runIndex.value--;
      goToEvent(currentRecording.value!.length - 1);
    });
  } else {
    goToEvent(cursor.value + (direction < 0 && askedStep.value ? 0 : direction));
  }
}

export function goToStart(): void {
  batch(() => {
    if (!activeBranch.value) runIndex.value = 0;
    goToEvent(firstEventIndex.value);
  });
}

export function goToEnd(): void {
  const steps = outlineSteps.value;
  if (activeBranch.value === undefined) goToStep(steps.length - 1, 'outcome');
  else goToEvent((currentRecording.value?.length ?? 1) - 1);
}

/** Shows a branch at event `to`, animating from event `from`. */
export function enterBranch(branch: Branch, to: number, from = to): void {
  batch(() => {
    activeBranch.value = branch;
    lastTransition.value =
      from < to ? { recording: branch.recording, from, to, direction: 1 } : undefined;
    playing.value = false;
    questionID.value = undefined;
    cursor.value = Math.min(to, branch.recording.length - 1);
  });
}

export function leaveBranch(): void {
  const branch = activeBranch.value;
  batch(() => {
    activeBranch.value = undefined;
    questionID.value = undefined;
    lastTransition.value = undefined;
    comparing.value = false;
    if (branch) {
      cursor.value = Math.min(
        branch.practice?.returnTo ?? branch.base,
        (currentRecording.value?.length ?? 1) - 1,
      );
    }
  });
}

/** Records an answer and shows the outcome. */
export function submitAnswer(stepID: string, choice: string, confident = false): void {
  const step = askedStep.value;
  withTransition(1, () => {
    if (confident) confidentSteps.value = [...confidentSteps.value, stepID];
    answers.value = { ...answers.value, [stepID]: choice };
    if (step) goToEvent(outlineSteps.value.find((other) => other.id === step.id)?.at ?? step.at);
  });
}
