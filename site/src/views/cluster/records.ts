// Draws records as blocks: at the end of a log, in a producer's queue, and on their way.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { Log, Record } from '../../gen/diagram.ts';
import { around, type Point, type Span } from './geometry.ts';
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

/** A log that is `tight` has no height to spare, as below an open controller. It saves lines by using all its width. */
export type DrawnLog = Log & { tight?: boolean };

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

function blockSizes(records: Record[], width: number) {
  const labels = records.map(({ label }) => label);
  const isNarrow = width < (MAX_BLOCKS - 2) * BLOCK_PITCH;
  const block = blockWidth(labels, isNarrow ? NARROW_BLOCK_WIDTH : BLOCK_WIDTH);
  return { block, pitch: block + (isNarrow ? BLOCK_GAP - 1 : BLOCK_GAP) };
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
export function layoutColumns(replicas: DrawnLog[], width: number): Columns {
  const logs = replicas.map(({ records = [] }) => records);
  const { block, pitch } = blockSizes(logs.flat(), width);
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
    const excess = x - pitch + block - width;
    if (excess <= 0 || count === 1) return { lefts, blockWidth: block };
    // Logs that are drawn whole can do without the room for an ellipsis.
    const isWhole = count >= latest.length && offsets.at(-1) === latest.length - 1;
    if (replicas[0]?.tight && isWhole && excess <= ELLIPSIS_WIDTH)
      return {
        lefts: new Map(offsets.map((offset) => [offset, offset * pitch])),
        blockWidth: block,
      };
  }
}

/** Records are counted only if the blocks do not say it all. */
function summary({ records = [], longest, count, note, tight }: DrawnLog, width: number) {
  const { pitch, block } = blockSizes(records, width);
  const indent = tight ? 0 : ELLIPSIS_WIDTH;
  const allFit = longest <= MAX_BLOCKS && indent + (longest - 1) * pitch + block <= width;
  const facts = allFit && !note ? [] : [count, note];
  return wrap(facts.filter(Boolean).join(' · '), { size: 14 }, width - 4);
}

function watermarkLabel({ highWatermark }: Log, width: number) {
  return wrap(highWatermark?.label ?? '', { size: 14 }, width);
}

export function logHeight(log: Log, width: number): number {
  const textHeight = watermarkLabel(log, width).height + summary(log, width).height;
  return MARGIN + BLOCK_HEIGHT + MARGIN / 2 + textHeight;
}

/** Draws a log below `top`, in the columns that it shares with `replicas`, the partition's logs. */
export function drawLog(log: Log, replicas: Log[], span: Span, top: number): SVGTemplateResult {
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
  const [name, below] = [watermarkLabel(log, span.width), y + BLOCK_HEIGHT + MARGIN / 2];
  const drawWatermark = (offset: number) => {
    if (!lefts.has(offset) && !lefts.has(offset - 1)) return nothing;
    const x =
      (lefts.has(offset) ? at(offset).x : at(offset - 1).x + width + BLOCK_GAP) - BLOCK_GAP / 2;
    return svg`<path class="cluster-watermark" d="M${x} ${below}V${y - WATERMARK_OVERHANG}" />
      ${text(name, { x: around(x, name.width, span).x, y: below })}`;
  };
  return svg`<g class="cluster-log" aria-hidden="true">
    ${gaps.map((offset) => drawEllipsis(at(offset)))}
    ${shown.map(({ offset, label, state }) => drawBlock(label, state, at(offset), width))}
    ${highWatermark ? drawWatermark(highWatermark.offset) : nothing}
    ${text(summary(log, span.width), { x: span.x + 4, y: below + name.height }, 'start', 'cluster-secondary')}
  </g>`;
}
