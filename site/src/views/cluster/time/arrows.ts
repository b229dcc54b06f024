// Routes and draws the arrows of a time view. Each is vertical at its time. One that leads to older
// cards turns in the gap below them.

import { nothing, svg } from 'lit-html';
import type { TimeArrow } from '../../../gen/diagram.ts';
import { center, clamp, partOf, type Rect, type Route, type Span } from '../geometry.ts';
import { numbered } from '../messages.ts';
import { arrow, box, text } from '../shapes.ts';
import { lineHeight, wrap } from '../text.ts';
import type { Scale } from './lanes.ts';
import type { PlacedRow, TimeLayout } from './layout.ts';
import { spread } from './placement.ts';

/** The distance between arrows that happen at the same time. */
const SPACING = 13;
/** Among cards, arrows keep this far from the present, where the bookmarks and clocks are. */
const CLEARANCE = 17;
/** An arrow that ends at a row goes this far into it, so that its label does not hide its head. */
const REACH = 7;

type Cards = Map<string, Rect>;

function xOf({ atMs, number = 1 }: TimeArrow, scale: Scale, cards: Cards | undefined): number {
  return scale.x(atMs) + (number - 1) * SPACING + (cards ? CLEARANCE : 0);
}

/** Returns the span that the arrows take in a view with cards. It has no width if there are none. */
export function arrowZone(arrows: TimeArrow[], scale: Scale, cards: Cards | undefined): Span {
  const xs = arrows.map((a) => xOf(a, scale, cards));
  const x = Math.min(...xs) - 4;
  return xs.length > 0 ? { x, width: Math.max(...xs) + 4 - x } : { x: Infinity, width: 0 };
}

function rowOf(id: string, { rows }: TimeLayout): PlacedRow {
  return rows.find((row) => row.id === id || row.lanes.has(id)) ?? rows[0]!; // which has the cards
}

function route(a: TimeArrow, to: string, x: number, layout: TimeLayout, cards?: Cards): Route {
  const [source, target] = [rowOf(a.from, layout), rowOf(to, layout)];
  const from = source.lanes.get(a.from) ?? [...source.lanes.values()].at(cards ? 0 : -1)!;
  if (source.y < target.y) {
    // A watch event only reaches a process, while data goes on to the value that it changes.
    const lane = [...target.lanes.values()].at(-1)!;
    return [
      { x, y: from.y + from.height },
      { x, y: a.style === 'watch' || cards ? target.y + REACH : lane.y },
    ];
  }
  const end = cards?.get(to) ?? target.lanes.get(to) ?? target;
  const [start, bottom] = [{ x, y: center(from).y }, end.y + end.height];
  if (x >= end.x && x <= end.x + end.width - 4) return [start, { x, y: bottom }];
  const endX = center(end).x;
  return [start, { x, y: target.gapY }, { x: endX, y: target.gapY }, { x: endX, y: bottom }];
}

/** Draws the arrows. The last one has covered the share `progress` of its way. */
export function drawTimeArrows(
  arrows: TimeArrow[],
  progress: number,
  layout: TimeLayout,
  scale: Scale,
  cards: Cards | undefined,
) {
  const font = { ...layout.metrics.font, bold: true };
  const height = lineHeight(font) + 6;
  const zone = arrowZone(arrows, scale, cards);
  const routed = arrows.map((a) => {
    const x = xOf(a, scale, cards);
    const routes = a.to.map((to) => route(a, to, x, layout, cards));
    const y = Math.min(rowOf(a.from, layout).gapY, rowOf(a.to[0]!, layout).gapY);
    return { a, x, y, routes, turns: routes.some((points) => points.length > 2) };
  });
  // Among cards, one label lies on the way to them, and the others keep clear of the arrows.
  const leftmost = routed.find(({ turns }) => turns) ?? routed.find(({ a }) => a.number);
  const placed = routed.map((one) => {
    const { a, x, y, routes } = one;
    const block = wrap(numbered(a.number, a.text), font);
    const width = block.width + 16;
    // A label keeps off the arrows before it, so that their own labels can stay on them.
    const earlier = routed.filter((other) => other.y === y && other.x < x).map((other) => other.x);
    let left = clamp(Math.max(-Infinity, ...earlier) + SPACING, x - width / 2, x - 4);
    if (cards && (one.turns || one === leftmost)) left = zone.x - width - 4;
    else if (cards && a.number) left = zone.x + zone.width + 2;
    return { a, routes, block, label: { x: left, y: y - height / 2, width, height } };
  });
  const all = placed.map(({ label }) => label).sort((p, q) => center(p).x - center(q).x);
  for (const gap of new Set(all.map(({ y }) => y))) {
    const labels = all.filter(({ y }) => y === gap);
    for (const [i, { x }] of spread(labels, layout.rows[0]!).entries()) labels[i]!.x = x;
  }
  const lines = placed.map(({ a, routes }, i) => {
    const share = i === placed.length - 1 ? progress : 1;
    const { x, y } = routes[0]![0]!;
    return svg`<g class="cluster-message time-arrow is-${a.style}">
      <circle cx=${x} cy=${y} r="4" />
      ${share > 0 ? routes.map((points) => arrow(partOf(points, share))) : nothing}
    </g>`;
  });
  const labels = placed.map(({ a, block, label }) => {
    const { x, y } = center(label);
    return svg`<g class="cluster-message time-arrow is-${a.style}">
      ${box(label, height / 2, 'cluster-box')}
      ${text(block, { x, y: y - block.height / 2 }, 'middle')}
    </g>`;
  });
  return svg`<g aria-hidden="true">${lines}${labels}</g>`;
}
