// Builders for the small traces that unit tests use.

import { statePath } from '../engine/event.ts';
import { Recording } from '../engine/recording.ts';
import type { Trace, TraceEvent } from '../gen/trace.ts';

/** Builds an event, filling in its required fields. */
export function makeEvent(event: Partial<TraceEvent>, index = 0): TraceEvent {
  return {
    index,
    id: `zk#${index}`,
    name: 'ZkSetData',
    thread: 'zk',
    hash: '',
    timeMs: 0,
    ...event,
  };
}

/** Builds a trace, numbering the events. */
export function makeTrace(partial: Partial<TraceEvent>[], firstIndex = 0): Trace {
  const events = partial.map((event, offset) => makeEvent(event, firstIndex + offset));
  return { schema: 3, engine: '', hash: '', seed: 1, setup: '', script: '', initial: [], events };
}

export function makeRecording(...events: Partial<TraceEvent>[]): Recording {
  return new Recording(makeTrace(events));
}

/** Returns an event that changes the version of a znode. */
export function setVersion(znode: string, before?: number, after?: number): Partial<TraceEvent> {
  return { diff: [{ path: statePath('zk', znode, 'version'), before, after }] };
}
