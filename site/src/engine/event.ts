// Trace events, and type-checked access to the state changes that they carry.

import type { State } from '../gen/state.ts';
import type { Diff, Step, Value } from '../gen/trace.ts';

/** One event of a trace. The trace format calls it a step; on the site, steps belong to lessons. */
export type TraceEvent = Step;

/** Matches any key of a map in a path pattern. */
export const ANY = '*';

type Leaf = string | number | boolean | unknown[];

type PathIn<T> = Value extends T
  ? []
  : T extends Leaf
    ? []
    : [] | { [K in keyof T & string]: [K, ...PathIn<NonNullable<T[K]>>] }[keyof T & string];

/** A path that exists in the generated State type, so that a rename in Go fails type checking. */
export type StatePath = PathIn<State>;

type ValueAt<T, P> = P extends [infer K extends keyof T, ...infer Rest]
  ? ValueAt<NonNullable<T[K]>, Rest>
  : T;

/** A Diff whose values have a known type. */
export interface TypedChange<T> {
  path: string[];
  before?: T;
  after?: T;
}

/** Returns its arguments as a path, after checking them against the State type. */
export function statePath(...path: StatePath): string[] {
  return path;
}

/** Reports whether a path starts with a pattern. */
export function isUnder(path: readonly string[], ...pattern: StatePath): boolean {
  return pattern.every((key, i) => i < path.length && (key === ANY || key === path[i]));
}

/** Reports whether a change is at or below a path pattern. */
export function affects(change: Diff, ...pattern: StatePath): boolean {
  return isUnder(change.path, ...pattern);
}

/** Returns an event's changes to the leaves that match a pattern exactly. */
export function changesTo<P extends StatePath>(
  event: TraceEvent | undefined,
  ...pattern: P
): TypedChange<ValueAt<State, P>>[] {
  const changes = (event?.diff ?? []).filter(
    (change) => change.path.length === pattern.length && affects(change, ...pattern),
  );
  return changes as TypedChange<ValueAt<State, P>>[];
}

/** Returns the keys directly below `parent` whose subtrees an event changed. */
export function changedKeys(event: TraceEvent | undefined, ...parent: StatePath): Set<string> {
  const changes = (event?.diff ?? []).filter((change) => affects(change, ...parent));
  return new Set(changes.map((change) => change.path[parent.length] ?? ''));
}
