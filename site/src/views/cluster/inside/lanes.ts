// Routes the messages that reach or leave the brokers below an open controller. Each set of endpoints has a
// horizontal lane between the controller and the brokers, which carries the labels.

import type { Message } from '../../../gen/diagram.ts';
import {
  around,
  center,
  clamp,
  type Point,
  type Rect,
  type Route,
  type Span,
  sum,
} from '../geometry.ts';
import { isKind, ZOOKEEPER } from '../ids.ts';
import { messageLabel, type PlacedMessage } from '../messages.ts';
import type { Metrics } from '../metrics.ts';

const FIRST_LANE = 4;
const LABEL_GAP = 3;
const ARROW_ROOM = 14;
const PORT_SPACING = 13;
/** How far to the right of the controller a message passes on its way to or from ZooKeeper. */
export const SIDE_WAY = 12;

export interface Lanes {
  /** The least distance from the controller to the brokers. */
  height: number;
  /** ZooKeeper ends at `zookeeper`, and the lanes lie between `top` and `bottom`, less `reserved` pixels. */
  place(zookeeper: Point, top: number, bottom: number, reserved: number): PlacedMessage[];
}

/**
 * Joins the messages that carry one request to different brokers, so that they take one lane and one label. Each key
 * stands for the messages in its value, and has all their receivers.
 */
function byRequest(messages: Message[]): Map<Message, Message[]> {
  const requests: Message[][] = [];
  const look = ({ from, part, kind, text, number, outcome }: Message): string =>
    [from, part, kind, text, number, outcome].join();
  for (const message of messages) {
    const joins = (other: Message): boolean =>
      look(other) === look(message) && !other.to.some((id) => message.to.includes(id));
    const request = message.kind === 'request' && requests.find((same) => same.every(joins));
    if (request) request.push(message);
    else requests.push([message]);
  }
  return new Map(requests.map((same) => [{ ...same[0]!, to: same.flatMap(({ to }) => to) }, same]));
}

/**
 * `endOf` returns the column of the part or the broker at one end of a message, given the ID of the other end.
 * It returns nothing for ZooKeeper.
 */
export function routeLanes(
  all: Message[],
  endOf: (message: Message, id: string, other: string) => Rect | undefined,
  avoid: Span,
  span: Span,
  metrics: Metrics,
): Lanes {
  const requests = byRequest(all);
  const messages = [...requests.keys()];
  const key = ({ from, to, part }: Message): string => `${from}>${to} ${part}`;
  const groups = [...new Set(messages.map(key))].map((k) => messages.filter((m) => key(m) === k));
  // The same short message from several brokers takes one lane, with a label above each sender.
  const isFanIn =
    groups.length > 1 &&
    groups.every(
      ([m, ...more]) =>
        more.length === 0 &&
        m!.text === messages[0]!.text &&
        m!.to[0] === messages[0]!.to[0] &&
        messageLabel(m!, span.width, metrics).width <= (endOf(m!, m!.from, m!.to[0]!)?.width ?? 0),
    );
  const firstLane = isKind(messages[0]?.to[0] ?? '', 'controller') ? ARROW_ROOM : FIRST_LANE;
  let y = firstLane;
  const lanes = groups.map((group, i) => {
    const first = group[0]!;
    const offset = isFanIn ? 0 : (i - (groups.length - 1) / 2) * PORT_SPACING;
    const portOf = (id: string, other: string): number => {
      const end = endOf(first, id, other);
      if (!end) return span.x + span.width + SIDE_WAY;
      // The lower a lane is, the farther it reaches, so the lines of a fan do not cross.
      const isPart = first.part && isKind(id, 'controller');
      return center(end).x + clamp(isPart ? offset : offset + 6, -end.width / 3, end.width / 3);
    };
    const sources = first.to.map((id) => portOf(first.from, id));
    const [from, to] = [sources[0]!, first.to.map((id) => portOf(id, first.from))];
    const labels = group.map((message) => messageLabel(message, span.width, metrics));
    const width = sum(labels.map((label) => label.width + LABEL_GAP));
    const cuts = [...sources, ...to].sort((a, b) => a - b);
    // Across a branch, each label of a row would seem to be for one receiver.
    const isRow = cuts.some((x, j) => width + 16 <= x - cuts[j - 1]!);
    const blockWidth = isRow ? width : Math.max(...labels.map((label) => label.width));
    // Labels go in the widest stretch between the lines that leave the lane, or else across them.
    const stretches = cuts.slice(1).map((x, j) => ({ x: cuts[j]!, width: x - cuts[j]! }));
    const fitting = stretches.filter((stretch) => stretch.width >= blockWidth + 16);
    const middles = [
      ...fitting
        .map((stretch) => stretch.x + stretch.width / 2)
        .sort((a, b) => Math.abs(a - from) - Math.abs(b - from)),
      (cuts[0]! + cuts.at(-1)!) / 2,
      // Right beside the neck, if the lane passes there.
      ...[avoid.x + avoid.width + LABEL_GAP, avoid.x - LABEL_GAP]
        .filter((x) => cuts[0]! < x && x < cuts.at(-1)!)
        .map((x) => x + (Math.sign(x - avoid.x) * blockWidth) / 2),
    ];
    const lefts = middles.map((x) =>
      clamp(x - blockWidth / 2, span.x, span.x + span.width - blockWidth),
    );
    let x =
      lefts.find((left) => left > avoid.x + avoid.width || left + blockWidth < avoid.x) ??
      lefts[0]!;
    if (isFanIn) [x, y] = [around(from, blockWidth, span).x, firstLane];
    const line = y + labels[0]!.height / 2;
    const placed = labels.map((label) => {
      const rect = { ...label, x: isRow ? x : x + (blockWidth - label.width) / 2, y };
      if (isRow) x += label.width + LABEL_GAP;
      else y += label.height + LABEL_GAP;
      return rect;
    });
    y = Math.max(...placed.map((label) => label.y + label.height)) + LABEL_GAP;
    return { group, from, sources, to, line, labels: placed };
  });
  const height =
    groups.length > 0
      ? y + ARROW_ROOM - (groups.length === 1 || isFanIn ? firstLane - FIRST_LANE : 0)
      : 0;

  return {
    height,
    place: (zookeeper, top, bottom, reserved) =>
      lanes.flatMap(({ group, from, sources, to, line, labels }) => {
        const shift = top + (bottom - reserved - top - height) / 2;
        const first = group[0]!;
        const leg = (id: string, x: number): Route => {
          const start = { x, y: line + shift };
          if (id === ZOOKEEPER) return [start, { x, y: zookeeper.y }, zookeeper];
          return [start, { x, y: first.part && isKind(id, 'controller') ? top : bottom }];
        };
        const routes = first.to.map((id, i) => [
          ...leg(first.from, sources[i]!).reverse(),
          ...leg(id, to[i]!),
        ]);
        return group.flatMap((request, i) => {
          const label = { ...labels[i]!, y: labels[i]!.y + shift };
          const x = clamp(from, span.x + label.width / 2, span.x + span.width - label.width / 2);
          return requests.get(request)!.map((message, j) => ({
            message,
            routes: message.to.map((id) => routes[first.to.indexOf(id)]!),
            label,
            origin: { x, y: center(label).y },
            sharesLabel: j > 0,
          }));
        });
      }),
  };
}
