// The reader's choices in the Details view: the open tab, the search text and the inspected item.

import { signal } from '@preact/signals-core';
import { isUnder } from '../../engine/event.ts';
import { goToEvent } from '../../state/player.ts';

export type Tab = 'zookeeper' | 'controller' | 'brokers' | 'events';
export type Path = readonly string[];

export const activeTab = signal<Tab>('zookeeper');
export const searchText = signal('');

/** A value to inspect. */
export interface Subject {
  /** Where it is in the state document, with all its fields. */
  path: Path;
  /** The fields that its text is made from. "Why?" explains their last change. */
  sources: Path[];
  /** Whether it is a copy that differs from ZooKeeper. */
  isStale: boolean;
}

/** The inspector's subject: a value, or the current event. */
export const inspected = signal<Subject | 'event' | undefined>(undefined);

export function inspectEvent(index: number): void {
  goToEvent(index);
  inspected.value = 'event';
}

/** Opens the inspector on a value, next to the tab that lists it. */
export function inspect(subject: Subject): void {
  const { path } = subject;
  inspected.value = subject;
  searchText.value = '';
  if (isUnder(path, 'zk') || isUnder(path, 'session')) activeTab.value = 'zookeeper';
  else activeTab.value = isUnder(path, 'broker') ? 'brokers' : 'controller';
}

/** Reports whether text contains every word in the search box. */
export function matchesSearch(text: string): boolean {
  const words = searchText.value.toLowerCase().split(/\s+/);
  return words.every((word) => text.toLowerCase().includes(word));
}
