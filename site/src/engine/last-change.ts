// Finds the event that last changed a value, which may be a field within a leaf. It mirrors LastChange
// in the Go package core/trace, without the paths for names and members, which only the diagram uses.

import type { Diff, TraceEvent, Value } from '../gen/trace.ts';
import { fieldsOf } from '../lib/json.ts';
import { type Recording, valuesEqual } from './recording.ts';

export type Path = readonly string[];

/** Reports whether one path is a prefix of the other. */
export function overlaps(a: Path, b: Path): boolean {
  const n = Math.min(a.length, b.length);
  for (let i = 0; i < n; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Returns a field of a value. A value without fields counts as a whole. */
function partOf(value: Value | undefined, field: string): Value | undefined {
  const fields = fieldsOf(value);
  return fields ? fields[field] : value;
}

function changes(diff: Diff, path: Path): boolean {
  if (!overlaps(diff.path, path)) return false;
  const fields = path.slice(diff.path.length);
  return !valuesEqual(fields.reduce(partOf, diff.before), fields.reduce(partOf, diff.after));
}

/** Returns the last event up to `to` that changed the value at any of the paths. */
export function lastChange(
  recording: Recording,
  to: number,
  paths: Path[],
): TraceEvent | undefined {
  return recording.findLast(to, 0, (event) =>
    (event.diff ?? []).some((diff) => paths.some((path) => changes(diff, path))),
  );
}
