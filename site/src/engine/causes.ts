// Finds the chain of simulation events that caused an event or a value. It mirrors the Go package
// core/trace, so that a page can explain a run without loading the simulator.

import type { TraceEvent } from '../gen/trace.ts';
import { isEvent, statePath } from './event.ts';
import { lastChange, overlaps, type Path } from './last-change.ts';
import type { Recording } from './recording.ts';

/** Returns the last event before another that changed each path, if there is one. */
function writersBefore(recording: Recording, event: TraceEvent, paths: Path[]): TraceEvent[] {
  return paths.flatMap((path) => lastChange(recording, event.index - 1, [path]) ?? []);
}

/** Returns the commands that still keep followers from fetching the partition of a leader's event. */
function fetchFaults(recording: Recording, event: TraceEvent, followers: number[]): TraceEvent[] {
  const faults = followers
    .map(String)
    .flatMap((follower) => [
      statePath('broker', follower, 'lagging', event.entity ?? ''),
      statePath('unreachable', follower, event.thread),
      statePath('isolatedBroker', follower),
    ]);
  return writersBefore(recording, event, faults).filter(({ diff }) =>
    diff?.some(({ after }) => after !== undefined),
  );
}

function sendsAlterIsr(event: TraceEvent): boolean {
  return isEvent(event, 'RequestSent') && event.args.api === 'AlterIsr';
}

/** Returns the ISRs that a leader has proposed since its AlterIsr request before this one. */
function unsentProposals(recording: Recording, sent: TraceEvent): TraceEvent[] {
  const [leader] = sent.thread.split('>');
  const proposals: TraceEvent[] = [];
  for (let i = sent.index - 1; i >= 0; i--) {
    const event = recording.event(i)!;
    if (event.thread.split(/[.>]/)[0] !== leader) continue;
    if (sendsAlterIsr(event)) break;
    if (isEvent(event, 'IsrExpansionProposed', 'IsrShrinkProposed')) proposals.push(event);
  }
  return proposals;
}

/** Returns the events that queued the work which an event takes up. */
function enqueuers(recording: Recording, event: TraceEvent): TraceEvent[] {
  if (isEvent(event, 'EventStarted')) return writersBefore(recording, event, event.reads ?? []);
  if (isEvent(event, 'ControlRequestSent', 'ScanStarted')) {
    return writersBefore(recording, event, event.diff?.map(({ path }) => path) ?? []);
  }
  return sendsAlterIsr(event) ? unsentProposals(recording, event) : [];
}

/** Returns the direct causes of an event, without the unrelated work that it only had to wait for. */
function causesOf(recording: Recording, event: TraceEvent): number[] {
  const causes = event.causes ?? [];
  if (isEvent(event, 'TimerFired') && event.args.name === 'auto-leader-rebalance-task') return [];
  if (isEvent(event, 'IsrShrinkProposed')) {
    const followers = event.args.isr.filter((id) => !event.args.proposed.includes(id));
    return fetchFaults(recording, event, followers).map(({ index }) => index);
  }
  const queued = enqueuers(recording, event).map(({ index }) => index);
  return queued.length > 0 && causes.length > 0 ? [...queued, ...causes.slice(1)] : causes;
}

/** Chooses the latest input that an event's own thread has computed, or else what set it off. */
function mainCause(recording: Recording, { thread }: TraceEvent, causes: number[]): number {
  const inputs = causes.slice(1).filter((cause) => recording.event(cause)!.thread === thread);
  return inputs.length === 0 || thread === 'zk' ? causes[0]! : Math.max(...inputs);
}

/**
 * Returns a causal path that ends at event `to`, as event indexes, oldest first. It starts at the
 * latest script command that contributed, or else at the latest uncaused event.
 */
export function pathFromRootCause(recording: Recording, to: number): number[] {
  const ancestors = new Map([[to, causesOf(recording, recording.event(to)!)]]);
  let root = -1;
  let rootIsCommand = false;
  for (const [i, causes] of ancestors) {
    const isCommand = recording.event(i)!.thread === 'admin';
    if (causes.length === 0 && (isCommand === rootIsCommand ? i > root : isCommand)) {
      [root, rootIsCommand] = [i, isCommand];
    }
    for (const cause of causes) {
      if (!ancestors.has(cause)) ancestors.set(cause, causesOf(recording, recording.event(cause)!));
    }
  }
  const previous = new Map([[root, -1]]);
  for (let i = root + 1; i <= to; i++) {
    const causes = ancestors.get(i)?.filter((cause) => previous.has(cause)) ?? [];
    if (causes.length > 0) previous.set(i, mainCause(recording, recording.event(i)!, causes));
  }
  const path: number[] = [];
  for (let i = to; i >= 0; i = previous.get(i)!) {
    // The controller's next event follows each request that it sends, but not because of it.
    const [event, effect] = [recording.event(i)!, recording.event(path.at(-1) ?? i)!];
    if (effect.thread === event.thread || !isEvent(event, 'ControlRequestSent')) path.push(i);
  }
  return path.reverse();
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
  return writersBefore(recording, reader, reader.reads ?? []).includes(writer);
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
    const readsZnodes = event.reads !== undefined && event.entity?.startsWith('/') === true;
    keptPrevious =
      last || crossesThreads || suppliesInput || readsZnodes || mentions(event, path, first.entity);
    if (keptPrevious) kept.push(event);
  }
  return kept;
}
