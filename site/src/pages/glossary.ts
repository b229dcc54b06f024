// Entry point of the glossary: plays each figure's frames in sequence.

import { initStaticPage } from '../ui/static-page.ts';

const frameMs = 1600;

function initFigure(root: HTMLElement): void {
  const panels = [...root.querySelectorAll<HTMLElement>('li')];
  const button = root.querySelector<HTMLButtonElement>('[data-action="play"]')!;
  const name = button.getAttribute('aria-label')!.slice(root.dataset.play!.length);
  let timer = 0;
  let current = -1;
  const show = (i: number): void => {
    current = i;
    for (const [k, panel] of panels.entries()) {
      panel.classList.toggle('ahead', current >= 0 && k > current);
    }
    for (const [k, panel] of panels.entries()) panel.classList.toggle('current', k === current);
  };
  const pause = (): void => {
    clearInterval(timer);
    timer = 0;
    button.classList.remove('playing');
    button.setAttribute('aria-label', root.dataset.play + name);
  };
  const next = (): void => {
    if (current + 1 < panels.length) {
      show(current + 1);
      return;
    }
    pause();
    show(-1);
  };
  button.hidden = false;
  button.addEventListener('click', () => {
    if (timer) {
      pause();
      return;
    }
    button.classList.add('playing');
    button.setAttribute('aria-label', root.dataset.pause + name);
    timer = window.setInterval(next, frameMs);
    next();
  });
}

initStaticPage();
for (const f of document.querySelectorAll<HTMLElement>('figure')) initFigure(f);
