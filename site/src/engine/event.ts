// Type-checked access to the arguments of trace events and to paths in the state document.
//
// Use these functions and `snapshot.state` instead of plain strings, so that a misspelling or a
// rename in Go fails type checking.

import type { State } from '../gen/state.ts';
import type { EventArgs, EventName, TraceEvent, Value } from '../gen/trace.ts';

type NamedEvent<Name extends EventName> = Omit<TraceEvent, 'name' | 'args'> & {
  name: Name;
  args: EventArgs[Name];
};

/** Reports whether an event has one of the given names, and narrows the type of its arguments. */
export function isEvent<Name extends EventName>(
  event: TraceEvent,
  ...names: Name[]
): event is NamedEvent<Name> {
  return (names as EventName[]).includes(event.name);
}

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

/** Returns its arguments as a path, after checking them against the State type. */
export function statePath(...path: StatePath): string[] {
  return path;
}

/** Reports whether a path starts with a pattern. */
export function isUnder(path: readonly string[], ...pattern: StatePath): boolean {
  return pattern.every((key, i) => i < path.length && (key === ANY || key === path[i]));
}
