// Draws the way of the current event through the parts: a track with a stop for each, the event's token, and the
// captions of the parts that have worked on it.

import { svg } from 'lit-html';
import type { Inside, Part } from '../../../gen/diagram.ts';
import { between, center, clamp, ease, type Point, type Rect, type Span } from '../geometry.ts';
import { BOLD, centeredText, REGULAR } from '../panels/body.ts';
import { box, text } from '../shapes.ts';
import { type TextBlock, wrap } from '../text.ts';

export const TOKEN_HEIGHT = 20;

/** The stops of the track, by the ID of their part. */
export type Stops = Map<string, Point>;

export function drawTrack(stops: Stops) {
  const points = [...stops.values()];
  const [first, last] = [points[0]!, points.at(-1)!];
  return svg`<g class="inside-rail">
    <path d="M${first.x} ${first.y}L${last.x} ${last.y}" />
    ${points.map(({ x, y }) => svg`<circle cx=${x} cy=${y} r="4" />`)}
  </g>`;
}

/** Returns where the token is after the share `progress` of its way from one frame to the next, if it exists. */
export function tokenAt(before: Inside, after: Inside, progress: number, stops: Stops) {
  const to = after.event ? stops.get(after.working!) : undefined;
  const from = before.event === after.event ? stops.get(before.working ?? '') : undefined;
  return to && between(from ?? to, to, ease(progress));
}

/** Draws the token, as close to a point as the bounds allow. */
export function drawToken(name: string, at: Point, bounds: Span) {
  const label = wrap(name, BOLD);
  const width = label.width + 18;
  const x = clamp(at.x - width / 2, bounds.x, bounds.x + bounds.width - width);
  const rect = { x, y: at.y - TOKEN_HEIGHT / 2, width, height: TOKEN_HEIGHT };
  return svg`<g class="inside-token" aria-hidden="true">
    ${box(rect, TOKEN_HEIGHT / 2)}${centeredText(label, rect)}
  </g>`;
}

/** Only a row of captions needs numbers. They are plain text, because messages and replicas have theirs in circles. */
export function captionOf(
  { caption = '', numbers = [] }: Part,
  width: number,
  isInRow = true,
): TextBlock {
  const shown = numbers.length > 3 ? ['…', ...numbers.slice(-2)] : numbers;
  return wrap(
    caption && isInRow ? `(${shown.join(',\u00a0')})\u00a0${caption}` : caption,
    REGULAR,
    width - 4,
  );
}

/** Draws a part's caption at the top of an area. That of the part that has worked last stands out. */
export function drawCaption(of: Part, { working }: Inside, area: Rect, isInRow = false) {
  const className = `inside-caption ${of.id === working ? 'is-latest' : ''}`;
  const at = { x: center(area).x, y: area.y + 1 };
  return svg`<g class=${className} aria-hidden="true">${text(captionOf(of, area.width, isInRow), at, 'middle')}</g>`;
}
