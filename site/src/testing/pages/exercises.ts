// The exercises page with hooks for browser tests.

import { commandRunning, currentEntry } from '../../features/sandbox/history.ts';
import { installHooks, isEngineIdle } from '../hooks.ts';

import '../../pages/exercises.ts';

installHooks({
  ready: () => isEngineIdle() && !commandRunning.value,
  inputs: () => JSON.stringify(currentEntry.value?.inputs ?? null),
});
