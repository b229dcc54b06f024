// Finds the event that last changed a value, which may be a field within a leaf. It mirrors LastChange
// in the Go package core/trace, which also explains the segments "*", "<" and "=ELEMENT".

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

/** Returns a path without any last segment that stands for a property of the value. */
export function fieldOf(path: Path): Path {
  return /^([*<]$|=)/.test(path.at(-1) ?? '') ? path.slice(0, -1) : path;
}

/** Returns what a path segment selects from a value. A value without fields counts as a whole. */
function partOf(value: Value | undefined, segment: string): Value | undefined {
  if (segment.startsWith('=')) return [value].flat().map(String).includes(segment.slice(1));
  const fields = fieldsOf(value);
  if (!fields) return value;
  return segment === '*' ? Object.keys(fields).sort() : fields[segment];
}

function changes(diff: Diff, path: Path): boolean {
  if (path.at(-1) === '*' && diff.path.length === path.length) {
    const addsOrRemoves = diff.before === undefined || diff.after === undefined;
    return addsOrRemoves && overlaps(diff.path, fieldOf(path));
  }
  if (!overlaps(diff.path, path)) return false;
  if (path.at(-1) === '<') return Number(diff.after ?? 0) < Number(diff.before ?? 0);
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
