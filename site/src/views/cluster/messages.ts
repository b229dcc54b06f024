// Draws a message as an arrow with a label, at any point of its journey.

import { nothing, svg } from 'lit-html';
import type { Message } from '../../gen/diagram.ts';
import {
  between,
  center,
  clamp,
  type Point,
  partOf,
  type Rect,
  type Route,
  routeLength,
  type Size,
} from './geometry.ts';
import type { Metrics } from './metrics.ts';
import { centeredText } from './panels/body.ts';
import { type DrawOptions, part } from './part.ts';
import { arrow, box, roundedPath } from './shapes.ts';
import { type TextBlock, textWidth, wrap } from './text.ts';
import { progressAt, statusAt } from './timeline.ts';
import type { TimedMessage } from './turns.ts';

const MAX_UNBROKEN_WIDTH = 220;

/** How far from its receiver a message waits or is lost, at most, in pixels and as a share of its way. */
const MIDWAY_GAP = { length: 60, share: 0.22 };

/** The shares of its way after which the label of a message is opaque, and in its place. */
const LABEL_SHARE = { opaque: 0.05, settled: 0.75 };

/** How long a message stays at full strength after it has arrived. */
const LINGER_MS = 600;

export interface Label extends Size {
  block: TextBlock;
}

/** The label of a request has room for its response, beside it or below it. */
interface MessageLabel extends Label {
  response?: Label & { isBeside: boolean };
}

export interface PlacedMessage {
  message: TimedMessage;
  /** One route per receiver. */
  routes: Route[];
  label: MessageLabel & Rect;
  /** The point from which the label slides to its place. */
  origin: Point;
  /** Whether an identical message draws the label for both. */
  sharesLabel?: boolean;
  /** Whether a dot marks where it starts. */
  hasDot?: boolean;
}

const marks = { ok: '✓\u00a0', error: '✕\u00a0', lost: '✕\u00a0', pending: '' };

/** Order is plain text, because a digit in a circle is a replica. */
export function numbered(number: number | undefined, content: string): string {
  return number ? `${number}.\u00a0${content}` : content;
}

function labelOf(message: Message, maxWidth: number, metrics: Metrics): Label {
  const font = { size: Math.min(metrics.text, 15), bold: true };
  const content = numbered(
    message.number,
    (message.outcome ? marks[message.outcome] : '') + message.text,
  );
  const frame = 2 * Math.max(metrics.padding, 7);
  const longestWord = Math.max(...content.split(/ |(?<=：)/).map((word) => textWidth(word, font)));
  const width = Math.max(maxWidth - frame, Math.min(longestWord, MAX_UNBROKEN_WIDTH));
  const block = wrap(content, font, width);
  return { block, width: block.width + frame, height: block.height + 2 * metrics.gap };
}

/** Sizes a message's label. It exceeds maxWidth rather than break a word. */
export function messageLabel(
  message: TimedMessage,
  maxWidth: number,
  metrics: Metrics,
  isStacked = false,
): MessageLabel {
  const own = labelOf(message, maxWidth, metrics);
  if (!message.response) return own;
  const response = labelOf(message.response, maxWidth, metrics);
  const isBeside = !isStacked && own.width + response.width <= maxWidth;
  const size = isBeside
    ? { width: own.width + response.width }
    : { width: Math.max(own.width, response.width), height: own.height + response.height };
  return { ...own, ...size, response: { ...response, isBeside } };
}

export function isDrawn(message: TimedMessage, time: number): boolean {
  const isReplaced = message.untilMs !== undefined && time >= message.untilMs;
  return statusAt(message, time) !== 'unsent' && !isReplaced;
}

function classOf(message: TimedMessage, time: number): string {
  const style = statusAt(message, time) === 'waiting' ? 'pending' : message.outcome;
  // While the scene plays, a message that has arrived makes way for the next thing to watch.
  const isPast =
    style !== 'pending' &&
    (message.response ?? message).legs.at(-1)!.endMs + LINGER_MS < time &&
    time < Infinity;
  return `cluster-message is-${message.kind} ${style ? `is-${style}` : ''} ${isPast ? 'is-past' : ''}`;
}

function drawRoute(route: Route, message: Message, time: number): unknown {
  const midway = 1 - Math.min(MIDWAY_GAP.share, MIDWAY_GAP.length / routeLength(route));
  const progress = progressAt(message, time, midway);
  const traveled = partOf(route, progress);
  const [start, tip] = [route[0]!, traveled.at(-1)!];
  const status = statusAt(message, time);
  return [
    // A message that does not get there still shows whom it is for.
    message.outcome === 'pending'
      ? svg`<path class="cluster-way" d=${roundedPath(route)} />`
      : nothing,
    arrow(traveled),
    status === 'moving'
      ? svg`<circle class="cluster-tip" cx=${tip.x} cy=${tip.y} r="11" />`
      : nothing,
    // A rejection bounces back from a ripple where the request hit.
    status === 'moving' && message.outcome === 'error'
      ? svg`<circle cx=${start.x} cy=${start.y} r=${8 + 30 * progress} opacity=${0.5 * (1 - progress)} />`
      : nothing,
    status === 'ended' && message.outcome === 'lost'
      ? svg`<path class="cluster-cross" d="M${tip.x - 6} ${tip.y - 6}l12 12m0-12l-12 12" />`
      : nothing,
  ];
}

/** Draws a response on the wire of its request, until it has arrived. */
function drawReturn(route: Route, response: Message, time: number): unknown {
  if (statusAt(response, time) === 'unsent' || progressAt(response, time) === 1) return nothing;
  return svg`<g class="${classOf(response, time)} is-returning">${drawRoute([...route].reverse(), response, time)}</g>`;
}

/** Draws a message's arrows as they are `time` milliseconds into the scene. */
export function drawArrows(
  { message, routes, sharesLabel, hasDot }: PlacedMessage,
  time: number,
  options: DrawOptions,
): unknown {
  if (!isDrawn(message, time)) return nothing;
  const { x, y } = routes[0]![0]!;
  const arrows = routes.map((route) => drawRoute(route, message, time));
  const content = [
    svg`<g class=${classOf(message, time)}>${arrows}${hasDot ? svg`<circle cx=${x} cy=${y} r="5.5" />` : nothing}</g>`,
    message.response ? drawReturn(routes[0]!, message.response, time) : nothing,
  ];
  if (!sharesLabel) return content;
  // Without a label of its own, the message is selected by its arrow.
  const selection = { kind: 'message', message } as const;
  return part({ id: message.id, className: '', selection }, options, content);
}

/** Draws a message's label, which follows the arrow and then stays beside it to be read. */
export function drawLabel(
  { message, label, origin, sharesLabel }: PlacedMessage,
  time: number,
  options: DrawOptions,
): unknown {
  if (!isDrawn(message, time) || sharesLabel) return nothing;
  const progress = progressAt(message, time);
  const { x, y } = between(origin, center(label), Math.min(1, progress / LABEL_SHARE.settled));
  const { width, height, block, response: size } = label;
  const whole = { x: x - width / 2, y: y - height / 2, width, height };
  const piece = (of: Message, className: string, content: unknown) =>
    part({ id: of.id, className, selection: { kind: 'message', message: of } }, options, content);
  const pill = (rect: Rect) =>
    piece(
      message,
      classOf(message, time),
      svg`<g opacity=${clamp(progress / LABEL_SHARE.opaque, 0, 1)}>
      ${box(rect, 14, 'cluster-box')}${centeredText(block, rect)}
    </g>`,
    );
  const { response } = message;
  if (!response || !size) return pill(whole);

  const own = size.isBeside ? { width: width - size.width } : { height: height - size.height };
  const request = { ...whole, ...own };
  if (statusAt(response, time) !== 'ended') return pill({ ...request, x: x - request.width / 2 });
  const rest = size.isBeside
    ? { ...whole, x: whole.x + request.width, width: size.width }
    : { ...whole, y: whole.y + request.height, height: size.height };
  const className = `cluster-response is-${response.outcome ?? 'plain'}`;
  return [
    box(whole, 14, className),
    pill(request),
    piece(response, className, centeredText(size.block, rest)),
  ];
}
