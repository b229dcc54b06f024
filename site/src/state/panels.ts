// Which panels, tabs and sheets are open.

import { signal } from '@preact/signals-core';
import { isCompact, isPhone } from './viewport.ts';

/** Reports whether a tab's content is visible. Only phones show one tab at a time. */
export function isTabVisible(name: PhoneTab): boolean {
  return !isPhone() || phoneTab.value === name;
}

export type PhoneTab = 'znodes' | 'requests' | 'brokers' | 'states' | 'time';

export type InspectorTab =
  'why' | 'diff' | 'mismatch' | 'node' | 'request' | 'code' | 'metrics' | 'invariants' | 'whatif';

export const comparing = signal(false);
export const inspectorTab = signal<InspectorTab>('why');
export const phoneTab = signal<PhoneTab>('znodes');

/**
 * The reader's override for the state machine diagrams: true keeps them open, false keeps them
 * closed, and undefined lets each lesson section decide. Both true and false also hide the chart
 * of notification ages.
 */
export const chartsPinned = signal<boolean | undefined>(undefined);

export const allZnodesShown = signal(false);

type Sheet = 'none' | 'menu' | 'inspector' | 'help';

export const openSheet = signal<Sheet>('none');
export const spacetimeOpen = signal(false);

/** Selects an inspector tab. On small screens it also opens the sheet that holds the inspector. */
export function openInspector(tab: InspectorTab): void {
  inspectorTab.value = tab;
  if (isCompact()) openSheet.value = 'inspector';
}

export function toggleSheet(sheet: Sheet): void {
  openSheet.value = openSheet.value === sheet ? 'none' : sheet;
}

export function closeSheet(): void {
  openSheet.value = 'none';
}
