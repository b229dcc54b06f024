// Entry point of the lesson index: shows, exports and imports the reader's progress.

import { effect } from '@preact/signals-core';
import { initStaticPage } from '../app/static-page.ts';
import { initProgressFileButtons } from '../features/progress-file/buttons.ts';
import { mainPaths, showProgress } from '../features/route/resume.ts';
import { isAvailable } from '../lib/storage.ts';
import { migrateFurthestSteps, savedPath } from '../state/progress.ts';

initStaticPage();

if (isAvailable()) {
  migrateFurthestSteps(mainPaths); // This page knows every lesson's steps, and exports what is stored.
  effect(() => showProgress(savedPath() ?? 'full'));
  initProgressFileButtons(mainPaths);
}
