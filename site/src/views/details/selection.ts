// The reader's choices in the Details view: the open tab, the search text and the inspected item.

import { signal } from '@preact/signals-core';
import { isUnder } from '../../engine/event.ts';
import { goToEvent } from '../../state/player.ts';

export type Tab = 'zookeeper' | 'controller' | 'brokers' | 'events';
export type Path = readonly string[];

export const activeTab = signal<Tab>('zookeeper');
export const searchText = signal('');

/** The inspector's subject: a path in the state document, or the current event. */
export const inspected = signal<Path | 'event' | undefined>(undefined);

export function inspectEvent(index: number): void {
  goToEvent(index);
  inspected.value = 'event';
}

/** Opens the inspector on a value, next to the tab that lists it. */
export function inspect(path: Path): void {
  inspected.value = path;
  searchText.value = '';
  if (isUnder(path, 'zk') || isUnder(path, 'session')) activeTab.value = 'zookeeper';
  else activeTab.value = isUnder(path, 'broker') ? 'brokers' : 'controller';
}

/** Reports whether text contains every word in the search box. */
export function matchesSearch(text: string): boolean {
  const words = searchText.value.toLowerCase().split(/\s+/);
  return words.every((word) => text.toLowerCase().includes(word));
}
