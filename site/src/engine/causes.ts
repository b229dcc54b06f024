// Finds the chain of simulation events that caused an event or a value. It mirrors the Go package
// core/trace, so that a page can explain a run without loading the simulator.

import type { TraceEvent } from '../gen/trace.ts';
import type { Recording } from './recording.ts';

/**
 * Returns the shortest causal path that ends at event `to`, as event indexes, oldest first. It
 * starts at the latest script command that contributed, or else at the latest uncaused event.
 */
export function pathFromRootCause(recording: Recording, to: number): number[] {
  const next = new Map<number, number>([[to, -1]]);
  const queue = [to];
  let root = -1;
  let rootIsCommand = false;
  for (let k = 0; k < queue.length; k++) {
    const i = queue[k]!;
    const event = recording.event(i)!;
    const isCommand = event.thread === 'admin';
    if (!event.causes?.length && (isCommand === rootIsCommand ? i > root : isCommand)) {
      [root, rootIsCommand] = [i, isCommand];
    }
    for (const cause of [...(event.causes ?? [])].sort((a, b) => b - a)) {
      if (next.has(cause)) continue;
      next.set(cause, i);
      queue.push(cause);
    }
  }
  const path: number[] = [];
  for (let i = root; i >= 0; i = next.get(i) ?? -1) path.push(i);
  return path;
}

type Path = readonly string[];

/** Reports whether one path is a prefix of the other. */
function overlaps(a: Path, b: Path): boolean {
  const n = Math.min(a.length, b.length);
  for (let i = 0; i < n; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Returns the last event up to `to` that changed `path`, an ancestor or a descendant. */
export function lastWriteTo(recording: Recording, path: Path, to: number): TraceEvent | undefined {
  return recording.findLast(to, 0, (event) =>
    (event.diff ?? []).some((change) => overlaps(change.path, path)),
  );
}

function mentions(event: TraceEvent, path: Path | undefined, entity: string | undefined): boolean {
  if (entity && event.entity === entity) return true;
  if (!path) return false;
  return (
    (event.reads ?? []).some((read) => overlaps(read, path)) ||
    (event.diff ?? []).some((change) => overlaps(change.path, path))
  );
}

/** Reports whether `reader` read a value that `writer` wrote. */
function readsFrom(recording: Recording, reader: TraceEvent, writer: TraceEvent): boolean {
  return (reader.reads ?? []).some(
    (path) => lastWriteTo(recording, path, reader.index - 1)?.index === writer.index,
  );
}

/**
 * Returns the causal chain from an event back to its root cause, newest first. Intermediate work
 * within a thread is omitted unless it supplied an input to a kept event or mentions `path`.
 */
export function explain(
  recording: Recording,
  first: TraceEvent,
  path: Path | undefined,
): TraceEvent[] {
  const chain = pathFromRootCause(recording, first.index)
    .reverse()
    .map((i) => recording.event(i)!);
  const kept = chain.slice(0, 1);
  let keptPrevious: boolean = true;
  for (let i = 1; i < chain.length; i++) {
    const event = chain[i]!;
    const last = i === chain.length - 1;
    const crossesThreads =
      event.thread !== chain[i - 1]!.thread || (!last && event.thread !== chain[i + 1]!.thread);
    const suppliesInput: boolean = keptPrevious && readsFrom(recording, chain[i - 1]!, event);
    keptPrevious = last || crossesThreads || suppliesInput || mentions(event, path, first.entity);
    if (keptPrevious) kept.push(event);
  }
  return kept;
}
