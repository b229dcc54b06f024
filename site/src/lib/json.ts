// Parses text that is usually JSON, such as znode data and saved values.

import type { Value } from '../gen/trace.ts';

/** Returns the fields of a string that holds a JSON object, or undefined for any other value. */
export function parseJSONObject(value: Value | undefined): Record<string, Value> | undefined {
  if (typeof value !== 'string' || !value.startsWith('{')) return undefined;
  try {
    return JSON.parse(value) as Record<string, Value>;
  } catch {
    return undefined;
  }
}

/** Returns the fields of a record, or of a string that holds a JSON object. */
export function fieldsOf(value: Value | undefined): Record<string, Value> | undefined {
  return typeof value === 'object' && !Array.isArray(value) ? value : parseJSONObject(value);
}
