// The encodings that the modules in this folder share.

import * as storage from '../../../lib/storage.ts';

export type ExerciseKey = `exercise.${string}`;

/**
 * Spellings of a name that select the same variant share their work. A corrected name leads to the
 * variants of this form, so it lowercases as Go does: letter by letter, and İ to a plain i.
 */
export function normalizeName(name: string): string {
  const letters = [
    ...name
      .replace(/\p{White_Space}+/gu, ' ')
      .trim()
      .replaceAll('İ', 'i'),
  ];
  return letters.map((letter) => letter.toLowerCase()).join('');
}

export function sameName(a: string, b: string): boolean {
  return normalizeName(a) === normalizeName(b);
}

/**
 * Returns four hex digits that let a tab recognize a name that it knows, where the name itself must not be
 * left behind. They are too few to recover it from.
 */
export function nameTag(name: string): string {
  let hash = 0x811c9dc5; // FNV-1a
  for (const byte of new TextEncoder().encode(normalizeName(name)))
    hash = Math.imul(hash ^ byte, 0x01000193);
  return ((hash >>> 16) ^ (hash & 0xffff)).toString(16).padStart(4, '0');
}

export function encodeList(items: string[]): string {
  return items.length > 0 ? JSON.stringify(items) : '';
}

export function decodeList(text: string): string[] {
  try {
    return (JSON.parse(text || '[]') as unknown[]).map(String);
  } catch {
    return [text]; // A damaged script then shows up as a command that cannot be restored.
  }
}

/** Remembers a value for this tab, and as the default for new tabs. */
export function remember(key: ExerciseKey, value: string): void {
  storage.writeTab(key, encodeList([value]));
  storage.write(key, encodeList([value]));
}

/** Returns what this tab has remembered, or else the default. */
export function recall(key: ExerciseKey): string | undefined {
  return decodeList(storage.readTab(key) || storage.read(key))[0];
}
