// Draws Lucide icons inside the diagram.

import { type SVGTemplateResult, svg } from 'lit-html';
import type { IconNode } from 'lucide';
import type { Point } from './geometry.ts';

/** The width and height of an icon, in pixels. */
const ICON_SIZE = 18;
/** The room that an icon takes before a text. */
export const ICON_ROOM = ICON_SIZE + 6;

const GRID_SIZE = 24;

function drawShape([tag, a]: IconNode[number]): SVGTemplateResult {
  switch (tag) {
    case 'circle':
      return svg`<circle cx=${a.cx} cy=${a.cy} r=${a.r} />`;
    case 'line':
      return svg`<line x1=${a.x1} y1=${a.y1} x2=${a.x2} y2=${a.y2} />`;
    case 'rect':
      return svg`<rect x=${a.x} y=${a.y} width=${a.width} height=${a.height} rx=${a.rx} />`;
    default:
      return svg`<path d=${a.d} />`;
  }
}

/** Draws an icon in the current color. `at` is the middle of its left edge. */
export function icon(shapes: IconNode, at: Point, className = ''): SVGTemplateResult {
  return svg`<g class="cluster-icon ${className}"
    transform="translate(${at.x} ${at.y - ICON_SIZE / 2}) scale(${ICON_SIZE / GRID_SIZE})">
    ${shapes.map(drawShape)}
  </g>`;
}
