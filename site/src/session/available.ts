// Asks the simulator what the reader can do at the current step. An earlier step takes a replay, so
// the question is only asked when a view needs the answer.

import { type Signal, signal } from '@preact/signals-core';
import * as engine from '../engine/client.ts';
import { showError } from '../state/notice.ts';
import type { HistoryEntry } from './history.ts';
import { currentEntry, insertionPoint, queueBusy, session } from './session.ts';

interface Query {
  entry: HistoryEntry;
  at: number;
  result: Signal<engine.ActionsResponse | undefined>;
}

let latest: Query | undefined;

/** Returns undefined until the answer arrives. */
export function availableActions(): engine.ActionsResponse | undefined {
  const [entry, at] = [currentEntry.value, insertionPoint.value];
  if (latest && latest.entry === entry && latest.at === at) return latest.result.value;
  // Waiting for the simulator skips the steps that the reader only passes through.
  if (!entry || queueBusy.value || engine.busy.value) return undefined;
  const result: Query['result'] = signal(undefined);
  latest = { entry, at, result };
  engine.availableActions(entry.inputs, at, { syntax: true }).then((actions) => {
    result.value = actions;
  }, showError);
  return result.value;
}

export function brokerMenu(): engine.Menu | undefined {
  const opening = session.value?.opening;
  if (opening?.menu && opening.at === insertionPoint.value) return opening.menu;
  return availableActions()?.menu;
}
