// The values and events that the reader has selected or is hovering over.

import { batch, signal } from '@preact/signals-core';
import { isUnder } from '../engine/event.ts';
import { pickedZnode } from './answers.ts';
import { askedStep } from './cursor.ts';
import { type InspectorTab, inspectorTab, openInspector } from './panels.ts';

export const selectedPath = signal<readonly string[] | undefined>(undefined);
export const selectedController = signal<string | undefined>(undefined);

/** The events emitted by the hovered line of code. */
export const highlightedEvents = signal<ReadonlySet<number>>(new Set());

/** The event hovered in the timeline or outline, or -1. */
export const hoveredEvent = signal(-1);

/** Shows a value in the inspector, or picks a znode as the answer if a question asks for one. */
export function inspect(path: readonly string[], tab?: InspectorTab): void {
  if (tab !== 'why' && askedStep.value?.question?.kind === 'hotspot' && isUnder(path, 'zk')) {
    pickedZnode.value = path[1]!;
    return;
  }
  batch(() => {
    selectedPath.value = path;
    openInspector(tab ?? (inspectorTab.value === 'node' ? 'node' : 'why'));
  });
}
