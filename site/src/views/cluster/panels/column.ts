// Arranges the partition's or the replica's state machine. Both are a column of NonExistent, New, Online and
// Offline, with vertical arrows that leave room for their labels. The replica's deletion states hang off it.
// No two edges cross. Which states and edges exist comes from the scene.

import type { Machine } from '../../../gen/diagram.ts';
import { clamp, type Rect, type Route } from '../geometry.ts';
import { minWidth } from '../widths.ts';
import type { Arrangement, Slot } from './arrangements.ts';

/** The row of each state, by label. They are listed in the order in which a miniature stacks them. */
export const ROWS: Record<string, number> = {
  NonExistent: 0,
  New: 1,
  Online: 2,
  Offline: 3,
  DeletionStarted: 3,
  DeletionIneligible: 4,
  DeletionSuccessful: 0,
};
const SECOND_COLUMN = ['DeletionStarted', 'DeletionSuccessful'];

/** The height of a state, and of the gaps above and below Online. The latter have two labels each. */
export interface Spacing {
  state: number;
  upperGap: number;
  lowerGap: number;
}

export const spacings = {
  figure: { state: 38, upperGap: 56, lowerGap: 62 },
  few: { state: 42, upperGap: 48, lowerGap: 56 },
  many: { state: 36, upperGap: 28, lowerGap: 36 },
  enlarged: { state: 30, upperGap: 26, lowerGap: 38 },
  phone: { state: 28, upperGap: 22, lowerGap: 36 },
  unlabeled: { state: 36, upperGap: 20, lowerGap: 18 },
};

/** The partition's share of the width beside a table, or beside a machine that may have a second column. */
export const PARTITION_SHARE = 0.4;
/** The widths of a state, of the labels on either side of the column, and of the gap to the second column. */
const WIDTHS = { state: 168, maxState: 230, labels: 98, between: 92 };
/** The same where two columns share a phone. Their names then take two lines. */
const CRAMPED = { state: 144, labels: 26, stateHeight: 36 };
const MARGIN = 8;
const [TITLE_WIDTH, TITLE_HEIGHT] = [82, 22];
/** The least room beside a column, for an edge that passes it. */
const SIDE_ROOM = 30;
/** Half the distance between two opposite arrows, and the size of a loop. */
const [PAIR, LOOP] = [10, 18];
/** The distance of a label from its edge, and of a horizontal edge from the top or bottom of its state. */
const INSET = 7;
const TWO_LINES = 36;

export function rowsOf(machines: Machine[]): number[] {
  return [
    ...new Set(machines.flatMap(({ states }) => states.map(({ label }) => ROWS[label]!))),
  ].sort();
}

export function hasSecondColumn({ states }: Machine): boolean {
  return states.some(({ label }) => SECOND_COLUMN.includes(label));
}

/** Returns the labels of the states at the ends of an edge, as in "Online>Offline". */
export function nameOfEdge({ states }: Machine, edge: string): string {
  return edge
    .split('>')
    .map((end) => states.find(({ id }) => id === end)!.label)
    .join('>');
}

/** Returns the route of each edge and the room for its label, by name. `box` returns the place of a state. */
function edgePlans(box: (label: string) => Rect, axis: number, width: number, names: string[]) {
  const { x: left, width: stateWidth, height } = box('Online');
  const [right, second] = [left + stateWidth, box('DeletionStarted')];
  const secondAxis = second.x + second.width / 2;
  const [outerLeft, outerRight] = [MARGIN / 2, width - MARGIN];
  const inner = right + Math.min(WIDTHS.between, Math.abs(second.x - right)) / 2;
  // A label reaches as far as the next vertical line.
  const limit = names.includes('DeletionStarted>DeletionSuccessful') ? secondAxis : outerRight;
  const innerLimit = names.includes('New>Offline') ? inner : limit - MARGIN / 2;
  const top = (label: string): number => box(label).y;
  const low = (label: string): number => top(label) + height - INSET;
  const path = (...points: [number, number][]): Route => points.map(([x, y]) => ({ x, y }));
  const slot = (from: number, to: number, y: number, height: number): Slot => ({
    x: Math.min(from, to),
    width: Math.abs(to - from),
    y,
    height,
    side: to < from ? 'left' : 'right',
  });
  const above = (from: number, to: number, y: number): Slot => ({
    ...slot(from, to, y - TWO_LINES - 2, TWO_LINES),
    side: 'above',
  });
  const vertical = (from: string, to: string, x: number, reach: number): [Route, Slot] => {
    const [upper, lower] = [Math.min(top(from), top(to)) + height, Math.max(top(from), top(to))];
    const down = path([x, upper], [x, lower]);
    const start = x + Math.sign(reach - x) * (INSET + 3);
    return [top(from) < top(to) ? down : down.reverse(), slot(start, reach, upper, lower - upper)];
  };
  const loop = (of: string): [Route, Slot] => [
    path(
      [left, top(of) + INSET],
      [left - LOOP, top(of) + INSET],
      [left - LOOP, low(of)],
      [left, low(of)],
    ),
    slot(left - LOOP - 3, outerLeft + 1, top(of) + (height - TWO_LINES) / 2, TWO_LINES),
  ];
  const overOnline = top('Online') - LOOP + 4;
  const plans: Record<string, [Route, Slot]> = {
    'NonExistent>New': vertical('NonExistent', 'New', axis, limit),
    'New>Online': vertical('New', 'Online', axis, innerLimit),
    'Online>Offline': vertical('Online', 'Offline', axis - PAIR, MARGIN),
    'Offline>Online': vertical('Offline', 'Online', axis + PAIR, innerLimit),
    'Online>Online': loop('Online'),
    'Offline>Offline': loop('Offline'),
    'New>Offline': [
      path(
        [right, low('New')],
        [inner, low('New')],
        [inner, top('Offline') + INSET],
        [right, top('Offline') + INSET],
      ),
      above(right + INSET, limit, low('New')),
    ],
    'Offline>NonExistent': [
      path(
        [right, low('Offline')],
        [outerRight, low('Offline')],
        [outerRight, low('NonExistent')],
        [right, low('NonExistent')],
      ),
      above(right + 2 * INSET, width - 4, low('NonExistent')),
    ],
    'Offline>DeletionIneligible': vertical('Offline', 'DeletionIneligible', axis - PAIR, MARGIN),
    'DeletionIneligible>Offline': vertical(
      'DeletionIneligible',
      'Offline',
      axis + PAIR,
      axis + WIDTHS.labels,
    ),
    'DeletionIneligible>Online': [
      path(
        [left, low('DeletionIneligible')],
        [outerLeft, low('DeletionIneligible')],
        [outerLeft, overOnline],
        [left + LOOP, overOnline],
        [left + LOOP, top('Online')],
      ),
      above(MARGIN, left - 2, overOnline),
    ],
    'Offline>DeletionStarted': [
      path([right, low('Offline')], [second.x, low('Offline')]),
      slot(
        names.includes('DeletionIneligible>Offline')
          ? Math.max(right, axis + WIDTHS.labels) + 2 * INSET
          : right + 4,
        width,
        second.y + height,
        TWO_LINES / 2,
      ),
    ],
    'DeletionStarted>DeletionIneligible': [
      path(
        [outerRight - LOOP, second.y + height],
        [outerRight - LOOP, low('DeletionIneligible')],
        [right, low('DeletionIneligible')],
      ),
      above(inner, outerRight - LOOP, low('DeletionIneligible')),
    ],
    'DeletionStarted>DeletionSuccessful': vertical(
      'DeletionStarted',
      'DeletionSuccessful',
      secondAxis,
      width,
    ),
    'DeletionSuccessful>NonExistent': [
      path([second.x, low('NonExistent')], [right, low('NonExistent')]),
      above(right + 2 * INSET, second.x, low('NonExistent')),
    ],
  };
  return plans;
}

/** `peers` holds the machines that have the same rows, including this one. */
export function arrangeColumn(
  machine: Machine,
  peers: Machine[],
  width: number,
  spacing: Spacing,
): Arrangement {
  const [rows, isDouble] = [rowsOf(peers), hasSecondColumn(machine)];
  const isCramped = isDouble && width < minWidth.deletionStates;
  const height = Math.max(spacing.state, isCramped ? CRAMPED.stateHeight : 0);
  // A column that may get a second one stays to the left of the room for it.
  const isCentered =
    !isDouble && (machine.kind === 'partition' || rows[0] !== 0 || width < minWidth.deletionStates);
  const room = isCentered
    ? width - 2 * WIDTHS.labels
    : (width - WIDTHS.labels - WIDTHS.between - MARGIN) / 2;
  const stateWidth = isCramped
    ? CRAMPED.state
    : Math.min(clamp(room, WIDTHS.state, WIDTHS.maxState), width - 2 * SIDE_ROOM);
  const isBesideTitle = machine.title && TITLE_WIDTH + stateWidth + SIDE_ROOM <= width;
  const centered = Math.max((width - stateWidth) / 2, isBesideTitle ? TITLE_WIDTH : 0);
  const left = isCentered ? centered : (isCramped ? CRAMPED : WIDTHS).labels;

  const namesOf = (of: Machine): string[] => of.edges.map((edge) => nameOfEdge(of, edge));
  const uses = (name: string): boolean => peers.flatMap(namesOf).includes(name);
  // The title is in the top left corner, unless a state or a label needs that.
  const needsTitleRow = left < TITLE_WIDTH || (uses('Online>Online') && rows[0] !== 0);
  const minOnlineTop = uses('DeletionIneligible>Online')
    ? MARGIN + TITLE_HEIGHT + TWO_LINES + LOOP
    : 0;
  let y = MARGIN + (rows[0] === 0 ? 4 : 0) + (machine.title && needsTitleRow ? TITLE_HEIGHT : 0);
  const tops = new Map<number, number>();
  for (const row of rows) {
    if (row === ROWS.Online) y = Math.max(y, minOnlineTop);
    tops.set(row, y);
    y += height + (row < ROWS.Online! ? spacing.upperGap : spacing.lowerGap);
  }
  const secondLeft = isDouble ? width - MARGIN - stateWidth : width;
  const box = (label: string): Rect => ({
    x: SECOND_COLUMN.includes(label) ? secondLeft : left,
    y: tops.get(ROWS[label]!) ?? 0,
    width: stateWidth,
    height,
  });
  const names = namesOf(machine);
  const plans = edgePlans(box, left + stateWidth / 2, width, names);
  const endsInLabel = isDouble && rows.at(-1) === ROWS.Offline;
  return {
    width,
    height: tops.get(rows.at(-1)!)! + height + (endsInLabel ? TITLE_HEIGHT : MARGIN),
    states: new Map(machine.states.map(({ id, label }) => [id, box(label)])),
    edges: new Map(machine.edges.map((id, i) => [id, plans[names[i]!]![0]])),
    slots: new Map(machine.edges.map((id, i) => [id, plans[names[i]!]![1]])),
  };
}
