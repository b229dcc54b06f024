// Entry point of a bug's page: shows its picture, or in its place a run with or without the fix.

import { drawBugPictures } from '../features/bugs/pictures.ts';
import { embedPlayer } from '../features/player/embedded.ts';
import { initStaticPage, slot } from '../ui/static-page.ts';

const views = document.querySelector<HTMLElement>('.bug-views')!;
const buttons = [...views.querySelectorAll('button')];
const picture = document.querySelector('figure')!;
const player = slot(document, 'player');

function choose(chosen: HTMLButtonElement): void {
  for (const button of buttons) button.setAttribute('aria-pressed', String(button === chosen));
  const { steps } = chosen.dataset;
  picture.hidden = steps !== undefined;
  player.hidden = steps === undefined;
  if (steps) void embedPlayer(player, steps);
}

initStaticPage();
drawBugPictures();
views.hidden = false;
for (const button of buttons) button.addEventListener('click', () => choose(button));
