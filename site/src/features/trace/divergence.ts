// Finds the first difference between two traces.

import type { Recording } from '../../engine/recording.ts';

/** The index of the differing event in each trace, or -1 if that trace lacks it. */
export interface Divergence {
  left: number;
  right: number;
}

export function findDivergence(left: Recording, right: Recording): Divergence | undefined {
  const [leftEvents, rightEvents] = [normalizeEvents(left), normalizeEvents(right)];
  const indexByID = new Map(right.trace.events.map((event, i) => [event.id, i]));
  for (const event of left.trace.events) {
    const other = indexByID.get(event.id);
    if (other === undefined || leftEvents[event.index] !== rightEvents[other]) {
      return { left: event.index, right: other ?? -1 };
    }
  }
  const leftIDs = new Set(left.trace.events.map((event) => event.id));
  return right.length > left.length
    ? { left: -1, right: right.trace.events.findIndex((event) => !leftIDs.has(event.id)) }
    : undefined;
}

/**
 * Renumbers zxids, sessions, correlation IDs and times by first occurrence, since they vary by
 * run.
 */
function normalizeEvents(recording: Recording): string[] {
  const seen = new Map<string, string>();
  return recording.trace.events.map((event) =>
    JSON.stringify([event.name, event.entity, event.args, event.diff]).replace(
      /(zxid|session|corr):(0x[0-9a-f]+|\d+)|time:\d+/g,
      (tag, kind: string | undefined) => {
        if (!seen.has(tag)) seen.set(tag, `${kind ?? 'time'}#${seen.size}`);
        return seen.get(tag)!;
      },
    ),
  );
}
