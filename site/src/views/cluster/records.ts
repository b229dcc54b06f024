// Draws records as blocks: at the end of a log, in a producer's queue, and on their way.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { Log, Record } from '../../gen/diagram.ts';
import type { Point, Span } from './geometry.ts';
import { box, text } from './shapes.ts';
import { wrap } from './text.ts';

const BLOCK_WIDTH = 24;
export const BLOCK_HEIGHT = 26;
export const BLOCK_PITCH = BLOCK_WIDTH + 3;

/** The room for the ellipsis that stands for earlier records. */
const ELLIPSIS_WIDTH = 14;
const MAX_BLOCKS = 8;
/** A log that is far behind the others still shows this many records. */
const MIN_BLOCKS = 3;
const MARGIN = 6;

/** Draws a block whose top left corner is at `at`. It is wider than usual if its label needs that. */
export function drawBlock(
  label: string,
  state: Record['state'] | 'queued' | 'moving',
  at: Point,
): SVGTemplateResult {
  const block = wrap(label, { size: 14, bold: true });
  const width = Math.max(BLOCK_WIDTH, block.width + 4);
  const middle = { x: at.x + width / 2, y: at.y + (BLOCK_HEIGHT - block.height) / 2 };
  const isGone = state === 'lost' || state === 'truncated';
  return svg`<g class="cluster-record is-${state}">
    ${box({ ...at, width, height: BLOCK_HEIGHT }, 5, 'cluster-box')}
    ${isGone ? svg`<path d="M${at.x + 2} ${at.y + BLOCK_HEIGHT - 2}l${width - 4} ${4 - BLOCK_HEIGHT}" />` : nothing}
    ${text(block, middle, 'middle')}
  </g>`;
}

/** Draws the ellipsis before a row of blocks that starts at `at`. */
export function drawEllipsis(at: Point): SVGTemplateResult {
  const dot = (dx: number) => svg`<circle cx=${at.x + dx} cy=${at.y + BLOCK_HEIGHT / 2} r="1.3" />`;
  return svg`<g class="cluster-ellipsis">${[-12, -8, -4].map(dot)}</g>`;
}

/** Returns how many blocks fit in a width after an ellipsis. */
export function blocksThatFit(width: number): number {
  return Math.max(1, Math.min(MAX_BLOCKS, Math.floor((width - ELLIPSIS_WIDTH) / BLOCK_PITCH)));
}

/** Returns the offset after the last block of a log. */
export function endOf(log: Log): number {
  return log.start + (log.records?.length ?? 0);
}

/**
 * Returns the offset of the first block to draw. Replicas share it, so that the same record is in
 * the same place in each, unless one is so far behind the longest that it would show almost nothing.
 */
export function firstOffset(log: Log, longestEnd: number, capacity: number): number {
  const shared = Math.min(longestEnd - capacity, endOf(log) - Math.min(MIN_BLOCKS, capacity));
  return Math.max(log.start, shared);
}

function summary(log: Log, width: number) {
  return wrap(log.text, { size: 14 }, width - 4);
}

export function logHeight(log: Log, width: number): number {
  return MARGIN + BLOCK_HEIGHT + MARGIN / 2 + summary(log, width).height;
}

/** Names the high watermark at the right end of a row, if there is room after `left`. */
function drawWatermarkName(name: string, left: number, right: number, y: number): unknown {
  const block = wrap(name, { size: 14 });
  const x = right - block.width - MARGIN;
  if (x < left + 2 * MARGIN) return nothing;
  return svg`<path class="cluster-watermark" d="M${x} ${y + MARGIN}v${BLOCK_HEIGHT - 2 * MARGIN}" />
    ${text(block, { x: x + MARGIN, y: y + (BLOCK_HEIGHT - block.height) / 2 }, 'start', 'cluster-secondary')}`;
}

/** Draws a log below `top`. `longestEnd` is the largest end offset among the partition's replicas. */
export function drawLog(
  log: Log,
  longestEnd: number,
  span: Span,
  top: number,
  watermarkName?: string,
): SVGTemplateResult {
  const first = firstOffset(log, longestEnd, blocksThatFit(span.width));
  const y = top + MARGIN;
  const xOf = (offset: number): number => span.x + ELLIPSIS_WIDTH + (offset - first) * BLOCK_PITCH;
  const blocks = (log.records ?? [])
    .slice(first - log.start)
    .map(({ label, state }, i) => drawBlock(label, state, { x: xOf(first + i), y }));
  const watermark = svg`<path class="cluster-watermark"
    d="M${xOf(log.highWatermark) - 1.5} ${y - 3}v${BLOCK_HEIGHT + 6}" />`;
  const hasWatermark = log.highWatermark >= first && blocks.length > 0;
  const below = { x: span.x + 4, y: y + BLOCK_HEIGHT + MARGIN / 2 };
  return svg`<g class="cluster-log" aria-hidden="true">
    ${first > 0 ? drawEllipsis({ x: xOf(first), y }) : nothing} ${blocks}
    ${hasWatermark ? watermark : nothing}
    ${hasWatermark && watermarkName ? drawWatermarkName(watermarkName, xOf(endOf(log)), span.x + span.width, y) : nothing}
    ${text(summary(log, span.width), below, 'start', 'cluster-secondary')}
  </g>`;
}
