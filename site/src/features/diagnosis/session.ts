// Runs the sandbox on the dump of a real cluster, showing one finding of its diagnosis at a time.
//
// A dump may be confidential, so never store a run that has `inputs.tree` or put it in a link.

import { batch, computed, signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import type { Illustration } from '../../gen/diagnosis.ts';
import { t } from '../../lib/i18n.ts';
import { type HistoryEntry, lastEvent, rootEntry } from '../../session/history.ts';
import { enqueue, historyEntries, openSession } from '../../session/session.ts';
import { stepsOf } from '../../session/steps.ts';
import { openScript } from '../sandbox/clusters.ts';

export interface Diagnosis extends Illustration {
  /** The names of the inputs, starting with the dump. */
  sources: string[];
  root: HistoryEntry;
  /** The index of the finding that the diagram shows. */
  selected: number;
}

const latest = signal<Diagnosis | undefined>(undefined);

/** The diagnosis of the sandbox's cluster, until the reader starts another cluster. */
export const diagnosis = computed(() =>
  latest.value?.root.inputs === historyEntries.value[0]?.inputs ? latest.value : undefined,
);

async function show(shown: Diagnosis): Promise<void> {
  const { report, root } = shown;
  const opening = {
    at: lastEvent(root),
    label: shown.sources[0]!,
    title: report.headline.replace(/^([^.。]*)[.。]$/, '$1'), // a one-sentence title has no period
    text: [report.cluster.text, ...(shown.reduced ? [t('diagnosis.reduced')] : [])],
    show: shown.shows[shown.selected],
  };
  const steps = await stepsOf(root, { opening });
  batch(() => {
    latest.value = shown;
    openSession({ opening, openScript, foldsWarnings: true }, [root], steps);
  });
}

/** Replaces the simulation. It must run in the sandbox's queue. */
export async function openDiagnosis(sources: string[], illustration: Illustration): Promise<void> {
  const inputs = {
    setup: '',
    script: '',
    seed: 1,
    tree: illustration.tree,
    props: illustration.props,
  };
  const root = rootEntry(await engine.openRun(inputs));
  await show({ ...illustration, sources, root, selected: 0 });
}

/** Returns to the cluster as it was dumped. */
export function selectFinding(selected: number): Promise<boolean> {
  return enqueue(async () => {
    if (diagnosis.value) await show({ ...diagnosis.value, selected });
  });
}
