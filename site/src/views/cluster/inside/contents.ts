// Lays out the contents of the open controller's expanded part.

import type { Inside, Part } from '../../../gen/diagram.ts';
import { drawItems, stackItems, versionsByID } from '../items.ts';
import { compact } from '../metrics.ts';
import { PADDING } from '../panels/body.ts';
import { minWidth } from '../widths.ts';
import { layoutMachines } from './machines.ts';
import type { Contents } from './parts-layout.ts';
import { layoutEventQueue, layoutRequestQueues } from './queues.ts';
import { layoutTable } from './table.ts';

/** The share of the width that the cache's table takes beside other values. */
const TABLE_SHARE = 0.6;
const MAX_ITEM_WIDTH = 440;

function layoutCache(versions: Part[], width: number): Contents<Part> {
  const tables = versions.flatMap((part) => part.table ?? []);
  const items = versionsByID(versions.map((part) => part.items));
  const isBeside = tables.length > 0 && items.length > 0 && width >= minWidth.sideBySide;
  const tableWidth = isBeside ? TABLE_SHARE * width : width;
  const table = tables[0] && layoutTable(tables, tableWidth);
  const itemWidth = Math.min(
    MAX_ITEM_WIDTH,
    isBeside ? width - tableWidth - PADDING : width - 2 * PADDING,
  );
  const at = isBeside
    ? { x: tableWidth, y: PADDING }
    : { x: (width - itemWidth) / 2, y: table?.height ?? PADDING };
  const metrics = table ? compact : { ...compact, text: 16, padding: 12 };
  const { slots, bottom } = stackItems(items, at, itemWidth, metrics);
  return {
    height: Math.max(table?.height ?? 0, items.length > 0 ? bottom + PADDING - compact.gap : 0),
    draw: (before, after, progress, options) => [
      table?.draw(before.table, after.table, progress),
      drawItems(after.items, slots, metrics, options),
    ],
  };
}

function layoutPart(versions: Part[], width: number): Contents<Part> {
  const { queue, channels } = versions[0]!;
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
    const { height, queues, draw } = layoutRequestQueues(
      versions.map((part) => part.channels!),
      width,
    );
    return {
      height,
      queues,
      draw: (before, after, progress) => draw(before.channels!, after.channels!, progress),
    };
  }
  return layoutCache(versions, width);
}

/** Makes room for the contents of the part with an index in every frame of a scene. */
export function layoutContents(
  frames: Inside[],
  index: number,
  width: number,
  subjects?: string[],
): Contents {
  const own = ({ parts }: Inside): Part => parts[index]!;
  if (own(frames[0]!).machine) return layoutMachines(frames, own(frames[0]!).id, width, subjects);
  const contents = layoutPart(frames.map(own), width);
  return {
    ...contents,
    draw: (before, after, ...rest) => contents.draw(own(before), own(after), ...rest),
  };
}
