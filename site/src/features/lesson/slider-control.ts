// The slider itself, which the diagram places on its time axis, and its variants and readout.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { SliderRange, SliderVariant } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { dragListener, isUndecided } from '../../ui/drag.ts';
import { type Content, classNames, cssVars } from '../../ui/template.ts';
import type { AxisSlider } from '../../views/cluster/time/slider.ts';
import { authoredText } from '../player/authored.ts';
import type { SliderState } from './slider-state.ts';

/** Names the regions below the track, with a line between each two. */
function regions(state: SliderState): TemplateResult {
  const region = (range: SliderRange): TemplateResult =>
    html`<span
      class=${classNames({ selected: range === state.range })}
      ${cssVars({ '--length': range.length })}
      ><b>${state.slider.regions[range.region]!.title}</b></span
    >`;
  return html`<p class="slider-regions" aria-hidden="true">${state.variant.ranges.map(region)}</p>`;
}

/** Returns the position whose thumb would be nearest to a pointer on the input. */
function positionUnder(e: MouseEvent): number {
  const input = e.currentTarget as HTMLInputElement;
  const { left, width } = input.getBoundingClientRect();
  const x = ((e.clientX - left) / width) * input.offsetWidth; // without the diagram's zoom
  const thumb = parseFloat(getComputedStyle(input).getPropertyValue('--thumb'));
  const share = (x - thumb / 2) / (input.offsetWidth - thumb);
  return Math.round(Math.max(0, Math.min(share, 1)) * Number(input.max));
}

function control(state: SliderState, id: string): TemplateResult {
  const { label, values } = state.slider;
  const [position, guess] = [state.position.value, state.shownGuess];
  const value = values[position]!.text;
  const region = state.isRevealed.value ? state.slider.regions[state.range.region]!.title : '';
  // This is only for fingers; the browser handles a mouse. Chrome sends a range input no click after a tap.
  const drag = dragListener((e) => (state.position.value = positionUnder(e)));
  const onInput = (e: Event): void => {
    const input = e.target as HTMLInputElement;
    // Chrome moves the thumb to a finger at once, even if that is about to scroll.
    if (isUndecided(input)) input.valueAsNumber = state.position.value;
    else state.position.value = input.valueAsNumber;
  };
  return html`<div class="slider" ${cssVars({ '--count': values.length })}>
    <label for=${id}>${label} <b>${value}</b> <span aria-hidden="true">${region}</span></label>
    ${region ? regions(state) : nothing}
    ${guess === undefined ? nothing : html`<i class="slider-guess" ${cssVars({ '--at': guess })}></i>`}
    <input
      id=${id}
      type="range"
      max=${values.length - 1}
      aria-valuetext=${region ? `${value}. ${region}` : value}
      .value=${String(position)}
      @input=${onInput}
      @pointerdown=${(e: PointerEvent) => e.pointerType !== 'mouse' && drag(e)}
      @pointermove=${drag}
      @pointerup=${drag}
    />
  </div>`;
}

/** `id` is for the input, and must be unique in the page. */
export function diagramSlider(state: SliderState, id: string): AxisSlider {
  const { values, moves } = state.slider;
  const [from, to, value] = [0, -1, state.position.value].map((i) => values.at(i)!.number);
  return { from: from!, to: to!, value: value!, moves, content: control(state, id) };
}

export function variantSwitch(state: SliderState): Content {
  const { variants } = state.slider;
  if (variants.length < 2) return nothing;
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

/** Names and explains the result of the selected run. */
export function readout({ slider, range, position }: SliderState) {
  const region = slider.regions[range.region]!;
  const value = slider.values[position.value]!.text;
  return {
    title: t('slider.readout', { label: slider.label, value, region: region.title }),
    text: authoredText(`<p>${region.html}</p>`),
  };
}
