// Builders for the small traces that unit tests use.

import { statePath, type TraceEvent } from '../engine/event.ts';
import { Recording } from '../engine/recording.ts';
import type { Trace } from '../gen/trace.ts';

/** Builds a trace, numbering the events and filling in their required fields. */
export function makeTrace(events: Partial<TraceEvent>[], firstIndex = 0): Trace {
  const steps = events.map((event, offset): TraceEvent => {
    const i = firstIndex + offset;
    return { i, id: `zk#${i}`, kind: 'zk.set', lane: 'zk', hash: '', vtime_ms: 0, ...event };
  });
  return {
    schema: 2,
    core: '',
    hash: '',
    seed: 1,
    setup: '',
    script: '',
    initial: [],
    msgs: {},
    steps,
  };
}

export function makeRecording(...events: Partial<TraceEvent>[]): Recording {
  return new Recording(makeTrace(events));
}

/** Returns an event that changes the version of a znode. */
export function setVersion(znode: string, before?: number, after?: number): Partial<TraceEvent> {
  return { diff: [{ path: statePath('zk', znode, 'version'), before, after }] };
}
