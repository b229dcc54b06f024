// Lays out and draws items: the small cards for znodes, replicas and cached values.

import { nothing, type SVGTemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { Eye, EyeOff } from 'lucide';
import type { Item } from '../../gen/diagram.ts';
import { center, type Point, type Rect } from './geometry.ts';
import { ICON_ROOM, icon } from './icons.ts';
import { isKind } from './ids.ts';
import type { Metrics } from './metrics.ts';
import { drawMark, markWidth } from './panels/tokens.ts';
import { type DrawOptions, part } from './part.ts';
import { type DrawnLog, drawLog, logHeight } from './records.ts';
import { box, text } from './shapes.ts';
import { lineHeight, type TextBlock, wrap } from './text.ts';

/** Groups the things in a scene's frames by ID, in order of first appearance. */
export function versionsByID<T extends { id: string }>(frames: (T[] | undefined)[]): T[][] {
  const versions = new Map<string, T[]>();
  for (const thing of frames.flatMap((things) => things ?? [])) {
    versions.set(thing.id, [...(versions.get(thing.id) ?? []), thing]);
  }
  return [...versions.values()];
}

/** The least space between a label and the value beside it. */
const LABEL_GAP = 8;

interface ItemText {
  label: TextBlock;
  value: TextBlock;
  note: TextBlock;
  /** Whether the value is beside the label rather than below it. */
  inline: boolean;
  height: number;
}

/** Room for "Follower", the longest word of a role. */
const MIN_TEXT_WIDTH = 58;

/** Returns the width for an item's mark, or 0 if it has none or its card is too narrow for one. */
function markRoom({ mark }: Item, width: number, metrics: Metrics): number {
  const room = mark ? markWidth(mark) + 3 : 0;
  return width - 2 * metrics.padding - room < MIN_TEXT_WIDTH ? 0 : room;
}

function wrapItem(item: Item, width: number, metrics: Metrics): ItemText {
  const inner = width - 2 * metrics.padding - markRoom(item, width, metrics);
  const isZnode = isKind(item.id, 'znode');
  const isLeader = item.style === 'leader' && !item.dimmed;
  const label = wrap(item.label, { size: isZnode ? 14 : metrics.text, mono: isZnode }, inner);
  const bold = isKind(item.id, 'replica') ? isLeader : item.style !== 'absent';
  const valueFont = { size: isZnode ? metrics.value : metrics.text, bold };
  const valueText = item.style === 'leader' ? `★ ${item.value}` : item.value;
  const fitsBesideLabel = (block: TextBlock): boolean =>
    label.width + block.width + LABEL_GAP <= inner;
  // A replica that leaves the ISR should not grow by a line.
  const joined = wrap(`${valueText} · ${item.note}`, valueFont);
  const joins = isKind(item.id, 'replica') && Boolean(item.note) && fitsBesideLabel(joined);
  const value = joins ? joined : wrap(valueText, valueFont, inner);
  const noteIndent = item.watch ? ICON_ROOM : 0;
  const note = wrap(joins ? '' : (item.note ?? ''), { size: 14 }, inner - noteIndent);
  const inline = fitsBesideLabel(value);
  const main = inline ? Math.max(label.height, value.height) : label.height + value.height;
  return { label, value, note, inline, height: main + note.height };
}

/** Returns the width that a card needs to show every version of an item without wrapping. */
export function naturalWidth(versions: Item[], metrics: Metrics): number {
  const widths = versions.flatMap((item) => {
    const { label, value, note } = wrapItem(item, Infinity, metrics);
    return [label.width, value.width, note.width + (item.watch ? ICON_ROOM : 0)];
  });
  return Math.max(...widths) + 2 * metrics.padding;
}

/** Returns the width that a card needs to show every value of an item beside its label. */
export function inlineWidth(versions: Item[], metrics: Metrics): number {
  const widths = versions.map((item) => {
    const { label, value } = wrapItem(item, Infinity, metrics);
    return label.width + value.width + LABEL_GAP + 2 * metrics.padding;
  });
  return Math.max(naturalWidth(versions, metrics), ...widths);
}

/** Returns the height that a card needs for every version of an item. */
export function itemHeight(versions: Item[], width: number, metrics: Metrics): number {
  const heights = versions.map((item) => wrapItem(item, width, metrics).height);
  return Math.max(...heights) + metrics.padding + 2;
}

/** The rectangles of a set of cards, by item ID. */
export type Slots = Map<string, Rect>;

/** Stacks cards, and the logs below them, downward from `at`. `bottom` includes the gap after the last one. */
export function stackItems(
  items: Item[][],
  at: Point,
  width: number,
  metrics: Metrics,
): { slots: Slots; bottom: number } {
  const slots: Slots = new Map();
  let y = at.y;
  for (const versions of items) {
    const height = itemHeight(versions, width, metrics);
    slots.set(versions[0]!.id, { x: at.x, y, width, height });
    const logs = versions.map(({ log }) => (log ? logHeight(log, width) : 0));
    y += height + Math.max(...logs) + metrics.gap;
  }
  return { slots, bottom: y };
}

/** An item that may be drawn with less than it has. Menus and screen readers get the `original`. */
export type DrawnItem = Item & { original?: Item; log?: DrawnLog };

function drawItem(
  item: DrawnItem,
  rect: Rect,
  metrics: Metrics,
  options: DrawOptions,
): SVGTemplateResult {
  const { label, value, note, inline, height } = wrapItem(item, rect.width, metrics);
  const indent = markRoom(item, rect.width, metrics);
  const left = rect.x + metrics.padding + indent;
  const top = rect.y + (rect.height - height) / 2;
  const x = inline ? rect.x + rect.width - metrics.padding : left;
  const anchor = inline ? 'end' : 'start';
  const noteTop = top + height - note.height;
  const eye = { x: left, y: noteTop + lineHeight(note.font) / 2 };
  const className = `cluster-item is-${item.dimmed ? 'dimmed' : (item.style ?? 'plain')} ${item.changed ? 'is-changed' : ''}`;
  const selection = { kind: 'item', item: item.original ?? item } as const;
  return part({ id: item.id, className, selection }, options, [
    // A new key recreates the element, which restarts its CSS animation.
    item.changed ? keyed(item.value + item.note, box(rect, 8, 'cluster-flash')) : nothing,
    box(rect, 8, 'cluster-box'),
    item.mark && indent > 0
      ? drawMark(item.mark, { x: rect.x + metrics.padding - 2, y: center(rect).y })
      : nothing,
    text(
      label,
      { x: left, y: inline ? top + (height - note.height - label.height) / 2 : top },
      'start',
      'cluster-secondary',
    ),
    text(value, { x, y: inline ? top : top + label.height }, anchor),
    item.watch
      ? icon(item.watch === 'set' ? Eye : EyeOff, eye, `cluster-watch is-${item.watch}`)
      : nothing,
    item.watch
      ? text(note, { x: left + ICON_ROOM, y: noteTop }, 'start', `cluster-watch is-${item.watch}`)
      : text(note, { x, y: noteTop }, anchor, 'cluster-secondary'),
  ]);
}

export function drawItems(
  items: Item[] | undefined,
  slots: Slots,
  metrics: Metrics,
  options: DrawOptions,
): SVGTemplateResult[] {
  const placed = (items ?? []).filter((item) => slots.has(item.id));
  return placed.map((item) => drawItem(item, slots.get(item.id)!, metrics, options));
}

/** Draws the logs of a broker's replicas. `peers` holds the replicas of all brokers. */
export function drawLogs(replicas: Item[], peers: Item[], slots: Slots): unknown {
  return replicas.map(({ id, label, log }) => {
    if (!log) return nothing;
    const logs = peers.flatMap((peer) => (peer.label === label && peer.log ? peer.log : []));
    const slot = slots.get(id)!;
    return drawLog(log, logs, slot, slot.y + slot.height);
  });
}
