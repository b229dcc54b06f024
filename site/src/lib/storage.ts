// The browser's storage. No other module touches it; the linter sees to that.
//
// Whatever has been released under these keys must stay readable: see "Format versions" in
// site/README.md. Reading never fails. A value that the browser refuses, because its storage is full or
// turned off, stays in the page, where it can be read, and is tried again with the next write.

import { signal } from '@preact/signals-core';

/** The keys that all tabs share (localStorage), by the module that gives them their meaning. */
export type Key =
  | 'theme' // ui/theme.ts
  | 'characterKeys' // features/keyboard/character-keys.ts
  | 'places' // state/furthest-steps.ts; only earlier releases write it
  | (
      | 'reading'
      | 'passed'
      | 'route'
      | `answers.${string}` // state/progress.ts
    )
  | `exercise.${string}`; // features/exercise/saved

/** The keys that belong to one tab and survive its reload (sessionStorage). */
export type TabKey =
  | 'live.token' // features/live/api.ts
  | 'notes' // features/presenter/notes.ts
  | 'presenter' // features/presenter/mode.ts
  | 'slide' // features/presenter/poll.ts
  | 'votes' // features/presenter/poll.ts
  | 'sandbox.replaced' // features/sandbox/replaced.ts
  | 'sandbox.suspects' // features/sandbox/secrets.ts
  | 'notes.timer' // pages/notes.ts
  | `exercise.${string}`; // features/exercise/saved

const prefix = 'controllerscope.';

/** Saved values, which are the browser's or a progress file's. A key without a value reads as "". */
export interface Source {
  read(key: Key): string;
  /** Returns the keys that have a value, in order. */
  keys(): Key[];
}

/** Derives a key's new value from its current one. Returning "" deletes it. */
type Change = (saved: string) => string;

/** Changes with the stored values, so that whatever has read one is computed again. */
const revision = signal(0);

/** The changes that the browser has refused. They apply to whatever another tab stores in the meantime. */
const unsaved = new Map<Key, Change>();
const unsavedInTab = new Map<TabKey, string>();

/** During `atomically`, the values that it has replaced. */
let replaced: Map<Key, string> | undefined;

function put(storage: Storage, key: string, value: string): void {
  if (value === '') storage.removeItem(prefix + key);
  else storage.setItem(prefix + key, value);
}

function stored(key: Key): string {
  return (isAvailable() && localStorage.getItem(prefix + key)) || '';
}

/** Returns a key's value, or "" if it has none. */
export function read(key: Key): string {
  void revision.value;
  return unsaved.get(key)?.(stored(key)) ?? stored(key);
}

/** Returns the keys that have a value, in order. */
export function keys(): Key[] {
  void revision.value;
  const own = (isAvailable() ? Object.keys(localStorage) : [])
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length) as Key);
  const all = [...new Set([...own, ...unsaved.keys()])];
  return all.filter((key) => !unsaved.has(key) || read(key) !== '').sort();
}

function saveUnsaved(): void {
  for (const [key, change] of unsaved) {
    try {
      put(localStorage, key, change(stored(key)));
      unsaved.delete(key);
    } catch {
      // It stays in the page.
    }
  }
}

/** Changes a key's value. Reports whether the browser has stored it. */
export function update(key: Key, change: Change): boolean {
  if (replaced) {
    const saved = stored(key);
    if (!replaced.has(key)) replaced.set(key, saved);
    put(localStorage, key, change(saved));
    return true;
  }
  const earlier = unsaved.get(key);
  unsaved.set(key, earlier ? (saved) => change(earlier(saved)) : change);
  saveUnsaved();
  refresh();
  return !unsaved.has(key);
}

/** Sets a key's value, or deletes it if that is "". Reports whether the browser has stored it. */
export function write(key: Key, value: string): boolean {
  // Typing writes a value for each key press, and none of them depends on the one before.
  if (!replaced) unsaved.delete(key);
  return update(key, () => value);
}

/** Stores all of a task's writes. If the browser refuses one, it stores none, and throws the browser's error. */
export function atomically(task: () => void): void {
  replaced = new Map();
  try {
    task();
  } catch (error) {
    // The old values fitted together, but need not fit beside any of the new ones.
    for (const key of replaced.keys()) put(localStorage, key, '');
    for (const [key, value] of replaced) put(localStorage, key, value);
    throw error;
  } finally {
    replaced = undefined;
    refresh();
  }
}

/** Reports whether an error says that the browser's storage is full. */
export function isFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'QuotaExceededError';
}

/** Returns the keys whose values would be lost with the page. */
export function unsavedKeys(): Key[] {
  void revision.value;
  return [...unsaved.keys()];
}

/** Reports whether the browser lets the site use its storage, which may still be full. */
export function isAvailable(): boolean {
  try {
    return typeof localStorage.length === 'number';
  } catch {
    return false;
  }
}

/** Returns a value of this tab, or "" if it has none. */
export function readTab(key: TabKey): string {
  void revision.value;
  try {
    return unsavedInTab.get(key) ?? sessionStorage.getItem(prefix + key) ?? '';
  } catch {
    return '';
  }
}

/** Sets a value of this tab, or deletes it if that is "". */
export function writeTab(key: TabKey, value: string): void {
  try {
    put(sessionStorage, key, value);
    unsavedInTab.delete(key);
  } catch {
    unsavedInTab.set(key, value);
  }
  refresh();
}

/** Has whatever read a value read it again. */
export function refresh(): void {
  revision.value = revision.peek() + 1;
}

globalThis.addEventListener?.('storage', refresh);
// A page in the back/forward cache misses those events.
globalThis.addEventListener?.('pageshow', refresh);
