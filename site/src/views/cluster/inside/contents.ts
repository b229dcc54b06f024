// Lays out the contents of the open controller's expanded part.

import { nothing, svg } from 'lit-html';
import type { Part } from '../../../gen/diagram.ts';
import { drawItems, stackItems, versionsByID } from '../items.ts';
import { compact } from '../metrics.ts';
import { largest, PADDING } from '../panels/body.ts';
import { layoutMachine } from '../panels/machine.ts';
import { tokensOf } from '../panels/tokens.ts';
import type { DrawOptions } from '../part.ts';
import { layoutEventQueue, layoutRequestQueues } from './queues.ts';
import { layoutTable } from './table.ts';

export interface Contents {
  height: number;
  /** Draws the part at the origin, `progress` (0 to 1) of the way through a change. */
  draw(before: Part, after: Part, progress: number, options: DrawOptions): unknown;
}

const MIN_WIDTH_SIDE_BY_SIDE = 700;
/** The share of the width that the partition state machine has, with or without an election beside it. */
const MACHINE_SHARE = 0.5;
const MAX_ITEM_WIDTH = 440;
/** More tokens than this need the whole width. */
const MAX_TOKENS_BESIDE = 90;

function shifted(x: number, y: number, content: unknown): unknown {
  return svg`<g transform="translate(${x} ${y})">${content}</g>`;
}

function layoutStates(versions: Part[], width: number): Contents {
  const machines = versions.map((part) => part.machine!);
  const tables = versions.flatMap((part) => part.table ?? []);
  const isFew = largest(machines.map((machine) => tokensOf(machine).length)) <= MAX_TOKENS_BESIDE;
  const isBeside = machines[0]!.kind === 'partition' && width >= MIN_WIDTH_SIDE_BY_SIDE && isFew;
  const machineWidth = isBeside ? width * MACHINE_SHARE : width;
  const machine = layoutMachine(machines, machineWidth);
  const table = tables[0] && layoutTable(tables, isBeside ? width - machineWidth : width);
  const height = Math.max(machine.height, table?.height ?? 0);
  return {
    height,
    draw(before, after, progress) {
      const hasMoved =
        JSON.stringify(before.machine!.transitions) !== JSON.stringify(after.machine!.transitions);
      const states = shifted(
        0,
        (height - machine.height) / 2,
        machine.draw(before.machine!, after.machine!, progress),
      );
      const election = after.table ? table?.draw(before.table, after.table, progress) : undefined;
      if (isBeside) return [states, shifted(machineWidth, 0, election ?? nothing)];
      // There is room for only one. The machine has it while a token moves, and after the result has
      // been applied, unless the election is this scene's point.
      const isApplied = after.machine!.transitions?.some(({ to }) => to === 'OnlinePartition');
      const isPoint = isFew && !versions[0]!.table;
      return election && (isPoint || !isApplied) && !(hasMoved && progress < 1) ? election : states;
    },
  };
}

function layoutCache(versions: Part[], width: number): Contents {
  const tables = versions.flatMap((part) => part.table ?? []);
  const items = versionsByID(versions.map((part) => part.items));
  const isBeside = tables.length > 0 && items.length > 0 && width >= MIN_WIDTH_SIDE_BY_SIDE;
  const tableWidth = isBeside ? 0.6 * width : width;
  const table = tables[0] && layoutTable(tables, tableWidth);
  const itemWidth = Math.min(
    MAX_ITEM_WIDTH,
    isBeside ? width - tableWidth - PADDING : width - 2 * PADDING,
  );
  const at = isBeside
    ? { x: tableWidth, y: PADDING }
    : { x: (width - itemWidth) / 2, y: table?.height ?? PADDING };
  const { slots, bottom } = stackItems(
    items,
    at,
    itemWidth,
    table ? compact : { ...compact, text: 16, padding: 12 },
  );
  return {
    height: Math.max(table?.height ?? 0, items.length > 0 ? bottom + PADDING - compact.gap : 0),
    draw: (before, after, progress, options) => [
      table?.draw(before.table, after.table, progress),
      drawItems(
        after.items,
        slots,
        table ? compact : { ...compact, text: 16, padding: 12 },
        options,
      ),
    ],
  };
}

/** Makes room for a part's contents in every frame of a scene. */
export function layoutContents(versions: Part[], width: number): Contents {
  const { queue, channels, machine } = versions[0]!;
  if (queue) {
    const { height, draw } = layoutEventQueue(
      versions.map((part) => part.queue!),
      width,
    );
    return {
      height,
      draw: (before, after, progress) => draw(before.queue!, after.queue!, progress),
    };
  }
  if (channels) {
    const { height, draw } = layoutRequestQueues(
      versions.map((part) => part.channels!),
      width,
    );
    return {
      height,
      draw: (before, after, progress) => draw(before.channels!, after.channels!, progress),
    };
  }
  return machine ? layoutStates(versions, width) : layoutCache(versions, width);
}
