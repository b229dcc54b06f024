// Places the labels that say why a state machine's edges were taken. A cause goes beside its edge
// if there is room. Otherwise only its number does, and the cause goes in a legend below.

import type { Transition } from '../../../gen/diagram.ts';
import type { Rect, Route } from '../geometry.ts';
import { type TextBlock, textWidth, wrap } from '../text.ts';
import { type Arrangement, boundingBox, edgeId } from './arrangements.ts';
import { BOLD, flow, PADDING } from './body.ts';

export interface CauseLabel extends TextBlock, Rect {
  /** The index of the transition. */
  index: number;
}

/** The distance between a label and its edge, which clears the arrowhead. */
const OFFSET = 6;
const MARGIN = 2;

export function placeCauses(
  transitions: Transition[],
  arrangement: Arrangement,
  taken: Rect[] = [],
): CauseLabel[] {
  const { width, height, states, edges } = arrangement;
  const obstacles = [...taken, ...states.values(), ...[...edges.values()].flatMap(segments)];
  const labels: CauseLabel[] = [];
  const legend: (TextBlock & { index: number })[] = [];
  const isFree = (rect: Rect): boolean =>
    rect.x >= MARGIN &&
    rect.x + rect.width <= width - MARGIN &&
    rect.y >= 0 &&
    rect.y + rect.height <= height - 4 &&
    ![...obstacles, ...labels].some((other) => touches(rect, other));

  for (const [index, transition] of transitions.entries()) {
    const route = edges.get(edgeId(transition)) ?? underside(states.get(transition.to)!);
    const place = (blocks: TextBlock[]) =>
      blocks.flatMap((block) => positionsBeside(route, block)).find(isFree);
    const number = `${index + 1}`;
    const isAlone = transitions.length === 1;
    const cause = isAlone ? transition.cause : `${number}. ${transition.cause}`;
    let label = place(wrappings(cause));
    if (!label) {
      legend.push({ ...wrap(cause, BOLD, width - 2 * PADDING), index });
      if (!isAlone) label = place([wrap(number, BOLD)]);
    }
    if (label) labels.push({ ...label, index });
  }
  return [...labels, ...flow(legend, { x: PADDING, y: height, width: width - 2 * PADDING }, 14, 0)];
}

/** Returns a label on one line, and on two lines broken at each of its spaces, last space first. */
function wrappings(label: string): TextBlock[] {
  const whole = wrap(label, BOLD);
  const broken = [...label.matchAll(/ /g)].reverse().map(({ index }) => {
    const lines = [label.slice(0, index), label.slice(index + 1)];
    const width = Math.max(...lines.map((line) => textWidth(line, BOLD)));
    return { ...whole, lines, width, height: 2 * whole.height };
  });
  return [whole, ...broken];
}

/** Returns the place for the label of a crash, which follows no edge: below the state it led to. */
function underside({ x, y, width, height }: Rect): Route {
  return [
    { x, y: y + height },
    { x: x + width * 0.8, y: y + height },
  ];
}

function segments(route: Route): Rect[] {
  return route.slice(1).map((point, i) => boundingBox(route[i]!, point));
}

/** Lists positions on both sides of a route's segments, starting with their midpoints. */
function positionsBeside(route: Route, block: TextBlock): (TextBlock & Rect)[] {
  const longestFirst = segments(route).sort((a, b) => b.width + b.height - a.width - a.height);
  return [0.5, 0.7, 0.3].flatMap((fraction) =>
    longestFirst.flatMap((segment) => {
      const x = segment.x + segment.width * fraction - block.width / 2;
      const y = segment.y + segment.height * fraction - block.height / 2;
      return segment.height === 0
        ? [
            { ...block, x, y: segment.y - OFFSET - block.height },
            { ...block, x, y: segment.y + OFFSET },
          ]
        : [
            { ...block, x: segment.x + OFFSET + MARGIN, y },
            { ...block, x: segment.x - OFFSET - MARGIN - block.width, y },
          ];
    }),
  );
}

function touches(a: Rect, b: Rect): boolean {
  return (
    a.x < b.x + b.width + MARGIN &&
    b.x < a.x + a.width + MARGIN &&
    a.y < b.y + b.height + MARGIN &&
    b.y < a.y + a.height + MARGIN
  );
}
