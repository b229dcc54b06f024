// Entry point of the home page: the animation of a broker restart and the link that resumes the
// last lesson.

import { interpolate } from '../lib/i18n.ts';
import { savedPositions } from '../state/progress.ts';
import { prefersReducedMotion } from '../ui/reduced-motion.ts';
import { initStaticPage, slot } from '../ui/static-page.ts';

const maxTickMs = 100;

interface LeaderState {
  zk: string;
  ctl: string;
  broker: string;
  role: string;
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
  slot(root, 'role').textContent = labels[state.role] ?? state.role;
  slot(root, 'box').className = `figure-box role ${state.role}`;
  slot(root, 'cache-match').className = state.zk === state.ctl ? 'equal' : 'not-equal';
  slot(root, 'role-match').className = state.role === 'leader' ? 'equal good' : 'not-equal';
}

/** Loops the comparison while it is playing. The static HTML shows the last frame. */
function initFigure(root: HTMLElement): void {
  const frames = JSON.parse(root.dataset.frames!) as Frame[];
  const labels = Object.fromEntries(
    root.dataset.strings!.split('|').map((pair) => pair.split('=') as [string, string]),
  );
  const button = root.querySelector<HTMLButtonElement>('[data-action="play"]')!;
  const bar = root.querySelector<HTMLElement>('.figure-progress span')!;
  const sides = {
    with: root.querySelector<HTMLElement>('[data-side="with"]')!,
    without: root.querySelector<HTMLElement>('[data-side="without"]')!,
  };
  let elapsedSeconds = loopSeconds;
  let shownFrame = -1;
  let lastTickMs = 0;
  let playing = false;
  const draw = (): void => {
    const i = Math.min(
      frames.length - 1,
      Math.floor((elapsedSeconds / loopSeconds) * frames.length),
    );
    const displayedSeconds = prefersReducedMotion()
      ? ((i + 1) / frames.length) * loopSeconds
      : elapsedSeconds;
    slot(root, 'elapsed').textContent = displayedSeconds.toFixed(1);
    bar.style.setProperty('--at', String(displayedSeconds / loopSeconds));
    if (i === shownFrame) return;
    shownFrame = i;
    showLeaderState(sides.with, frames[i]!.with, labels);
    showLeaderState(sides.without, frames[i]!.without, labels);
  };
  const tick = (now: number): void => {
    if (!playing) return;
    elapsedSeconds = (elapsedSeconds + Math.min(maxTickMs, now - lastTickMs) / 1000) % loopSeconds;
    lastTickMs = now;
    draw();
    requestAnimationFrame(tick);
  };
  button.hidden = false;
  button.addEventListener('click', () => {
    playing = !playing;
    button.classList.toggle('playing', playing);
    button.setAttribute('aria-label', (playing ? button.dataset.pause : button.dataset.play)!);
    if (!playing) return;
    if (elapsedSeconds >= loopSeconds) elapsedSeconds = 0;
    lastTickMs = performance.now();
    requestAnimationFrame(tick);
  });
}

function initContinueLink(card: HTMLAnchorElement): void {
  const titles = JSON.parse(card.dataset.titles!) as Record<
    string,
    { title: string; steps: number }
  >;
  const { last, at } = savedPositions();
  const lesson = titles[last];
  const position = at[last];
  if (!lesson || !position) return;
  card.hidden = false;
  card.href = `lessons/${last}/#s=${Math.max(1, Math.min(position.n, lesson.steps))}`;
  slot(card, 'title').textContent = lesson.title;
  slot(card, 'text').textContent = interpolate(card.dataset.text!, {
    n: position.n,
    of: lesson.steps,
    right: position.right,
    wrong: position.wrong,
  });
  card
    .querySelector<SVGElement>('.done')!
    .style.setProperty('--at', String(position.n / lesson.steps));
}

initStaticPage();
initFigure(document.querySelector('.figure')!);
initContinueLink(document.querySelector('.continue')!);
