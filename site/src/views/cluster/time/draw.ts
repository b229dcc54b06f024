// Draws one moment of a scene that has a time view. While a stage waits for its frame, either the present moves
// toward that frame, or the arrow that it adds is on its way.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { Item, Lane, Mark, Row, Scene, TimeView } from '../../../gen/diagram.ts';
import { center, ease, type Point } from '../geometry.ts';
import { type DrawOptions, part, type Selection } from '../part.ts';
import { box, text } from '../shapes.ts';
import { lineHeight, wrap } from '../text.ts';
import { momentAt } from '../timeline.ts';
import { arrowZone, drawTimeArrows } from './arrows.ts';
import { drawLane, placeCards, type Scale } from './lanes.ts';
import type { PlacedRow, TimeLayout, TimeMetrics } from './layout.ts';
import { fit } from './placement.ts';

/** Returns the scale of a view at a time up to its own present. */
export function scaleOf(view: TimeView, { track }: TimeLayout, nowMs = view.nowMs): Scale {
  const xFromPresent = (ms: number): number =>
    track.x + (track.width * (ms - view.fromMs)) / (view.toMs - view.fromMs);
  const followsPresent = view.rows[0]!.lanes.some(({ kind }) => kind === 'cards');
  const lagMs = followsPresent ? view.nowMs - nowMs : 0;
  return { nowMs, xFromPresent, x: (ms) => xFromPresent(ms + lagMs) };
}

function drawAxis({ ticks }: TimeView, { track, metrics, width }: TimeLayout, scale: Scale) {
  const y = metrics.axisHeight - 6;
  const taken: [number, number][] = [];
  const drawTick = ({ atMs, text: label }: TimeView['ticks'][number]) => {
    const [x, block] = [scale.xFromPresent(atMs), wrap(label, metrics.font)];
    const left = Math.max(2, Math.min(x - block.width / 2, width - block.width - 2));
    const isFree = taken.every(([from, to]) => left > to + 6 || left + block.width < from - 6);
    if (isFree) taken.push([left, left + block.width]);
    return svg`<path d="M${x} ${y - 3}v8" />
      ${isFree ? text(block, { x: left, y: y - 2 - block.height }) : nothing}`;
  };
  return svg`<g class="time-axis" aria-hidden="true">
    <path d="M${track.x} ${y}h${track.width}" />${ticks.map(drawTick)}
  </g>`;
}

function factTexts({ label, value, note }: Item): string[] {
  const full = note ? `${value}, ${note}` : value;
  return [`${label}: ${full}`, `${label!.split(' ').at(-1)}: ${full}`, full];
}

/** Draws a wrong value in large type, below its name. It returns nothing if there is no room. */
function drawHarm(fact: Item, at: Point, { font, headerWidth }: TimeMetrics) {
  const name = fit([fact.label], font, headerWidth - 8);
  const value = fit(factTexts(fact).slice(-1), { size: 23, bold: true }, headerWidth - 8);
  return name && value && [text(name, at), text(value, { ...at, y: at.y + name.height })];
}

function selectionOf({ kind, node }: Row): Selection | undefined {
  if (kind === 'zookeeper') return { kind, zookeeper: {} };
  return node && { kind: 'node', node };
}

/** Draws a row's box with its name, the names of its lanes, and its facts. */
function drawRow(row: Row, placed: PlacedRow, { metrics }: TimeLayout, options: DrawOptions) {
  const { isNarrow, font, headerWidth } = metrics;
  const [x, top] = [placed.x + (isNarrow ? 7 : 12), placed.y + (isNarrow ? 2 : 6)];
  const title = wrap(row.title, { size: metrics.titleSize, bold: true }, headerWidth || Infinity);
  const name = (label: string) => wrap(label, { ...font, mono: /^\/\S*$/.test(label) });
  const subtitle = name(row.subtitle ?? row.lanes[0]!.label ?? '');
  // A broker's status comes and goes, so it must not push its facts around.
  const isInline = isNarrow || (row.kind === 'broker' && row.facts !== undefined);
  const subtitleAt = isInline
    ? { x: x + title.width + 8, y: top + (title.height - subtitle.height) / 2 }
    : { x, y: top + title.height };
  const laneNames = row.lanes.slice(1).map(({ id, label = '' }) => {
    const [{ y, height }, block] = [placed.lanes.get(id)!, name(label)];
    const at = { x, y: isNarrow ? y - block.height : y + (height - block.height) / 2 };
    return text(block, at, 'start', 'cluster-secondary');
  });
  const drawFact = (fact: Item, i: number) => {
    const bold = { ...font, bold: fact.changed || fact.style === 'problem' };
    const [texts, isHarm] = [factTexts(fact), fact.style === 'problem' && row.facts!.length === 1];
    const className = `time-fact is-${fact.style ?? (fact.changed ? 'changed' : 'plain')}`;
    const asPart = (content: unknown) => part({ id: fact.id, className }, options, content);
    if (isNarrow) {
      const right = placed.x + placed.width - 7;
      const room = right - subtitleAt.x - subtitle.width - 6;
      const large = isHarm && fit(texts.slice(-1), { size: 18, bold: true }, room);
      const block = large || (fit(texts, bold, room) ?? wrap('', font));
      return asPart(text(block, { x: right, y: top + (title.height - block.height) / 2 }, 'end'));
    }
    const y = top + title.height + (isInline ? 0 : subtitle.height) + 2 * i * lineHeight(font);
    const large = isHarm && drawHarm(fact, { x, y }, metrics);
    return asPart(large || text(wrap(texts[0]!, bold, headerWidth - 8), { x, y }));
  };
  const isHarmed = row.facts?.some(({ style }) => style === 'problem');
  const selection = selectionOf(row);
  const className = `time-row is-${row.kind} ${row.node?.state === 'down' ? 'is-down' : ''} ${isHarmed ? 'is-harmed' : ''}`;
  return [
    part({ id: row.id, className, ...(selection && { selection }) }, options, [
      box(placed, 12, 'cluster-box'),
      text(title, { x, y: top }, 'start', 'time-title'),
      text(subtitle, subtitleAt, 'start', 'cluster-secondary'),
      laneNames,
    ]),
    row.facts?.slice(0, isNarrow ? 1 : undefined).map(drawFact),
  ];
}

/** Draws the line from a slider's thumb up to the part that it moves. */
function drawJoin(view: TimeView, layout: TimeLayout, { moves, value }: Join) {
  const lanes = view.rows.flatMap((row) => row.lanes);
  const lane = lanes.find(({ id, marks }) => id === moves || marks?.some((m) => m.id === moves));
  const rect = layout.rows.flatMap((row) => row.lanes.get(lane?.id ?? '') ?? [])[0];
  if (!rect || !layout.slider) return nothing;
  const x = scaleOf(view, layout).x(view.zeroMs + value * view.unitMs);
  return svg`<path class="time-join" d="M${x} ${rect.y}V${layout.slider.y + 16}" />`;
}

/** A broker's window needs no words where it is the same as the first broker's. */
function withoutRepeats(lane: Lane, { rows }: TimeView): Lane {
  const first = rows.flatMap(({ lanes }) => lanes).find(({ kind }) => kind === 'window');
  if (lane.kind !== 'window' || lane === first) return lane;
  const bars = lane.bars?.map((bar, i) =>
    JSON.stringify(bar) === JSON.stringify(first!.bars?.[i]) ? { ...bar, texts: [] } : bar,
  );
  return { ...lane, bars };
}

export interface Join {
  /** The ID of a lane or of a mark in it. */
  moves: string;
  /** The slider's value, in the unit of the axis. */
  value: number;
}

/** `time` is in milliseconds from the start of the scene. */
export function drawTime(
  scene: Scene,
  layout: TimeLayout,
  time: number,
  join: Join | undefined,
  options: DrawOptions,
): SVGTemplateResult {
  const moment = momentAt(scene, time);
  const [current, next, { waited }] = [moment.frame.time!, moment.next.time!, moment];
  const isSending = waited > 0 && (next.arrows?.length ?? 0) > (current.arrows?.length ?? 0);
  const isWaiting = waited > 0 && next.isWait;
  const view = isWaiting ? next : current;
  const nowMs = current.nowMs + (view.nowMs - current.nowMs) * waited;
  const scale = scaleOf(view, layout, nowMs);
  const arrows = (isSending ? next : view).arrows ?? [];

  const rows = layout.rows.map((placed, i) => {
    const lanes = view.rows[i]!.lanes.filter(({ id }) => placed.lanes.has(id)).map((lane) =>
      withoutRepeats(lane, view),
    );
    return { row: { ...view.rows[i]!, lanes }, placed };
  });
  const cardLane = view.rows[0]!.lanes.find(({ kind }) => kind === 'cards');
  const cardRect = cardLane && layout.rows[0]!.lanes.get(cardLane.id)!;
  const cards = cardLane && placeCards(cardLane, cardRect!, scale, layout.metrics);
  const bottom = layout.rows.at(-1)!.y + layout.rows.at(-1)!.height - 3;
  const isOnAxis = (x: number): boolean =>
    x >= layout.track.x && x < layout.track.x + layout.track.width;
  // A card that had to give way is joined to its time.
  const cardGuide = ({ id, atMs }: Mark) => {
    const [card, x] = [cards!.get(id!)!, scale.x(atMs)];
    const top = card.y + card.height;
    const d = `M${center(card).x} ${top}L${x} ${layout.rows[0]!.gapY}V${bottom}`;
    return isOnAxis(x) ? svg`<path class="time-guide" d=${d} />` : nothing;
  };
  const present = svg`<path class="time-present" d="M${scale.x(nowMs)} ${layout.metrics.axisHeight - 6}V${bottom}" />`;
  const guides = cardLane ? cardLane.marks?.map(cardGuide) : isOnAxis(scale.x(nowMs)) && present;
  const { metrics } = layout;
  const context = { scale, metrics, options, arrowZone: arrowZone(arrows, scale, cards) };

  return svg`${drawAxis(view, layout, scale)}
    ${rows.map(({ row, placed }) => drawRow(row, placed, layout, options))}
    ${layout.slider ? box(layout.slider, 12, 'cluster-box') : nothing}
    ${guides || nothing} ${join ? drawJoin(view, layout, join) : nothing}
    ${rows.map(({ row, placed }) => row.lanes.map((lane) => drawLane(lane, placed.lanes.get(lane.id)!, context)))}
    ${drawTimeArrows(arrows, isSending ? ease(waited) : 1, layout, scale, cards)}`;
}
