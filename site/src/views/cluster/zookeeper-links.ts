// Routes the sessions and messages between ZooKeeper and the nodes below it. Each node has one
// vertical wire per direction, but a response returns on that of its request.
// The labels are stacked along the arrows without overlapping.

import type { Message, Node } from '../../gen/diagram.ts';
import {
  type ButtonGroup,
  layoutRequestButton,
  type PartButton,
  requestButtonSize,
  requestTarget,
} from './buttons.ts';
import { around, center, clamp, type Rect, type Route, type Size, type Span } from './geometry.ts';
import { registrationOf } from './ids.ts';
import type { Slots } from './items.ts';
import { messageLabel, type PlacedMessage } from './messages.ts';
import { type Metrics, narrow } from './metrics.ts';
import type { Endpoint } from './nodes.ts';
import { type PlacedSession, sessionLabel } from './sessions.ts';
import type { TimedMessage } from './turns.ts';

/** The length of arrow that stays visible at either end. */
const ARROW_ROOM = 19;
const NARROW_ARROW_ROOM = 14;
const LABEL_GAP = 4;
/** The space beside a label with two halves, which would otherwise seem to go on into its neighbor. */
const PAIR_CLEARANCE = 14;

/** How far from its middle a node has two wires, as a share of its width: among others, and if it alone has any. */
const [WIRE_OFFSET, LONE_WIRE_OFFSET] = [0.25, 0.38];
/** How much of the way to the next wire a label may take. */
const [FULL_REACH, HALF_REACH] = [0.95, 0.48];

/** Identical messages share a label only if that saves at least this much height. */
const WORTH_SHARING = 45;

interface Arrow {
  message: TimedMessage;
  x: number;
  up: boolean;
  /** The box of the node at its lower end. */
  node: Rect;
}

function isInTwoScenes({ outcome, legs, response }: TimedMessage): boolean {
  return (response?.outcome ?? outcome) === 'pending' || legs[0]?.from === 'midway';
}

function placeArrows(messages: Message[], endpoints: Map<string, Endpoint>): Arrow[] {
  const links = messages.map((message) => {
    const up = endpoints.has(message.from);
    return { message, up, node: endpoints.get(up ? message.from : message.to[0]!)!.node };
  });
  return links.map(({ message, up, node }) => {
    const twoWay = links.some((other) => other.node === node && other.up !== up);
    const isAlone = links.every((other) => other.node === node);
    // A message that spans two scenes needs the same place in both, whatever else they show.
    const spansScenes = links.some((other) => other.node === node && isInTwoScenes(other.message));
    let share = twoWay ? LONE_WIRE_OFFSET : 0;
    if (spansScenes || (twoWay && !isAlone)) share = WIRE_OFFSET;
    const offset = node.width * share;
    const isOnRequestWire = up || (message.kind === 'response' && isInTwoScenes(message));
    return { message, up, node, x: center(node).x + (isOnRequestWire ? -offset : offset) };
  });
}

type StackedLabel = Rect & { wording: string; clearance: number };

/**
 * Places a label at x, below the placed labels that it would overlap, and adds it to them. Labels
 * with the same wording need no order, so they fill gaps instead of forming a long staircase.
 */
function stack<T extends Size>(
  placed: StackedLabel[],
  label: T,
  x: number,
  wording = '',
  clearance = 0,
): T & Rect {
  const inTheWay = placed.filter((other) => {
    const gap = Math.max(other.x - x - label.width, x - other.x - other.width);
    return gap < Math.max(clearance, other.clearance);
  });
  const below = (other: Rect): number => other.y + other.height + LABEL_GAP;
  let y = Math.max(0, ...inTheWay.filter((other) => other.wording !== wording).map(below));
  for (const other of inTheWay.sort((a, b) => a.y - b.y)) {
    if (other.y < y + label.height + LABEL_GAP) y = Math.max(y, below(other));
  }
  const rect = { ...label, x, y, wording, clearance };
  placed.push(rect);
  return rect;
}

/** Returns the arrows that say the same as `arrow` at the same time, including itself. */
function identicalTo(arrow: Arrow, arrows: Arrow[]): Arrow[] {
  const key = ({ up, message }: Arrow) =>
    [up, message.number, message.outcome, message.text, message.response?.text].join();
  const same = arrows.filter((other) => key(other) === key(arrow));
  const xs = same.map(({ x }) => x);
  // A shared label would seem to belong to every arrow that it crosses in the same direction.
  const crossesOthers = arrows.some(
    ({ up, x }) => up === arrow.up && !xs.includes(x) && Math.min(...xs) < x && x < Math.max(...xs),
  );
  return crossesOthers ? [arrow] : same;
}

/** Returns the room around x that extends `reach` of the way to the neighboring lines. */
function roomAround(x: number, lines: number[], reach: number, span: Span): Span {
  const limit = (line: number): number => x + (line - x) * reach;
  const left = Math.max(span.x, ...lines.filter((line) => line < x).map(limit));
  const right = Math.min(span.x + span.width, ...lines.filter((line) => line > x).map(limit));
  return { x: left, width: right - left };
}

/** The distance that an arrow keeps from the corners and sides of cards. */
const CARD_CLEARANCE = 12;
/** The distance between arrows that end side by side, and at most between those that run side by side. */
const PORT_PITCH = 16;
const LANE_PITCH = 11;

/**
 * Returns the x at which an arrow that comes up at x can enter a znode from below, `inset` farther from
 * the corners than necessary, or undefined if other znodes are in the way.
 */
function portOf(x: number, card: Rect, znodes: Slots, inset = 0): number | undefined {
  const margin = CARD_CLEARANCE + inset;
  const [left, right] = [card.x + margin, card.x + card.width - margin];
  const below = [...znodes.values()].filter((other) => other.y > card.y);
  const beside = below.flatMap((other) => [other.x - margin, other.x + other.width + margin]);
  const isFree = (at: number): boolean =>
    below.every(
      (other) => at <= other.x - CARD_CLEARANCE || at >= other.x + other.width + CARD_CLEARANCE,
    );
  return [clamp(x, left, right), ...beside]
    .filter((at) => left <= at && at <= right && isFree(at))
    .sort((a, b) => Math.abs(a - x) - Math.abs(b - x))[0];
}

/**
 * Returns the upper end of each arrow's route, going up. It leads to the znode, or only to the edge of
 * ZooKeeper, at y = top, if others are in the way. Arrows that have to turn do so within `room` below
 * that edge, each in its own lane and with its own port, ordered so that they do not cross.
 */
function routesToZnodes(arrows: Arrow[], top: number, room: number, znodes: Slots): Route[] {
  const ends = arrows.map(({ x, message }) => {
    const card = znodes.get(message.znode ?? '');
    const port = card && portOf(x, card, znodes);
    // An arrow that comes up near a corner has to make way for those that turn in from that side.
    const inner = card && portOf(x, card, znodes, 3 * PORT_PITCH);
    return { x, card, port, side: Math.sign(x - (inner ?? port ?? x)) };
  });
  return ends.map(({ x, card, port, side }) => {
    if (!card || port === undefined) return [{ x, y: top }];
    const bottom = card.y + card.height;
    const lines = [...new Set(ends.filter((end) => end.side === side).map((end) => end.x))];
    const lane = lines.filter((other) => (other - x) * side > 0).length;
    const y = top + (lane + 1) * Math.min(LANE_PITCH, room / lines.length);
    const ownPort = portOf(x, card, znodes, lane * PORT_PITCH) ?? port;
    if (ownPort === x) return [{ x, y: bottom }];
    return [
      { x, y },
      { x: ownPort, y },
      { x: ownPort, y: bottom },
    ];
  });
}

export interface ZooKeeperLinks {
  minHeight: number;
  /** Stretches the links from top to bottom, and extends them to their znodes. Buttons are relative to bottom. */
  place(
    top: number,
    bottom: number,
    znodes: Slots,
  ): { messages: PlacedMessage[]; sessions: PlacedSession[]; buttons: ButtonGroup[] };
}

/** Routes each group of messages through the same room. */
export function routeZooKeeperLinks(
  turns: Message[][],
  nodes: Node[][],
  endpoints: Map<string, Endpoint>,
  span: Span,
  metrics: Metrics,
  buttons: PartButton[] = [],
): ZooKeeperLinks {
  const routed = turns.map((turn) => routeTurn(turn, nodes, endpoints, span, metrics, buttons));
  const minHeight = Math.max(...routed.map((links) => links.minHeight));
  const tallest = routed.findIndex((links) => links.minHeight === minHeight);
  return {
    minHeight,
    place(top, bottom, znodes) {
      const placed = routed.map((links) => links.place(top, bottom, znodes));
      return {
        sessions: placed[tallest]!.sessions,
        buttons: placed.flatMap((turn) => turn.buttons),
        messages: placed.flatMap((turn) => turn.messages),
      };
    },
  };
}

function routeTurn(
  messages: Message[],
  nodes: Node[][],
  endpoints: Map<string, Endpoint>,
  span: Span,
  metrics: Metrics,
  buttons: PartButton[],
): ZooKeeperLinks {
  const arrows = placeArrows(messages, endpoints);
  const lines = arrows.map((arrow) => arrow.x);
  const isButton = ({ message }: Arrow): boolean =>
    buttons.some(({ target }) => target === requestTarget(message));

  const arrange = (reach: number, share = false) => {
    const placed: StackedLabel[] = [];
    const sessions = nodes.map((versions) => {
      const nodeID = versions[0]!.id;
      const { node } = endpoints.get(nodeID)!;
      const { x } = center(node);
      // On an arrow, the label of a healthy session would be read as part of the message.
      const isCovered = lines.includes(x);
      const sizes = versions.flatMap(({ session }) =>
        session?.text && !(isCovered && session.state === 'connected')
          ? sessionLabel(session, node.width)
          : [],
      );
      const width = Math.max(...sizes.map((size) => size.width));
      const height = Math.max(...sizes.map((size) => size.height));
      return {
        nodeID,
        x,
        label: sizes[0] && stack(placed, { width, height }, x - width / 2),
      };
    });
    // Equal exchanges look equal, so if one response has to go below its request, all do.
    const isStacked =
      !share &&
      arrows.some(
        ({ message, x }) =>
          messageLabel(message, roomAround(x, lines, reach, span).width, metrics).response
            ?.isBeside === false,
      );
    const placeLabel = (group: Arrow[]) => {
      const xs = group.map((arrow) => arrow.x);
      const spread = Math.max(...xs) - Math.min(...xs);
      const x = Math.min(...xs) + spread / 2;
      const room = spread > 0 ? span : roomAround(x, lines, reach, span);
      const { message } = group[0]!;
      const label = messageLabel(message, room.width, metrics, isStacked);
      label.width = Math.max(label.width, spread + 2 * ARROW_ROOM);
      const bounds = label.width <= room.width ? room : span;
      const clearance = label.response?.isBeside ? PAIR_CLEARANCE : 0;
      return stack(placed, label, around(x, label.width, bounds).x, message.text, clearance);
    };
    // A button stays above its sender, so that the choices stand side by side even on a phone.
    const placeButton = ({ message, node, x }: Arrow) => {
      const size = requestButtonSize(message, node.width);
      const left = around(x, size.width, node).x;
      return stack(placed, { ...messageLabel(message, size.width, metrics), ...size }, left);
    };
    const labels: PlacedMessage['label'][] = [];
    for (const arrow of arrows) {
      if (isButton(arrow)) {
        labels.push(placeButton(arrow));
        continue;
      }
      const group = share && !arrows.some(isButton) ? identicalTo(arrow, arrows) : [arrow];
      labels.push(labels[arrows.indexOf(group[0]!)] ?? placeLabel(group));
    }
    return { sessions, labels, height: Math.max(0, ...placed.map((rect) => rect.y + rect.height)) };
  };

  // Wide labels need fewer lines, but narrow ones fit side by side. Take whichever is shorter.
  const [wide, slim] = [arrange(FULL_REACH), arrange(HALF_REACH)];
  const separate = wide.height <= slim.height ? wide : slim;
  const shared = arrange(FULL_REACH, true);
  const { sessions, labels, height } =
    separate.height - shared.height >= WORTH_SHARING ? shared : separate;

  const arrowRoom = metrics === narrow ? NARROW_ARROW_ROOM : ARROW_ROOM;
  return {
    minHeight: height > 0 ? height + 2 * arrowRoom : ARROW_ROOM + metrics.padding,
    place(top, bottom, znodes) {
      const shift = <T extends Rect>(label: T): T => ({
        ...label,
        y: label.y + (top + bottom - height) / 2,
      });
      const upperEnds = routesToZnodes(
        arrows,
        top,
        (bottom - top - height) / 2 - LABEL_GAP,
        znodes,
      );
      return {
        sessions: sessions.map((s) => {
          const card = znodes.get(registrationOf(s.nodeID));
          const end = card && portOf(s.x, card, znodes) === s.x ? card.y + card.height : top;
          return { ...s, top: end, bottom, label: s.label && shift(s.label) };
        }),
        buttons: arrows.flatMap((arrow, i) => {
          const label = shift(labels[i]!);
          return isButton(arrow)
            ? layoutRequestButton(arrow.message, { ...label, y: label.y - bottom })
            : [];
        }),
        messages: arrows.map(({ message, x, up }, i) => {
          const label = shift(labels[i]!);
          const route = [{ x, y: bottom }, ...upperEnds[i]!];
          if (!up) route.reverse();
          const y = up ? bottom - label.height / 2 : top + label.height / 2;
          const sharesLabel = labels.indexOf(labels[i]!) < i;
          return {
            message,
            label,
            sharesLabel,
            routes: [route],
            origin: { x: center(label).x, y },
          };
        }),
      };
    },
  };
}
