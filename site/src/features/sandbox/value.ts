// Formats a part of the cluster's state as text, for a popover or the command line.

import { isUnder, statePath } from '../../engine/event.ts';
import type { State } from '../../gen/state.ts';
import { fieldName, valueAt, valueText } from '../../views/details/labels.ts';

/** Returns the value at a path, one field per line. The value of a znode is its data. */
export function fullValue(state: State, path: readonly string[]): string {
  const value = valueAt(
    state,
    isUnder(path, 'zk') && path.length === 2 ? statePath('zk', path[1]!, 'data') : path,
  );
  if (value === undefined || value === null) return '';
  if (typeof value !== 'object' || Array.isArray(value)) return valueText(value, path);
  return Object.entries(value)
    .map(([key, field]) => `${fieldName(key)}: ${valueText(field, [...path, key])}`)
    .join('\n');
}
