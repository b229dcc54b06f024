// Narrows a change to a record, or to a znode's JSON data, down to the fields that differ.

import { valuesEqual } from '../../engine/recording.ts';
import type { Diff } from '../../gen/trace.ts';
import { fieldsOf } from '../../lib/json.ts';

export function fieldChanges(change: Diff): Diff[] {
  const [before, after] = [fieldsOf(change.before), fieldsOf(change.after)];
  if (!before || !after) return [change];
  return Object.keys({ ...before, ...after })
    .filter((key) => !valuesEqual(before[key], after[key]))
    .map((key) => ({ path: [...change.path, key], before: before[key], after: after[key] }));
}
