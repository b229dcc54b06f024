// Draws records as blocks: at the end of a log, in a producer's queue, and on their way.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { Log, Record } from '../../gen/diagram.ts';
import type { Point, Span } from './geometry.ts';
import { box, text } from './shapes.ts';
import { textWidth, wrap } from './text.ts';

const BLOCK_WIDTH = 24;
/** For logs in the narrow brokers of a phone. */
const NARROW_BLOCK_WIDTH = 16;
const BLOCK_GAP = 3;
export const BLOCK_HEIGHT = 26;
export const BLOCK_PITCH = BLOCK_WIDTH + BLOCK_GAP;

/** The room for an ellipsis, which stands for records that are not drawn. */
const ELLIPSIS_WIDTH = 14;
const MAX_BLOCKS = 8;
const MARGIN = 6;
/** How far the high watermark's line extends above and below the blocks. */
const WATERMARK_OVERHANG = 3;
const LABEL_FONT = { size: 14, bold: true };

/** Returns the width of a block that has room for any of the labels. */
function blockWidth(labels: string[], least = BLOCK_WIDTH): number {
  return Math.max(least, ...labels.map((label) => textWidth(label, LABEL_FONT) + 4));
}

/** Draws a block whose top left corner is at `at`. */
export function drawBlock(
  label: string,
  state: Record['state'] | 'queued' | 'moving',
  at: Point,
  width = blockWidth([label]),
): SVGTemplateResult {
  const block = wrap(label, LABEL_FONT);
  const middle = { x: at.x + width / 2, y: at.y + (BLOCK_HEIGHT - block.height) / 2 };
  const isGone = state === 'lost' || state === 'truncated';
  return svg`<g class="cluster-record is-${state}">
    ${box({ ...at, width, height: BLOCK_HEIGHT }, 5, 'cluster-box')}
    ${isGone ? svg`<path d="M${at.x + 2} ${at.y + BLOCK_HEIGHT - 2}l${width - 4} ${4 - BLOCK_HEIGHT}" />` : nothing}
    ${text(block, middle, 'middle')}
  </g>`;
}

/** Draws the ellipsis before a row of blocks that starts at `at`. */
function drawEllipsis(at: Point): SVGTemplateResult {
  const dot = (dx: number) => svg`<circle cx=${at.x + dx} cy=${at.y + BLOCK_HEIGHT / 2} r="1.3" />`;
  return svg`<g class="cluster-ellipsis">${[-12, -8, -4].map(dot)}</g>`;
}

/** Lays out the newest labels of a producer's queue that fit in a width. It has `pending` records in all. */
export function layoutQueue(labels: string[], pending: number, width: number) {
  const block = blockWidth(labels);
  const pitch = block + BLOCK_GAP;
  const queue = labels.slice(-Math.max(1, Math.floor((width - ELLIPSIS_WIDTH) / pitch)));
  const drawQueue = ({ x: left, y }: Point) => {
    const x = left + ELLIPSIS_WIDTH;
    return [
      pending > queue.length ? drawEllipsis({ x, y }) : nothing,
      queue.map((label, i) => drawBlock(label, 'queued', { x: x + i * pitch, y }, block)),
    ];
  };
  return { queue, drawQueue };
}

/** Returns the offsets that a reader must see to compare logs: where they end, and where they diverge. */
function keyOffsets(logs: Record[][]): number[] {
  const ends = logs.flatMap((log) => log.at(-1)?.offset ?? []).sort((a, b) => b - a);
  const records = logs.flat();
  const diverges = ({ offset, label, state }: Record): boolean =>
    state === 'lost' ||
    state === 'truncated' ||
    records.some((other) => other.offset === offset && other.label !== label);
  const divergences = logs.flatMap((log) => log.find(diverges)?.offset ?? []).sort((a, b) => a - b);
  return [...new Set([...ends.slice(0, 1), ...divergences, ...ends])];
}

/** The places of the blocks, which all replicas of a partition share. */
export interface Columns {
  /** The left edge of the block at each offset that is drawn, in order. */
  lefts: Map<number, number>;
  blockWidth: number;
}

/**
 * Chooses the offsets to draw in a width. These are the last ones if they include the key offsets, and
 * otherwise the ones nearest to those, with gaps in between.
 */
export function layoutColumns(replicas: Log[], width: number): Columns {
  const logs = replicas.map(({ records = [] }) => records);
  const labels = logs.flat().map(({ label }) => label);
  const isNarrow = width < (MAX_BLOCKS - 2) * BLOCK_PITCH;
  const block = blockWidth(labels, isNarrow ? NARROW_BLOCK_WIDTH : BLOCK_WIDTH);
  const pitch = block + (isNarrow ? BLOCK_GAP - 1 : BLOCK_GAP);
  const keys = keyOffsets(logs);
  const latest = [...new Set(logs.flat().map(({ offset }) => offset))].sort((a, b) => b - a);
  const distance = (offset: number): number => Math.min(...keys.map((k) => Math.abs(k - offset)));
  const nearest = [...new Set([...keys, ...latest])].sort((a, b) => distance(a) - distance(b));
  for (let count = MAX_BLOCKS; ; count--) {
    const last = latest.slice(0, count);
    const offsets = keys.every((key) => last.includes(key)) ? last : nearest.slice(0, count);
    const lefts = new Map<number, number>();
    let x = 0;
    for (const offset of offsets.sort((a, b) => a - b)) {
      if (!lefts.has(offset - 1)) x += ELLIPSIS_WIDTH;
      lefts.set(offset, x);
      x += pitch;
    }
    if (x - pitch + block <= width || count === 1) return { lefts, blockWidth: block };
  }
}

function summary(log: Log, width: number) {
  return wrap(log.text, { size: 14 }, width - 4);
}

export function logHeight(log: Log, width: number): number {
  return MARGIN + BLOCK_HEIGHT + MARGIN / 2 + summary(log, width).height;
}

/**
 * Names the high watermark, whose foot is at `mark`, if the name fits in the `free` end of its row.
 * If uncommitted records lie in between, a thin line leads under them from the name to the mark.
 */
function drawWatermarkName(name: string, mark: Point, free: Span): unknown {
  const block = wrap(name, { size: 14 });
  const isApart = free.x - mark.x > BLOCK_GAP;
  const x = free.x + (isApart ? 3 * MARGIN : MARGIN);
  if (x + block.width > free.x + free.width) return nothing;
  const middle = mark.y - WATERMARK_OVERHANG - BLOCK_HEIGHT / 2;
  const pointer = `M${mark.x} ${mark.y}H${free.x}L${x - 3} ${middle}`;
  return svg`<g class="cluster-watermark-name">
    ${isApart ? svg`<path d=${pointer} />` : nothing}
    ${text(block, { x, y: middle - block.height / 2 }, 'start')}
  </g>`;
}

/** Draws a log below `top`, in the columns that it shares with `replicas`, the partition's logs. */
export function drawLog(
  log: Log,
  replicas: Log[],
  span: Span,
  top: number,
  watermarkName?: string,
): SVGTemplateResult {
  const { records = [], highWatermark } = log;
  const { lefts, blockWidth: width } = layoutColumns(replicas, span.width);
  const y = top + MARGIN;
  const at = (offset: number): Point => ({ x: span.x + lefts.get(offset)!, y });
  const shown = records.filter(({ offset }) => lefts.has(offset));
  const end = (records.at(-1)?.offset ?? -1) + 1;
  // A gap between two columns gets an ellipsis if the log has records in it.
  const gaps = [...lefts.keys()].filter((offset, i, offsets) => {
    const from = (offsets[i - 1] ?? -1) + 1;
    return from < Math.min(offset, end);
  });
  const rightOf = (offset: number): number => at(offset).x + width + BLOCK_GAP;
  const watermarkX = lefts.has(highWatermark) ? at(highWatermark).x : rightOf(highWatermark - 1);
  const mark = { x: watermarkX - BLOCK_GAP / 2, y: y + BLOCK_HEIGHT + WATERMARK_OVERHANG };
  const watermark = svg`<path class="cluster-watermark" d="M${mark.x} ${mark.y}V${y - WATERMARK_OVERHANG}" />`;
  const hasWatermark =
    shown.length > 0 && (lefts.has(highWatermark) || lefts.has(highWatermark - 1));
  const right = Math.max(
    watermarkX,
    ...shown.map(({ offset }) => rightOf(offset)),
    ...gaps.map((offset) => at(offset).x),
  );
  const free = { x: right, width: span.x + span.width - right };
  const below = { x: span.x + 4, y: y + BLOCK_HEIGHT + MARGIN / 2 };
  return svg`<g class="cluster-log" aria-hidden="true">
    ${gaps.map((offset) => drawEllipsis(at(offset)))}
    ${shown.map(({ offset, label, state }) => drawBlock(label, state, at(offset), width))}
    ${hasWatermark ? watermark : nothing}
    ${hasWatermark && watermarkName ? drawWatermarkName(watermarkName, mark, free) : nothing}
    ${text(summary(log, span.width), below, 'start', 'cluster-secondary')}
  </g>`;
}
