// The sandbox page with hooks for browser tests.

import { currentEntry, historyEntries } from '../../features/sandbox/history.ts';
import { sandboxFragment } from '../../features/sandbox/share.ts';
import { installHooks, isEngineIdle } from '../hooks.ts';

import '../../pages/sandbox.ts';

installHooks({
  ready: isEngineIdle,
  hash: () => currentEntry.value?.recording.trace.hash ?? '',
  inputs: () => JSON.stringify(currentEntry.value?.inputs ?? null),
  ops: () => historyEntries.value.length,
  link: async () => (currentEntry.value ? sandboxFragment(currentEntry.value) : ''),
});
