// Keeps the narration and the diagram in view together where the screen is too small for both.

import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import { isStacked } from '../../state/viewport.ts';
import { afterRender } from '../../ui/template.ts';
import { diagram } from './layout.ts';

/** The parts of a diagram that a step is about, most important first. */
const keyParts = [
  '.time-slider',
  '.inside-card',
  '.inside-part',
  '.is-subject',
  '.cluster-buttons',
  '.cluster-message',
  '.cluster-flow-entry',
  '.cluster-panel',
  '.cluster-producer',
  '.is-changed',
];

/** The sizes of a presenter's text, as shares of the largest. */
const textScales = [1, 0.95, 0.9, 0.85, 0.8, 0.76, 0.72, 0.68];

/** The room around what is brought into view. */
const margin = 8;

/** A view that is shorter than this, in pixels, needs the height of a pinned sentence for the diagram. */
const minHeightForSentence = 300;

/** A reader who has scrolled no more than this many pixels past a diagram's end is still looking at it. */
const maxOvershoot = 48;

/**
 * Returns the bottom edge of what must be in view: the chain of causes that is being replayed, or else
 * the worst problem, a slider's result, the first sentence or the title. The title goes without the sentence on
 * a short screen, or if it fits in the `room` below the whole diagram.
 */
function openingBottom(narration: HTMLElement, room: number, isShort: boolean): number {
  const step = narration.querySelector('.log-outcome') ?? narration;
  const card =
    step.querySelector('.problem-card:has([aria-current])') ?? step.querySelector('.problem-card');
  const shown = card ?? step.querySelector('.slider-result, .slider-readout h2');
  if (shown) return shown.getBoundingClientRect().bottom;
  const range = document.createRange();
  range.selectNodeContents(step.querySelector('#headline')!);
  const titleBottom = range.getBoundingClientRect().bottom;
  if (isShort || titleBottom - narration.getBoundingClientRect().top <= room) return titleBottom;
  const block = step.querySelector('.step-text :is(p, li)');
  const texts = block && document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  while (texts?.nextNode()) {
    const text = texts.currentNode as Text;
    const end = text.data.search(/[.?!](\s|$)|[。？！]/);
    range.setEnd(text, end < 0 ? text.length : end + 1);
    if (end >= 0) break;
  }
  return range.getBoundingClientRect().bottom;
}

/**
 * Makes the narration stick out over a tall diagram by its title and first sentence. Returns the
 * height that this takes from the bottom of the screen.
 */
function pinOpening(narration: HTMLElement): number {
  const { top, height } = narration.getBoundingClientRect();
  const pinned = document.querySelector<HTMLElement>('.narration-pinned')?.offsetHeight ?? 0;
  const view = narration.closest('.player')!;
  const room = view.clientHeight - diagram.element.offsetHeight - pinned - margin;
  const isShort = view.clientHeight < minHeightForSentence;
  const opening = Math.ceil(openingBottom(narration, room, isShort) - top) + margin + pinned;
  narration.style.setProperty('--overhang', `${Math.min(0, opening - height)}px`);
  diagram.element.style.setProperty('--opening', `${opening}px`);
  return opening;
}

/** Scrolls as many of the diagram's key parts as possible into the top `height` pixels of `view`. */
function scrollToKeyParts(view: HTMLElement, height: number): void {
  view.scrollTop = 0;
  const origin = view.getBoundingClientRect().top;
  if (diagram.element.getBoundingClientRect().bottom - origin <= height) return;
  // A replayed cause has no subjects. It is about what it changed.
  const parts = player.recalled.value ? ['.is-changed', ...keyParts] : keyParts;
  const boxes = diagram.measureStill(() =>
    parts
      .flatMap((selector) => [...diagram.element.querySelectorAll(selector)])
      .map((part) => part.getBoundingClientRect()),
  );
  let [top, bottom] = [Infinity, -Infinity];
  for (const box of boxes) {
    const [newTop, newBottom] = [Math.min(top, box.top), Math.max(bottom, box.bottom)];
    if (newBottom - newTop <= height) [top, bottom] = [newTop, newBottom];
  }
  view.scrollTop = Math.min(bottom + margin - height, top) - origin;
}

/** While a cause is replayed, its chain scrolls in a few lines, to leave room for the diagram. */
function centerCurrentCause(narration: HTMLElement): void {
  const cause = narration.querySelector<HTMLElement>('.cause[aria-current]');
  const list = cause?.closest('.causes');
  if (cause && list)
    list.scrollTop = cause.offsetTop - (list.clientHeight - cause.offsetHeight) / 2;
}

/** An audience cannot scroll, so a long text gets smaller type. */
function shrinkToFit(narration: HTMLElement): void {
  for (const scale of textScales) {
    narration.style.setProperty('--text-scale', String(scale));
    if (narration.scrollHeight <= narration.clientHeight) return;
  }
}

/** The height of the picture when the page was scrolled to the current step's key parts, if it has been. */
let scrolledAt: number | undefined;
/** The height that the pinned opening leaves for the diagram. */
let diagramRoom = Infinity;

/** Pins the step's opening, and scrolls to the key parts if the step or the diagram's height is new. */
export function fit(): void {
  const headline = document.getElementById('headline');
  const narration = headline?.closest<HTMLElement>('.narration-content');
  // A log keeps its own place, but its outcome is pinned like a step.
  if (!narration || (player.beats && !narration.querySelector('.log-outcome'))) return;
  if (!isStacked()) {
    if (presenterMode.value) shrinkToFit(narration);
    return;
  }
  if (narration.querySelector('.lesson-summary')) return;
  if (scrolledAt === undefined) centerCurrentCause(narration);
  const view = narration.closest<HTMLElement>('.player')!;
  const opening = pinOpening(narration);
  diagramRoom = view.clientHeight - opening;
  const height = diagram.element.offsetHeight;
  const isNew = height !== scrolledAt;
  scrolledAt = height;
  // A running clock must not take the scrolling away from the reader.
  if (!isNew || !height || (player.beats && !player.recalled.value)) return;
  scrollToKeyParts(view, diagramRoom);
}

/** Brings the diagram back into view, for a reader who has scrolled on and then changes or replays it. */
export function returnToDiagram(): void {
  requestAnimationFrame(() => {
    scrolledAt = undefined;
    fit();
  });
}

/** Returns to the diagram, unless a tall one fills the view. The reader has then chosen which part to watch. */
export function uncoverDiagram(): void {
  const { height, bottom } = diagram.element.getBoundingClientRect();
  const shown = bottom - document.querySelector('.player')!.getBoundingClientRect().top;
  if (height <= diagramRoom || shown < diagramRoom - maxOvershoot) returnToDiagram();
}

export function keepStepsInView(): void {
  player.onReplay = () => {
    // Only prepared steps have a scrubber. In a simulation, the reader stays at its controls.
    if (document.querySelector('.scrubber')) uncoverDiagram();
  };
  let shown: unknown;
  afterRender.push(() => {
    const current = player.recalled.value ?? player.step.value;
    if (shown !== current) scrolledAt = undefined;
    shown = current;
    fit();
  });
  // These change the layout without a render.
  new ResizeObserver(fit).observe(diagram.element);
  document.addEventListener('toggle', fit, true);
  document.fonts.addEventListener('loadingdone', fit);
}
