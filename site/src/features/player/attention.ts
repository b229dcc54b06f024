// Directs the reader to each new step: scrolls to its start, keeps the keyboard focus on the page
// and announces it to screen readers.

import { effect, type ReadonlySignal, untracked } from '@preact/signals-core';
import { isPassing } from '../../engine/pace.ts';
import { player } from '../../state/player.ts';
import { narrationHidden } from '../../state/presenter.ts';
import { isStacked } from '../../state/viewport.ts';
import { afterRender } from '../../ui/template.ts';
import { positionLabel } from './controls.ts';

/** Steps that the reader passes more quickly than this are not announced. */
const announceDelayMs = 400;

let announcement: ReturnType<typeof setTimeout> | undefined;

/** Has screen readers read a text, unless another follows at once. */
export function announce(text: string): void {
  clearTimeout(announcement);
  announcement = setTimeout(() => {
    document.getElementById('live')!.textContent = text;
  }, announceDelayMs);
}

function announceStep(): void {
  const step = player.step.value;
  clearTimeout(announcement);
  if (!step) return;
  // Answering a question changes this text, but must not repeat the step.
  const text = untracked(() => step.spokenText?.() ?? step.text);
  const narration = narrationHidden.value ? [] : [step.title, text];
  const inPassing =
    player.beats && player.playing.peek() && isPassing(player.steps.peek(), player.index.peek());
  // Only a new step is announced, and not a change in the number of steps.
  const position = untracked(() => positionLabel(player));
  announce(inPassing ? step.title : [position, ...narration].filter(Boolean).join('. '));
}

/** On a narrow screen, the stage scrolls with the text, so what replaces its content may be out of view. */
export function revealStageAfterChangeOf(subject: ReadonlySignal<unknown>): void {
  let shown = subject.peek();
  afterRender.push(() => {
    if (shown === subject.peek()) return;
    shown = subject.peek();
    if (isStacked()) document.getElementById('stage')?.scrollIntoView({ block: 'start' });
  });
}

export function followSteps(): void {
  revealStageAfterChangeOf(player.view);
  effect(announceStep);
  let shown = player.step.value;
  let lastFocused: Element | undefined;
  document.addEventListener('focusin', (e) => {
    lastFocused = e.target as Element;
  });
  afterRender.push(() => {
    if (shown === player.step.value) return;
    shown = player.step.value;
    // A log keeps its own place, and so does a reader who is giving commands.
    const areas = player.beats
      ? []
      : document.querySelectorAll('.player:not(:has([data-keeps-scroll])), .narration-content');
    for (const area of areas) area.scrollTop = 0;
    if (lastFocused && !lastFocused.isConnected) {
      document.getElementById('headline')?.focus({ preventScroll: true });
    }
  });
}
