// Keeps the address bar true. It holds a link only until the run is no longer the one in the link.

import { signal } from '@preact/signals-core';
import { clearAddress, replaceFragment } from '../../lib/fragment.ts';
import { commandEntry, type HistoryEntry } from '../../session/history.ts';
import { currentEntry, historyEntries } from '../../session/session.ts';

const addressed = signal<HistoryEntry | undefined>(undefined);

/** The clock does not outdate a link. The example dump's link stands for the dump, whatever follows. */
function subject(): HistoryEntry | undefined {
  const entry = currentEntry.value;
  return entry?.inputs.tree ? historyEntries.value[0] : entry && commandEntry(entry);
}

/** Declares that the address bar describes the current run. */
export function keepAddress(): void {
  addressed.value = subject();
}

/** Puts a fragment that describes the current run in the address bar. */
export function setAddress(fragment: string): void {
  replaceFragment(fragment);
  keepAddress();
}

/** Reports whether the address bar was last declared to describe the current run. */
export function isAddressed(): boolean {
  return subject() === addressed.value;
}

export function clearOutdatedAddress(): void {
  if (location.hash && subject() !== addressed.peek()) clearAddress();
}
