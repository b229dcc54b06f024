// Entry point of the sandbox, where readers run their own commands against a simulated cluster.

import { effect } from '@preact/signals-core';
import { engineReady, startPage, startWorkers } from '../app/start.ts';
import {
  actionQueryIsSlow,
  currentEntry,
  trackAvailableActions,
} from '../features/sandbox/history.ts';
import { inspecting, sandboxLayout } from '../features/sandbox/layout.ts';
import { openSandboxLink, shareSandbox } from '../features/sandbox/share.ts';
import { handleSandboxShortcut } from '../features/sandbox/shortcuts.ts';
import { setShareHandler } from '../features/share/action.ts';
import { showError } from '../state/notice.ts';
import { comparing } from '../state/panels.ts';
import { selectedPath } from '../state/selection.ts';
import { playing } from '../state/settings.ts';
import { initAnimations } from '../views/animation/player.ts';

import '../features/sandbox/index.css';

async function main(): Promise<void> {
  await startPage(sandboxLayout, handleSandboxShortcut);
  setShareHandler(() => {
    if (currentEntry.value) void shareSandbox(currentEntry.value);
  });
  initAnimations();
  effect(() => {
    if (selectedPath.value) inspecting.value = true;
  });
  trackAvailableActions(() => !comparing.value && !(playing.value && actionQueryIsSlow));
  startWorkers();
  await engineReady();
  await openSandboxLink(location.hash);
}

main().catch(showError);
