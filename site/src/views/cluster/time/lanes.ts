// Draws the contents of a lane, up to the present.

import { nothing, svg } from 'lit-html';
import type { Bar, Lane, Mark } from '../../../gen/diagram.ts';
import { clamp, type Rect, type Span } from '../geometry.ts';
import { type DrawOptions, part } from '../part.ts';
import { box, text } from '../shapes.ts';
import { lineHeight, type TextBlock, wrap } from '../text.ts';
import type { TimeMetrics } from './layout.ts';
import { fit, Strip, spreadCards } from './placement.ts';

/** Maps time to the axis at one moment of the animation. */
export interface Scale {
  nowMs: number;
  x(ms: number): number;
  /** The same for things that keep their distance from the present while the axis follows it. */
  xFromPresent(ms: number): number;
}

export interface LaneContext {
  scale: Scale;
  metrics: TimeMetrics;
  options: DrawOptions;
  /** Where arrows cross the brokers' rows. */
  arrowZone: Span;
}

/** Even the shortest bar must be seen. */
const MIN_BAR_WIDTH = 4;
const BOLD_STYLES = ['plain', 'changed', 'problem', 'leader', 'controller'];
/** Records that are a second apart must not touch. */
const RECORD_WIDTH_MS = 800;
const BOOKMARK_ASPECT = 0.62;
const CLOCK_RADIUS = 11;

function centered(block: TextBlock, x: number, { y, height }: Rect) {
  return text(block, { x, y: y + (height - block.height) / 2 });
}

function spanOf({ fromMs, toMs }: Bar, rect: Rect, x: (ms: number) => number): Span {
  const [left, right] = [fromMs, toMs].map((ms) => clamp(x(ms), rect.x, rect.x + rect.width));
  return { x: left!, width: right! - left! };
}

/** A session that runs down is a slope. If it is saved, a dashed line shows where it would have ended. */
function drawSlope(bar: Bar, { x, width }: Span, { y, height }: Rect, scale: Scale) {
  const [emptyX, bottom] = [scale.x(bar.emptyMs!), y + height];
  const endY = y + (height * width) / (emptyX - x);
  return svg`<path class="time-unused" d="M${x + width} ${endY}L${emptyX} ${bottom}H${x + width}" />
    <path class="cluster-box" d="M${x} ${y}L${x + width} ${endY}V${bottom}H${x}Z" />`;
}

function drawBars(lane: Lane, rect: Rect, { scale, metrics }: LaneContext) {
  const isShown = (ms: number): boolean => ms <= scale.nowMs && scale.x(ms) < rect.x + rect.width;
  const bars = (lane.bars ?? [])
    .filter(({ fromMs }) => isShown(fromMs))
    .map((bar) => {
      const span = spanOf({ ...bar, toMs: Math.min(bar.toMs, scale.nowMs) }, rect, scale.x);
      return { bar, span: { ...span, width: Math.max(span.width, MIN_BAR_WIDTH) } };
    });
  const marks = (lane.marks ?? [])
    .filter(({ atMs }) => isShown(atMs))
    .map((mark) => ({ mark, span: { x: scale.x(mark.atMs) - 4, width: 8 } }));
  const strip = new Strip(
    rect,
    [...bars, ...marks].map(({ span }) => span),
  );
  const drawBar = ({ bar, span }: (typeof bars)[number]) => {
    const font = { ...metrics.font, bold: BOLD_STYLES.includes(bar.style) };
    const goesOn = scale.x(Math.min(bar.toMs, scale.nowMs)) > rect.x + rect.width + 1;
    const stated = bar.toMs > scale.nowMs ? (bar.growing ?? bar.texts) : bar.texts;
    const texts = goesOn && bar.growing ? stated?.map((text) => `${text} →`) : stated;
    const inside = fit(texts, font, span.width - 6);
    const isLast = bar === bars.at(-1)!.bar;
    const beside = inside || !isLast ? undefined : strip.placeBeside(span, texts, font, 'right');
    // Text that is about the start of a bar stays there.
    const isAtStart = bar.emptyMs || (bar.style === 'gap' && isLast);
    // The name of a new process keeps clear of the requests that arrive after its start.
    const isAtEnd = bar.style === 'text' && bar !== bars[0]!.bar;
    let alignment = isAtEnd ? 1 : 0.5;
    if (isAtStart) alignment = 0;
    const textRect = bar.emptyMs ? { ...rect, y: rect.y + rect.height / 5 } : rect;
    return svg`<g class="time-bar is-${bar.style}">
      ${bar.emptyMs ? drawSlope(bar, span, rect, scale) : box({ ...rect, ...span }, bar.style === 'session' ? 0 : 5, 'cluster-box')}
      ${inside ? centered(inside, span.x + 3 + alignment * (span.width - 6 - inside.width), textRect) : nothing}
      ${beside ? svg`<g class="time-beside">${centered(beside.block, beside.x, rect)}</g>` : nothing}
    </g>`;
  };
  const drawNote = ({ mark, span }: (typeof marks)[number]) => {
    const label = strip.placeBeside(span, mark.texts, { ...metrics.font, bold: true }, 'right');
    return svg`<g class="time-mark is-${mark.style}">
      <circle cx=${span.x + 4} cy=${rect.y + rect.height / 2} r="4.5" />
      ${label ? centered(label.block, label.x, rect) : nothing}
    </g>`;
  };
  // From right to left, so that a dashed slope lies on top of the bar after it.
  return [[...bars].reverse().map(drawBar), marks.map(drawNote)];
}

function drawRecords({ marks = [] }: Lane, rect: Rect, { scale }: LaneContext) {
  const width = Math.min(rect.height, scale.x(RECORD_WIDTH_MS) - scale.x(0));
  const isOnAxis = ({ atMs }: Mark): boolean => {
    const x = scale.x(atMs);
    return atMs <= scale.nowMs && x >= rect.x && x + width <= rect.x + rect.width;
  };
  return marks.filter(isOnAxis).map((mark) => {
    const [x, { y, height }] = [scale.x(mark.atMs), rect];
    const cross = svg`<path d="M${x + 2} ${y + 2}l${width - 4} ${height - 4}m0 ${4 - height}l${4 - width} ${height - 4}" />`;
    return svg`<g class="time-record is-${mark.style}">
      ${box({ x, y, width, height }, 3, 'cluster-box')} ${mark.style === 'problem' ? cross : nothing}
    </g>`;
  });
}

/** Returns the places of the cards in a lane, by their IDs. */
export function placeCards(lane: Lane, rect: Rect, scale: Scale, metrics: TimeMetrics) {
  const { marks = [], expiryMs = 0 } = lane;
  const xs = marks.map(({ atMs }) => scale.x(atMs));
  const spans = spreadCards(xs, scale.xFromPresent(expiryMs), metrics.cardWidth, rect);
  return new Map(spans.map((span, i) => [marks[i]!.id!, { ...rect, ...span }]));
}

function drawCards(lane: Lane, rect: Rect, { scale, metrics, options }: LaneContext) {
  const places = placeCards(lane, rect, scale, metrics);
  const { font } = metrics;
  return lane.marks?.map((card) => {
    const place = places.get(card.id!)!;
    const title = wrap(card.title!, { size: font.size + 2, bold: true });
    const x = place.x + place.width / 2;
    const top = place.y + (place.height - title.height - 2 * lineHeight(font)) / 2;
    const line = (texts: string[] | undefined, i: number) => {
      const block = fit(texts, font, place.width - 2);
      const at = { x, y: top + title.height + i * lineHeight(font) };
      return block ? text(block, at, 'middle', 'cluster-secondary') : nothing;
    };
    return part({ id: card.id!, className: `time-card is-${card.style}` }, options, [
      box(place, 7, 'cluster-box'),
      text(title, { x, y: top }, 'middle', 'time-number'),
      line(card.subtitles, 0),
      line(card.texts, 1),
    ]);
  });
}

function drawBookmarks({ marks = [] }: Lane, rect: Rect, context: LaneContext) {
  const { scale, metrics, arrowZone } = context;
  const width = rect.height * BOOKMARK_ASPECT;
  const spans = marks.map(({ atMs }) => ({
    x: Math.max(rect.x, scale.x(atMs) - width / 2),
    width,
  }));
  const strip = new Strip(rect, [...spans, arrowZone]);
  return marks.map((mark, i) => {
    const { x } = spans[i]!;
    const isBesideArrows = i > 0 && arrowZone.width > 0 && arrowZone.x - x < 3 * width;
    const named = isBesideArrows ? { x, width: arrowZone.x + arrowZone.width - x } : spans[i]!;
    const font = { ...metrics.font, bold: true };
    const label = strip.placeBeside(named, mark.texts, font, i === 0 ? 'left' : 'right');
    const [tall, notch] = [rect.height - 2, rect.height / 4];
    return svg`<g class="time-bookmark is-${mark.style}">
      <path d="M${x} ${rect.y}h${width}v${tall}l${-width / 2} ${-notch}l${-width / 2} ${notch}Z" />
      ${label ? centered(label.block, label.x, rect) : nothing}
    </g>`;
  });
}

function drawWindow({ bars = [], marks = [] }: Lane, rect: Rect, context: LaneContext) {
  const { scale, metrics, options } = context;
  const drawBar = (bar: Bar) => {
    const span = spanOf(bar, rect, scale.xFromPresent);
    const label = fit(
      bar.texts,
      metrics.font,
      span.width - 8 - (bar === bars.at(-1) ? CLOCK_RADIUS : 0),
    );
    if (span.width <= 0) return nothing;
    return svg`<g class="time-window is-${bar.style}">
      ${box({ ...rect, ...span }, 5, 'cluster-box')}
      ${label ? centered(label, span.x + 5, rect) : nothing}
    </g>`;
  };
  const drawClock = (clock: Mark) => {
    const right = rect.x + rect.width;
    const [x, y] = [clamp(scale.xFromPresent(clock.atMs), rect.x, right), rect.y + rect.height / 2];
    const font = { ...metrics.font, bold: true };
    const beside = fit(clock.texts, font, right - x - CLOCK_RADIUS - 4);
    const above = beside ? undefined : fit(clock.texts, font, x - scale.x(scale.nowMs) - 40);
    return part({ id: clock.id!, className: `time-clock is-${clock.style}` }, options, [
      svg`<circle cx=${x} cy=${y} r=${CLOCK_RADIUS} /><path d="M${x} ${y - 7}v7l4 3" />`,
      beside ? centered(beside, x + CLOCK_RADIUS + 4, rect) : nothing,
      above ? text(above, { x: x + CLOCK_RADIUS, y: rect.y - above.height - 3 }, 'end') : nothing,
    ]);
  };
  return [bars.map(drawBar), marks.map(drawClock)];
}

const drawers = {
  values: drawBars,
  notes: drawBars,
  records: drawRecords,
  cards: drawCards,
  bookmark: drawBookmarks,
  window: drawWindow,
};

export function drawLane(lane: Lane, rect: Rect, context: LaneContext): unknown {
  const content = drawers[lane.kind](lane, rect, context);
  return part({ id: lane.id, className: 'time-lane' }, context.options, content);
}
