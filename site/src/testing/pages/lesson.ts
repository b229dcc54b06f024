// The lesson page with hooks for browser tests.

import { batch } from '@preact/signals-core';
import { buildEntries } from '../../features/lesson/entries.ts';
import type { Lesson } from '../../gen/lesson.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { currentLesson, goToEntry, openLesson } from '../../state/lesson.ts';
import { currentRecording } from '../../state/player.ts';
import { installHooks, isEngineIdle } from '../hooks.ts';

import '../../pages/lesson.ts';

installHooks({
  lesson: () => currentLesson.value,
  /** Puts another lesson in this page, which is much quicker than loading its own. */
  swapLesson: async (url: string) => {
    const lesson = await fetchJSON<Lesson>(url);
    batch(() => {
      openLesson(lesson, buildEntries(lesson));
      goToEntry(0);
    });
  },
  ready: isEngineIdle,
  inputs: () => {
    const { setup, seed, script } = currentRecording.value?.trace ?? {};
    return JSON.stringify({ setup, seed, script });
  },
});
