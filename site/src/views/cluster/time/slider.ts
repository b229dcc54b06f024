// Places a page's slider on the axis of a time view. The slider is HTML, on top of the room that the layout has left.

import { html, type TemplateResult } from 'lit-html';
import type { TimeView } from '../../../gen/diagram.ts';
import { cssVars } from '../../../ui/template.ts';
import { placeAt } from '../buttons.ts';
import { type Join, scaleOf } from './draw.ts';
import type { TimeLayout } from './layout.ts';

export interface AxisSlider extends Join {
  /** The least and the greatest value. */
  from: number;
  to: number;
  /** It can use the CSS variables --from and --to, the places of those values from its left edge, and --width. */
  content: TemplateResult;
}

export function drawSlider(slider: AxisSlider, view: TimeView, layout: TimeLayout, zoom: number) {
  const rect = layout.slider!;
  const x = (value: number): string =>
    `${scaleOf(view, layout).x(view.zeroMs + value * view.unitMs) - rect.x}px`;
  const places = { '--from': x(slider.from), '--to': x(slider.to), '--width': `${rect.width}px` };
  return html`<div
    class="time-slider ${layout.metrics.isNarrow ? 'is-narrow' : ''}"
    ${placeAt(rect, zoom)}
  >
    <div ${cssVars(places)}>${slider.content}</div>
  </div>`;
}
