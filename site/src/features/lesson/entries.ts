// Arranges a lesson for the player: the main path, the summary, the optional steps, and then the
// alternatives that its actions offer.

import { parseRecording } from '../../engine/recording.ts';
import type { Lesson, Run, Slider, Step } from '../../gen/lesson.ts';
import { fetchText } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded, lessonAssetURL } from '../../lib/page-config.ts';
import { lazy } from '../../state/lazy.ts';
import { type LessonEntry, mainPathLength } from '../../state/lesson.ts';
import { presenterMode } from '../../state/presenter.ts';
import { summaryScene } from '../../views/cluster/still.ts';
import { plainText } from '../player/authored.ts';
import { showSecondSlide } from '../presenter/mode.ts';
import { advancePoll, isPending } from '../presenter/poll.ts';
import { offersAction, rejoinText, skipToAction } from './action.ts';
import { spokenQuestion } from './question.ts';
import { revealResults, stateOf } from './slider.ts';
import { stepBody } from './step.ts';
import { answers, isRead } from './storage.ts';
import { goOnward, summaryBody } from './summary.ts';

function lazyRecording(run: Run): LessonEntry['recording'] {
  return lazy(async () => parseRecording(await fetchText(lessonAssetURL(run.trace))));
}

function spokenTurn(instruction: string): string {
  return t('lesson.spokenTurn', { instruction: plainText(instruction) });
}

/** Says what is left for the reader to do in a step, if anything. */
function spokenTask(step: Step): string {
  const { id, question, action, slider } = step;
  if (slider) return stateOf(slider).isRevealed.value ? '' : spokenTurn(slider.html);
  if (action && offersAction(step)) return spokenTurn(action.html);
  return question && !answers.value[id] ? spokenQuestion(question) : '';
}

function stepEntry(step: Step, lesson: Lesson): LessonEntry {
  const { title, scene, run, from, to, question, action, slider } = step;
  const textWith = (task: string): string =>
    [step.newRun, plainText(step.html), task, rejoinText(step, lesson.steps)]
      .filter(Boolean)
      .join(' ');
  const prompt = plainText((question ?? action ?? slider)?.html ?? '');
  return {
    step,
    question,
    isHeld: step.held,
    anchor: step.id,
    title,
    text: textWith(prompt),
    spokenText: () => textWith(spokenTask(step) || prompt),
    body: () => stepBody(step),
    nextLabel: () => {
      if (isPending(question)) return t('presenter.ask');
      return offersAction(step) ? t('lesson.doItForMe') : undefined;
    },
    reveal: () => (presenterMode.value ? advancePoll() : skipToAction(step)),
    scene,
    run,
    from,
    to,
    kafkaMethod: step.source?.method,
    waitsForReader: () => Boolean(question) && !answers.value[step.id],
  };
}

/** A slider has runs of its own, so the lesson's trace does not apply to it. */
function sliderEntry(entry: LessonEntry, slider: Slider, index: number): LessonEntry {
  return {
    ...entry,
    slider,
    nextLabel: () => (stateOf(slider).isRevealed.value ? undefined : t('slider.skip')),
    // A reader who has moved the slider has made a guess. A presenter's remote cannot drag it.
    reveal: () => {
      const state = stateOf(slider);
      return revealResults(state, state.isMoved) || (presenterMode.value && state.crossThreshold());
    },
    run: -1 - index,
    waitsForReader: () => true,
  };
}

/** The summary shows the still frame of the `pictured` step. */
function summaryEntry(lesson: Lesson, previous: LessonEntry, pictured = previous): LessonEntry {
  return {
    ...pictured,
    step: previous.step,
    anchor: 'summary',
    nextLabel: undefined,
    reveal: lesson.summary.notes && showSecondSlide,
    marker: undefined,
    isRead: undefined,
    question: undefined,
    slider: undefined,
    label: t('lesson.complete'),
    title: t(lesson.summary.html ? 'lesson.summary' : 'lesson.end'),
    text: plainText(lesson.summary.html),
    spokenText: undefined,
    body: () => summaryBody(lesson),
    scene: summaryScene(pictured.step.scene),
    waitsForReader: () => true,
  };
}

export function buildEntries(lesson: Lesson): LessonEntry[] {
  const recordings = lesson.runs.map(lazyRecording);
  const entries: LessonEntry[] = lesson.steps.map((step, i) =>
    step.slider
      ? sliderEntry(stepEntry(step, lesson), step.slider, i)
      : { ...stepEntry(step, lesson), recording: recordings[step.run] },
  );
  const main = entries.filter(({ step }) => !step.origin);
  const alternatives = entries.filter(({ step }) => step.origin);
  const optional = main.splice(mainPathLength(lesson));
  for (const [i, entry] of main.entries()) {
    entry.label = t('player.position', { n: i + 1, total: main.length });
    entry.isRead = () => isRead(entry.step);
  }
  for (const [i, entry] of optional.entries()) {
    entry.label = t('lesson.optionalPosition', { n: i + 1, total: optional.length });
    entry.marker = 'optional';
  }
  for (const entry of alternatives) {
    const run = alternatives.filter(({ step }) => step.run === entry.run);
    entry.label = t('lesson.alternativePosition', { n: run.indexOf(entry) + 1, total: run.length });
    entry.marker = 'optional';
  }
  const pictured =
    entries.find(({ step }) => step.id === lesson.summary.step) ??
    main.findLast(({ slider }) => !slider);
  const summary = summaryEntry(lesson, main.at(-1)!, pictured);
  // A frame in another site has room for one lesson only.
  if (!isEmbedded) summary.leave = (optional.at(-1) ?? summary).leave = () => goOnward(lesson);
  return [...main, summary, ...optional, ...alternatives];
}
