// A slider step: the learner guesses where the behavior changes, and then drags through the runs.
// The site's build has run and drawn them all, so nothing here needs the simulator.

import { effect, untracked } from '@preact/signals-core';
import type { Slider } from '../../gen/lesson.ts';
import { lazy } from '../../state/lazy.ts';
import { lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { announce } from '../player/attention.ts';
import { returnToDiagram } from '../player/fit.ts';
import { fetchRuns, SliderState } from './slider-state.ts';

const states = new WeakMap<Slider, SliderState>();

export function stateOf(slider: Slider): SliderState {
  if (!states.has(slider)) {
    const runs = lazy(() => fetchRuns(slider));
    states.set(slider, new SliderState(slider, runs));
  }
  return states.get(slider)!;
}

/** Returns the state of the slider on screen, if there is one. */
export function currentSlider(): SliderState | undefined {
  const slider = lessonEntry.value?.slider;
  return slider && stateOf(slider);
}

/** Brings a slider's results into view, and announces the verdict and the answer. Reports whether they were hidden. */
export function revealResults(state: SliderState, isGuess: boolean): boolean {
  if (state.isRevealed.value) return false;
  returnToDiagram();
  state.reveal(isGuess);
  requestAnimationFrame(() => {
    const result = document.querySelector('.slider-result');
    if (result) announce(result.textContent);
  });
  return true;
}

/** Makes the diagram follow the slider. */
export function initSliders(): void {
  effect(() => {
    const [entry, state] = [lessonEntry.value, currentSlider()];
    const scene = state?.isRevealed.value ? state.run?.scene : state?.run?.before;
    if (!entry || !scene || entry.scene === scene) return;
    entry.scene = scene;
    untracked(() => player.goTo(player.index.value));
  });
}
