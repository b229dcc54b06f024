// The lesson page with hooks for browser tests.

import * as engine from '../../engine/client.ts';
import { inputsFor } from '../../features/branch/branch.ts';
import { glossarySettled } from '../../features/glossary/annotations.ts';
import { answers } from '../../state/answers.ts';
import { currentLesson, currentRecording, recordings, runIndex } from '../../state/cursor.ts';
import { supplementLoading } from '../../state/supplement.ts';
import { installHooks } from '../hooks.ts';

import '../../pages/lesson.ts';

installHooks({
  run: () => runIndex.value,
  runs: () => recordings.value.length,
  from: (run: number) => currentLesson.value?.runs[run]?.from ?? 0,
  pendingLoads: () =>
    [supplementLoading, !glossarySettled, engine.status.value.phase === 'loading'].filter(Boolean)
      .length,
  answer: (given: Record<string, string>) => {
    answers.value = given;
  },
  inputs: () => (currentRecording.value ? JSON.stringify(inputsFor(currentRecording.value)) : ''),
});
