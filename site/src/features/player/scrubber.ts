// The bar that drags through the current step. It follows the diagram's clock by itself, because
// rendering the whole page for every frame would be too slow.

import { computed, effect } from '@preact/signals-core';
import { html, nothing, render, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { dragListener } from '../../ui/drag.ts';
import { prefersReducedMotion } from '../../ui/reduced-motion.ts';
import { afterRender, classNames, cssVars, inputValue } from '../../ui/template.ts';
import type { Diagram } from '../../views/cluster/diagram.ts';
import { uncoverDiagram } from './fit.ts';
import { positionAt, type Stop, stopsOf, timeAt } from './stops.ts';

/** The share of the way between two stops that an arrow key covers. */
const keyStep = 0.25;
/** A pointer this close to a stop, in pixels, lands on it. */
const snapDistance = 5;

function bar(stops: Stop[], position: number): TemplateResult {
  const seek = (to: number): void => {
    void player.seek(timeAt(stops, prefersReducedMotion() ? Math.round(to) : to));
    uncoverDiagram();
  };
  const drag = dragListener((e) => {
    const { left, width } = (e.currentTarget as Element).getBoundingClientRect();
    const to = ((e.clientX - left) / width) * stops.length;
    const isNearStop = (Math.abs(to - Math.round(to)) * width) / stops.length < snapDistance;
    seek(isNearStop ? Math.round(to) : to);
  });
  const current = Math.max(0, Math.ceil(position) - 1);
  const stop = ({ label }: Stop, i: number): TemplateResult =>
    html`<li
      class=${classNames({ reached: i + 1 <= position, current: i === current })}
      title=${label}
      ${cssVars({ '--index': i })}
    >
      <span>${label}</span>
    </li>`;
  // A hidden native slider serves the keyboard.
  return html`<div
    class="scrubber-track"
    ${cssVars({ '--position': position / stops.length, '--stops': stops.length })}
    @pointerdown=${drag}
    @pointermove=${drag}
    @click=${drag}
    @mousedown=${(e: Event) => e.preventDefault()}
  >
    <ol aria-hidden="true">
      ${stops.map(stop)}
    </ol>
    <input
      type="range"
      max=${stops.length}
      step=${prefersReducedMotion() ? 1 : keyStep}
      .value=${live(String(position))}
      aria-label=${t('player.scrubber')}
      aria-valuetext=${position === 0 ? t('player.scrubber.start') : stops[current]!.label || nothing}
      @input=${(e: Event) => seek(Number(inputValue(e)))}
    />
  </div>`;
}

/** Returns an element that keeps up with a diagram. It is empty while that has nothing to scrub. */
export function newScrubber(diagram: Diagram): HTMLElement {
  const element = document.createElement('div');
  element.className = 'scrubber';
  const stops = computed(() => {
    const scene = diagram.shownScene.value;
    return scene ? stopsOf(scene, diagram.skipped.value?.toMs) : [];
  });
  const fitLabels = (): void => {
    element.classList.remove('is-crowded');
    const labels = [...element.querySelectorAll('span')];
    const isCrowded = labels.some((label) => label.scrollWidth > label.clientWidth);
    element.classList.toggle('is-crowded', isCrowded);
  };
  let drawn: Stop[] | undefined;
  effect(() => {
    const shown =
      stops.value.length > 0 && player.view.value === 'cluster' ? stops.value : undefined;
    render(shown ? bar(shown, positionAt(shown, diagram.timeMs.value)) : nothing, element);
    if (shown !== drawn) fitLabels();
    drawn = shown;
  });
  afterRender.push(fitLabels); // because the buttons beside it change their labels
  new ResizeObserver(fitLabels).observe(element);
  return element;
}
