// Entry point of the page that shows a running cluster, which `controllerscope cluster --ui` serves.

import { effect } from '@preact/signals-core';
import { showStartupError, startPage } from '../app/start.ts';
import { addShortcuts } from '../features/keyboard/shortcuts.ts';
import { checkToken, inControl, takeToken } from '../features/live/api.ts';
import { showCommandLine } from '../features/live/commands.ts';
import { liveLayout } from '../features/live/layout.ts';
import { timeline, watchCluster } from '../features/live/stream.ts';
import { diagram } from '../features/player/layout.ts';

import '../features/live/layout.css';

async function main(): Promise<void> {
  takeToken();
  addEventListener('hashchange', () => {
    takeToken();
    void checkToken();
  });
  await startPage(liveLayout);
  addShortcuts(
    { keys: ['l'], description: 'live.return', run: () => timeline.returnToLive() },
    {
      keys: ['/'],
      description: 'sandbox.menu.commandLine',
      run: showCommandLine,
      when: () => inControl.value,
    },
  );
  effect(() => {
    diagram.ageSeconds = Math.floor(timeline.ageMs.value / 1000);
  });
  watchCluster();
}

main().catch(showStartupError);
