// The home page's choice between the short path and the full course.

import { effect } from '@preact/signals-core';
import { type Path, savedPath, savedProgress, savePath } from '../../state/progress.ts';
import { mainPaths, showProgress } from './resume.ts';

const options = [...document.querySelectorAll<HTMLInputElement>('.path-choice input')];

/** Newcomers are offered the short path. A reader who began without choosing is on the full course. */
function showChoice(): void {
  const path = savedPath() ?? (savedProgress(mainPaths).last ? 'full' : 'short');
  for (const option of options) option.checked = option.value === path;
  showProgress(path);
}

export function initPathChoice(): void {
  for (const option of options) {
    option.addEventListener('change', () => savePath(option.value as Path));
  }
  effect(showChoice);
}
