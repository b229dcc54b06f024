// Decodes the packed trace format, which omits everything that can be recomputed. The Go package
// core/trace defines it.

import type { Diff, Trace, TraceEvent, Value } from '../gen/trace.ts';
import { StateDocument } from './document.ts';

export const latestPackedVersion = 1;
type Tree = Value | { [key: string]: Tree };
type PackedDiff = [path: [sharedOrWord: number | string, ...words: string[]], after?: Value];

type PackedEvent = Omit<TraceEvent, 'index' | 'id' | 'timeMs' | 'diff'> & {
  timeMs?: number;
  diff?: PackedDiff[];
};

type PackedTrace = Omit<Trace, 'initial' | 'events'> & {
  packed: number;
  initial: Tree;
  events: PackedEvent[];
};

/** Returns the full trace, or the index of the first corrupt event. */
export function unpack(raw: unknown): Trace | number {
  const { packed, initial: tree, events: packedEvents, ...header } = raw as PackedTrace;
  const initial = leaves(tree, [], []);
  const doc = new StateDocument();
  doc.apply(initial);
  const countByThread = new Map<string, number>();
  const events: TraceEvent[] = [];
  let timeMs = 0;
  for (const [i, packedEvent] of packedEvents.entries()) {
    if (typeof packedEvent?.thread !== 'string') return i;
    const diff: Diff[] = [];
    let path: string[] = [];
    for (const change of packedEvent.diff ?? []) {
      if (!Array.isArray(change) || !Array.isArray(change[0])) return i;
      const [[first, ...segments], after] = change;
      path =
        typeof first === 'number' ? [...path.slice(0, first), ...segments] : [first, ...segments];
      const before = doc.set(path, after);
      if (before === undefined && after === undefined) return i;
      const entry: Diff = { path };
      if (before !== undefined) entry.before = before;
      if (after !== undefined) entry.after = after;
      diff.push(entry);
    }
    const sequence = (countByThread.get(packedEvent.thread) ?? 0) + 1;
    countByThread.set(packedEvent.thread, sequence);
    timeMs += packedEvent.timeMs ?? 0;
    const event: TraceEvent = {
      ...packedEvent,
      index: i,
      id: `${packedEvent.thread}#${sequence}`,
      timeMs,
      diff,
    };
    if (diff.length === 0) delete event.diff;
    if (packedEvent.causes) event.causes = packedEvent.causes.map((back) => i - back);
    events.push(event);
  }
  return { ...header, initial, events };
}

/**
 * Flattens a tree in key order. Objects are inner nodes; a one-element array wraps a compound
 * leaf.
 */
function leaves(node: Tree, path: string[], result: Diff[]): Diff[] {
  if (Array.isArray(node)) result.push({ path, after: node[0]! });
  else if (typeof node !== 'object' || node === null) result.push({ path, after: node });
  else for (const key of Object.keys(node).sort()) leaves(node[key]!, [...path, key], result);
  return result;
}
