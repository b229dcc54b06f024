// The chart below a slider step's diagram, with the slider as its horizontal axis.

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { SliderVariant } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { type Content, classNames, cssVars, inputValue } from '../../ui/template.ts';
import { currentSlider, type SliderState } from './slider.ts';

/**
 * Returns the path of one quantity, in which each run is a level segment one unit wide. Nothing is
 * known between two runs, so the line has no slopes, and it breaks where the region changes.
 */
function linePath({ ranges, measures }: SliderVariant, quantity: number, top: number): string {
  const starts = new Set(ranges.map(({ start }) => start));
  const segment = (point: number[], i: number): string =>
    `${starts.has(i) ? `M${i} ` : 'V'}${top - point[quantity]!}h1`;
  return measures.map(segment).join('');
}

function plot(state: SliderState, label: string, quantity: number): TemplateResult {
  const { variants, values } = state.slider;
  const top = Math.max(1, ...variants.flatMap(({ measures }) => measures.map((m) => m[quantity]!)));
  const measure = state.variant.measures[state.position.value]![quantity]!;
  const line = (variant: SliderVariant): unknown =>
    svg`<path
      class=${classNames({ selected: variant === state.variant })}
      d=${linePath(variant, quantity, top)}
    />`;
  return html`<div class="slider-quantity">
    <p>${label} <b>${measure}</b></p>
    <div class="slider-plot">
      <span class="slider-scale"><i>${top}</i><i>0</i></span>
      <svg viewBox="0 0 ${values.length} ${top}" preserveAspectRatio="none">
        ${variants.map(line)}
      </svg>
      ${guessMark(state)} <span class="slider-cursor"></span>
      <span class="slider-point" ${cssVars({ '--y': measure / top })}></span>
    </div>
  </div>`;
}

function bands(state: SliderState): TemplateResult {
  const { regions } = state.slider;
  const band = (range: SliderVariant['ranges'][number]): TemplateResult =>
    html`<span
      class=${classNames({ selected: range === state.range })}
      ${cssVars({ '--length': range.length })}
      ><b>${regions[range.region]!.title}</b></span
    >`;
  return html`<div class="slider-bands">${state.variant.ranges.map(band)}</div>`;
}

function variantSwitch(state: SliderState): Content {
  const { variants } = state.slider;
  if (variants.length < 2 || !state.isRevealed.value) return nothing;
  const button = (variant: SliderVariant, i: number): TemplateResult =>
    html`<button
      aria-pressed=${variant === state.variant}
      @click=${() => (state.variantIndex.value = i)}
    >
      ${variant.label}
    </button>`;
  return html`<div class="view-switch" role="group" aria-label=${t('slider.variant')}>
    ${variants.map(button)}
  </div>`;
}

function guessMark({ shownGuess: guess, slider }: SliderState): Content {
  if (guess === undefined) return nothing;
  return html`<span
    class="slider-guess"
    ${cssVars({ '--x': (guess + 0.5) / slider.values.length })}
  ></span>`;
}

/** Says what a screen reader announces for the slider's position. */
function describe(state: SliderState): string {
  const { values, regions, quantities } = state.slider;
  const value = values[state.position.value]!.text;
  if (!state.isRevealed.value) return value;
  const measures = state.variant.measures[state.position.value]!;
  const numbers = quantities.map((label, i) => `${label}: ${measures[i]}`);
  return [value, regions[state.range.region]!.title, ...numbers].join('. ');
}

function plots(state: SliderState): Content {
  if (!state.isRevealed.value) return nothing;
  const { values, quantities } = state.slider;
  const drag = (e: PointerEvent): void => {
    const area = e.currentTarget as HTMLElement;
    if (e.type === 'pointerdown' && e.button === 0) area.setPointerCapture(e.pointerId);
    if (!area.hasPointerCapture(e.pointerId)) return;
    const { left, width } = area.getBoundingClientRect();
    const index = Math.floor(((e.clientX - left) / width) * values.length);
    state.position.value = Math.max(0, Math.min(index, values.length - 1));
  };
  return html`<div
    class="slider-plots"
    aria-hidden="true"
    @pointerdown=${drag}
    @pointermove=${drag}
  >
    ${bands(state)} ${quantities.map((quantity, i) => plot(state, quantity, i))}
  </div>`;
}

/** Labels the ends of the slider and, once the chart is shown, both sides of each boundary. */
function axis({ isRevealed, slider: { values }, variant }: SliderState): TemplateResult {
  const ranges = isRevealed.value ? variant.ranges : [{ start: 0, length: values.length }];
  const ends = ({ start, length }: { start: number; length: number }): TemplateResult =>
    html`<span ${cssVars({ '--length': length })}>
      <span>${values[start]!.text}</span>
      ${length > 1 ? html`<span>${values[start + length - 1]!.text}</span>` : nothing}
    </span>`;
  return html`<p class="slider-axis" aria-hidden="true">${ranges.map(ends)}</p>`;
}

export function sliderChart(): Content {
  const state = currentSlider();
  if (!state) return nothing;
  const { label, values, quantities } = state.slider;
  const position = state.position.value;
  const vars = { '--count': values.length, '--x': (position + 0.5) / values.length };
  const classes = classNames({ 'slider-chart': true, 'has-plots': quantities.length > 0 });
  return html`<div class=${classes} ${cssVars(vars)}>
    <div class="slider-heading">
      <label for="slider">${label} <b>${values[position]!.text}</b></label>
      ${variantSwitch(state)}
    </div>
    ${plots(state)}
    <input
      id="slider"
      type="range"
      max=${values.length - 1}
      aria-valuetext=${describe(state)}
      .value=${live(String(position))}
      @input=${(e: Event) => (state.position.value = Number(inputValue(e)))}
    />
    ${axis(state)}
  </div>`;
}
