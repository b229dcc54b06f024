// The progress file: a copy of what the browser has saved, without its preferences or other people's homework.

import { parseJSONObject } from '../../lib/json.ts';
import * as storage from '../../lib/storage.ts';
import { keysOfNames, removalsKey } from '../exercise/saved/student.ts';

const formatName = 'controllerscope/progress/';
/** Version 2 adds the steps that were read, which an earlier release would drop without saying so. */
const format = `${formatName}2`;
const readableFormats: unknown[] = [`${formatName}1`, format];

/** These belong to the browser, not to the reader's progress. */
const browserKeys: storage.Key[] = ['theme', 'characterKeys', removalsKey];

/** Leaves out the homework of some names, which are in lowercase. */
export function exportProgress(classmates: string[] = []): string {
  const omitted = new Set([...browserKeys, ...keysOfNames(classmates)]);
  const keys = storage.keys().filter((key) => !omitted.has(key));
  return JSON.stringify({
    format,
    kept: Object.fromEntries(keys.map((key) => [key, storage.read(key)])),
  });
}

/** Returns a file's values, or else why it cannot be read. */
export function parseProgress(text: string): storage.Source | 'invalidFile' | 'otherVersion' {
  const file = parseJSONObject(text) ?? {};
  if (!readableFormats.includes(file.format))
    return String(file.format).startsWith(formatName) ? 'otherVersion' : 'invalidFile';
  if (typeof file.kept !== 'object' || file.kept === null) return 'invalidFile';
  const values = new Map(Object.entries(file.kept));
  if ([...values.values()].some((value) => typeof value !== 'string')) return 'invalidFile';
  const keys = [...values.keys()].sort() as storage.Key[];
  return { keys: () => keys, read: (key) => (values.get(key) as string | undefined) ?? '' };
}
