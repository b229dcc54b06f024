// The exercises page with hooks for browser tests.

import { currentEntry, working } from '../../session/session.ts';
import { installHooks, isEngineIdle } from '../hooks.ts';

import '../../pages/exercises.ts';

installHooks({
  ready: () => isEngineIdle() && !working.value,
  inputs: () => JSON.stringify(currentEntry.value?.inputs ?? null),
});
