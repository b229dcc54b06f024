// Lays out the expanded state machines. They stand side by side, unless an election's table takes the place of the
// replicas', and are enlarged while the deletion states have yet to appear. A phone stacks them if the scene uses only
// two states of each, and otherwise shows one. It shows the table instead, unless the machine is a subject.

import { nothing, svg } from 'lit-html';
import type { Inside, Machine, Part, Table } from '../../../gen/diagram.ts';
import type { Rect } from '../geometry.ts';
import { PARTITION_STATES, REPLICA_STATES } from '../ids.ts';
import { type Arrangement, edgeId } from '../panels/arrangements.ts';
import { bottom, REGULAR } from '../panels/body.ts';
import {
  arrangeColumn,
  hasSecondColumn,
  PARTITION_SHARE,
  rowsOf,
  type Spacing,
  spacings,
} from '../panels/column.ts';
import { fitsBeside } from '../panels/labels.ts';
import { layoutMachine } from '../panels/machine.ts';
import { MAX_NAMED, tokensOf } from '../panels/tokens.ts';
import { isPhone, minWidth } from '../widths.ts';
import { drawAt } from './make-way.ts';
import { usedStates } from './miniature-machine.ts';
import type { Contents } from './parts-layout.ts';
import { layoutTable } from './table.ts';

/** It gives the labels the size of a step's prose. */
const ENLARGEMENT = 18 / REGULAR.size;

function hasTokens(machine: Machine): boolean {
  return tokensOf(machine).length > 0;
}

function partIn({ parts }: Inside, id: string): Part {
  return parts.find((part) => part.id === id)!;
}

/** Returns the elections of a scene if they are its point. Otherwise the moves through the machines are. */
function electionsIn(versions: Part[]): Table[] {
  const tables = versions.flatMap((part) => part.table ?? []);
  const { machine, table } = versions.at(-1)!;
  const isNew = JSON.stringify(table) !== JSON.stringify(versions[0]!.table);
  return !machine!.transitions || (isNew && tokensOf(machine!).length <= MAX_NAMED) ? tables : [];
}

/** Returns a machine with the states of all its versions, since a token can appear in one without an edge. */
function whole(versions: Machine[]): Machine {
  const states = new Map(
    versions.flatMap(({ states }) => states).map((state) => [state.id, state]),
  );
  return { ...versions.at(-1)!, states: [...states.values()] };
}

/** Returns a machine with only the two states that a scene uses, or nothing if it uses more or none. */
function twoStates(versions: Machine[]): Machine | undefined {
  const machine = whole(versions);
  const moves = versions.flatMap(({ transitions = [], failure }) =>
    transitions.concat(failure ?? []),
  );
  const used = new Set([
    ...moves.flatMap(({ from, to }) => [from, to]),
    ...versions.flatMap(usedStates),
  ]);
  const usual = machine.states.filter(({ style }) => style).map(({ id }) => id);
  const ids = [...used].every((id) => usual.includes(id)) ? usual : [...used];
  const states = machine.states.filter(({ id }) => ids.includes(id));
  const needed = [...moves.map(edgeId), ids.join('>'), [...ids].reverse().join('>')];
  const reduced = {
    ...machine,
    states,
    edges: machine.edges.filter((edge) => needed.includes(edge)),
  };
  return used.size > 0 && ids.length <= 2 && !hasSecondColumn(reduced) ? reduced : undefined;
}

/** How the machines share the card. */
interface Plan {
  /** The machines to draw, by the ID of their part. */
  shapes: Map<string, Machine>;
  spacing: Spacing;
  /** The width of the left half, if the card is divided that way. Otherwise the machines are stacked. */
  divide?: number;
  scale?: number;
}

function widePlan(all: Map<string, Machine[]>, hasTable: boolean, width: number): Plan {
  const ids = hasTable ? [PARTITION_STATES] : [...all.keys()];
  const shapes = new Map(ids.map((id) => [id, whole(all.get(id)!)]));
  const rows = rowsOf([...shapes.values()]).length;
  if (rows > 3 && all.get(REPLICA_STATES)?.some(({ partial }) => partial)) {
    // The partition's machine keeps its place when a table takes that of the replicas'.
    const divide = Math.min(width / 2, width - minWidth.largeTable);
    return { shapes, divide, spacing: spacings.enlarged, scale: ENLARGEMENT };
  }
  const isUneven = rows > 3 || hasTable || [...shapes.values()].some(hasSecondColumn);
  const divide = Math.round(width * (isUneven ? PARTITION_SHARE : 0.5));
  return { shapes, divide, spacing: spacings[rows > 2 ? 'many' : 'few'] };
}

function narrowPlan(all: Map<string, Machine[]>, expanded: string, width: number): Plan {
  const shapesOf = (reduce: (versions: Machine[]) => Machine | undefined) =>
    new Map([...all].map(([id, versions]) => [id, reduce(versions)!]));
  const versions = [...all.values()].flat();
  if (!versions.some(hasTokens)) {
    // With nothing to follow, the subject is the pair of machines.
    const needsWidth = versions.some((m) => hasSecondColumn(m) || Object.keys(m.labels ?? {})[0]);
    return needsWidth || all.size === 1
      ? { shapes: shapesOf(whole), spacing: spacings.many }
      : { shapes: shapesOf(whole), spacing: spacings.phone, divide: width / 2 };
  }
  const isStack = [...all.values()].every(twoStates);
  const shapes = shapesOf(isStack ? twoStates : whole);
  // A machine that is alone is named by its tab.
  const alone = new Map([[expanded, { ...shapes.get(expanded)!, title: '' }]]);
  const usual = spacings[rowsOf([...alone.values()]).length > 2 ? 'many' : 'few'];
  return {
    shapes: isStack && all.size > 1 ? shapes : alone,
    spacing: isStack || isPhone(width) ? spacings.phone : usual,
  };
}

/** Leaves out the earlier causes that have no room beside their arrows, because a legend would add height. */
function withFittingLabels(shape: Machine, arrangement: Arrangement): Machine {
  const fits = ([edge, texts]: [string, string[]]) => fitsBeside(edge, texts, arrangement);
  return { ...shape, labels: Object.fromEntries(Object.entries(shape.labels ?? {}).filter(fits)) };
}

/**
 * Makes room for the machines in every frame of a scene, while the one with an ID is expanded. `subjects` are those
 * of the scene.
 */
export function layoutMachines(
  frames: Inside[],
  expanded: string,
  width: number,
  subjects: string[] = [],
): Contents {
  const versionsOf = (id: string): Machine[] => frames.flatMap((f) => partIn(f, id).machine ?? []);
  const isWide = width >= minWidth.twoMachines;
  const elections =
    expanded === PARTITION_STATES ? electionsIn(frames.map((f) => partIn(f, expanded))) : [];
  const hasTable = elections.length > 0 && (isWide || !subjects.includes(expanded));
  const ids = elections.length > 0 && !isWide ? [expanded] : [PARTITION_STATES, REPLICA_STATES];
  const all = new Map(ids.map((id) => [id, versionsOf(id)] as const).filter(([, v]) => v[0]));
  const plan = isWide ? widePlan(all, hasTable, width) : narrowPlan(all, expanded, width);
  const { spacing, divide = 0, scale = 1 } = plan;
  const shapes = hasTable && !isWide ? new Map<string, Machine>() : plan.shapes;

  const panels = new Map<string, Rect>();
  const machines = [...shapes].map(([id, full]) => {
    const span =
      divide && id === PARTITION_STATES
        ? { x: 0, width: divide }
        : { x: divide, width: width - divide };
    const peers = divide ? [...shapes.values()] : [full];
    const arrangement = arrangeColumn(full, peers, span.width / scale, spacing);
    const shape = !isWide && hasTokens(full) ? withFittingLabels(full, arrangement) : full;
    const body = layoutMachine(shape, arrangement);
    const at = { x: span.x, y: divide ? 0 : bottom([...panels.values()]) };
    panels.set(id, { ...span, ...at, height: Math.ceil(body.height * scale) });
    return { id, at, scale, shape, arrangement, body };
  });
  const table = hasTable ? layoutTable(elections, width - divide) : undefined;
  const height = Math.max(bottom([...panels.values()]), table?.height ?? 0);

  /** Until the election, the candidates wait for their turns. */
  const drawTable = ({ table: before }: Part, { table: after }: Part, progress: number) =>
    svg`<g transform="translate(${divide} ${(height - table!.height) / 2})">
      ${after ? table!.draw(before, after, progress) : table!.draw(undefined, elections[0], 0)}
    </g>`;
  const border = divide ? `M${divide} 0V${height}` : `M0 ${panels.get(REPLICA_STATES)?.y}H${width}`;
  return {
    height,
    panels: machines[0]?.shape.title ? panels : undefined,
    machines: isWide ? machines : undefined,
    omitsElection: elections.length > 0 && !hasTable,
    isTall: isWide && rowsOf([...shapes.values()]).length > 3,
    draw: (before, after, progress) => [
      machines.map((placed) => {
        const [from, to] = [before, after].map((frame) => partIn(frame, placed.id).machine);
        return drawAt(placed, placed.body.draw(from!, to!, progress));
      }),
      machines.length > 1 ? svg`<path class="inside-divider" d=${border} />` : nothing,
      table ? drawTable(partIn(before, expanded), partIn(after, expanded), progress) : nothing,
    ],
  };
}
