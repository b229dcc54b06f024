// Entry point of the home page: the animation of a broker restart and the link that resumes the
// last lesson.

import { interpolate } from '../lib/i18n.ts';
import { savedPositions } from '../state/progress.ts';
import { prefersReducedMotion } from '../ui/reduced-motion.ts';
import { initStaticPage, slot } from '../ui/static-page.ts';

interface LeaderState {
  zk: string;
  ctl: string;
  broker: string;
  does: string;
}

interface Frame {
  ms: number;
  with: LeaderState;
  without: LeaderState;
}

const loopSeconds = 12;

function showLeaderState(
  root: HTMLElement,
  state: LeaderState,
  labels: Record<string, string>,
): void {
  slot(root, 'zk').textContent = state.zk;
  slot(root, 'ctl').textContent = state.ctl;
  slot(root, 'broker').textContent = state.broker;
  slot(root, 'does').textContent = labels[state.does] ?? state.does;
  slot(root, 'box').className = `figure-box does ${state.does}`;
  slot(root, 'same').className = state.zk === state.ctl ? 'equal' : 'not-equal';
  slot(root, 'true').className = state.does === 'leader' ? 'equal good' : 'not-equal';
}

/** Loops the comparison while it is playing. The static HTML shows the last frame. */
function initFigure(root: HTMLElement): void {
  const frames = JSON.parse(root.dataset.frames!) as Frame[];
  const labels = Object.fromEntries(
    root.dataset.words!.split('|').map((pair) => pair.split('=') as [string, string]),
  );
  const button = root.querySelector<HTMLButtonElement>('[data-do="play"]')!;
  const bar = root.querySelector<HTMLElement>('.figure-progress span')!;
  const sides = {
    with: root.querySelector<HTMLElement>('[data-side="with"]')!,
    without: root.querySelector<HTMLElement>('[data-side="without"]')!,
  };
  let at = loopSeconds;
  let shown = -1;
  let last = 0;
  let playing = false;
  const draw = (): void => {
    const i = Math.min(frames.length - 1, Math.floor((at / loopSeconds) * frames.length));
    const to = prefersReducedMotion() ? ((i + 1) / frames.length) * loopSeconds : at;
    slot(root, 'at').textContent = to.toFixed(1);
    bar.style.setProperty('--at', String(to / loopSeconds));
    if (i === shown) return;
    shown = i;
    showLeaderState(sides.with, frames[i]!.with, labels);
    showLeaderState(sides.without, frames[i]!.without, labels);
  };
  const tick = (now: number): void => {
    if (!playing) return;
    at = (at + Math.min(100, now - last) / 1000) % loopSeconds;
    last = now;
    draw();
    requestAnimationFrame(tick);
  };
  button.hidden = false;
  button.addEventListener('click', () => {
    playing = !playing;
    button.classList.toggle('playing', playing);
    button.setAttribute('aria-label', (playing ? button.dataset.pause : button.dataset.play)!);
    if (!playing) return;
    if (at >= loopSeconds) at = 0;
    last = performance.now();
    requestAnimationFrame(tick);
  });
}

function initContinueLink(card: HTMLAnchorElement): void {
  const titles = JSON.parse(card.dataset.titles!) as Record<
    string,
    { title: string; stops: number }
  >;
  const { last, at } = savedPositions();
  const lesson = titles[last];
  const position = at[last];
  if (!lesson || !position) return;
  card.hidden = false;
  card.href = `lessons/${last}/#s=${Math.max(1, Math.min(position.n, lesson.stops))}`;
  slot(card, 'title').textContent = lesson.title;
  slot(card, 'text').textContent = interpolate(card.dataset.text!, {
    n: position.n,
    of: lesson.stops,
    right: position.right,
    wrong: position.wrong,
  });
  card
    .querySelector<SVGElement>('.done')!
    .style.setProperty('--at', String(position.n / lesson.stops));
}

initStaticPage();
initFigure(document.querySelector('.figure')!);
initContinueLink(document.querySelector('.continue')!);
