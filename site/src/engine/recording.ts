// Parses and validates a trace, the event log of a simulation run. The resulting Recording gives
// the cluster state after any event.

import type { Trace, TraceEvent, Value } from '../gen/trace.ts';
import { t } from '../lib/i18n.ts';
import { StateDocument } from './document.ts';

/** It must equal schemaVersion in core/trace/json.go. */
const schemaVersion = 3;

/** Parses a trace. Throws an error with a translated message if it is invalid. */
export function parseRecording(text: string): Recording {
  let trace: Trace;
  try {
    trace = JSON.parse(text) as Trace;
  } catch {
    throw new Error(t('error.badTrace', { why: t('error.damagedTrace') }));
  }
  if (typeof trace !== 'object' || trace === null || typeof trace.schema !== 'number') {
    throw new Error(t('error.badTrace', { why: t('error.notTrace') }));
  }
  if (trace.schema !== schemaVersion) {
    throw new Error(t('error.badTrace', { why: t('error.traceVersion', { n: trace.schema }) }));
  }
  if (!Array.isArray(trace.events) || trace.events.length === 0) {
    throw new Error(t('error.badTrace', { why: t('error.noEvents') }));
  }
  return new Recording(trace);
}

/** A state document and the events that have been applied to it. */
class Playhead {
  readonly doc: StateDocument;
  events: readonly TraceEvent[] = [];
  position = -1;

  constructor(trace: Trace) {
    this.doc = initialDocument(trace);
  }

  /** Moves to event `to` of a branch, by way of the last event that it shares with the current one. */
  move(events: readonly TraceEvent[], to: number): void {
    while (this.position > to || this.events[this.position] !== events[this.position]) {
      this.doc.revert(this.events[this.position--]!.diff);
    }
    this.events = events;
    while (this.position < to) this.doc.apply(events[++this.position]!.diff);
  }
}

export class Recording {
  readonly trace: Trace;
  /** All branches of a run share one, because the state of a large cluster is slow to copy. */
  private readonly playhead: Playhead;

  /** Validates the trace unless `valid` is set. */
  constructor(trace: Trace, valid = false, playhead = new Playhead(trace)) {
    this.trace = trace;
    if (!valid) validate(trace);
    this.playhead = playhead;
  }

  /** Returns a recording of this one's events up to `base`, followed by the simulator's `tail`. */
  branch(base: number, tail: Trace): Recording {
    const events = this.trace.events.slice(0, base + 1).concat(tail.events);
    return new Recording({ ...tail, initial: this.trace.initial, events }, true, this.playhead);
  }

  get length(): number {
    return this.trace.events.length;
  }

  event(i: number): TraceEvent | undefined {
    return this.trace.events[i];
  }

  /** Returns the state after event i (-1 for the initial state). A seek on any branch mutates it. */
  seek(i: number): StateDocument {
    this.playhead.move(this.trace.events, Math.max(-1, Math.min(i, this.length - 1)));
    return this.playhead.doc;
  }

  /** Returns an independent copy of the state after event i. */
  docAt(i: number): StateDocument {
    const { events, position } = this.playhead;
    const doc = this.seek(i).copy();
    this.playhead.move(events, position);
    return doc;
  }

  timeAt(i: number): number {
    return this.trace.events[Math.max(0, i)]?.timeMs ?? 0;
  }

  /** Searches backward from `to` to `from`, inclusive. */
  findLast(
    to: number,
    from: number,
    predicate: (event: TraceEvent) => boolean,
  ): TraceEvent | undefined {
    for (let i = Math.min(to, this.length - 1); i >= Math.max(0, from); i--) {
      const event = this.trace.events[i]!;
      if (predicate(event)) return event;
    }
    return undefined;
  }
}

function initialDocument(trace: Trace): StateDocument {
  const doc = new StateDocument();
  doc.apply(trace.initial);
  return doc;
}

/** Throws if an event is misnumbered or its diff does not match the state. */
function validate(trace: Trace): void {
  const doc = initialDocument(trace);
  for (const [i, event] of trace.events.entries()) {
    const valid =
      event.index === i &&
      typeof event.thread === 'string' &&
      (event.diff ?? []).every(
        (change) =>
          Array.isArray(change.path) &&
          valuesEqual(doc.set(change.path, change.after), change.before),
      );
    if (!valid) throw new Error(t('error.badTrace', { why: t('error.corruptEvent', { n: i }) }));
  }
}

export function valuesEqual(a: Value | undefined, b: Value | undefined): boolean {
  return (
    a === b ||
    (typeof a === 'object' && typeof b === 'object' && JSON.stringify(a) === JSON.stringify(b))
  );
}
