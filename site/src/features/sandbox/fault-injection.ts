// The sandbox's off/light/heavy control for random faults, and the timer that injects them. The
// simulator chooses each fault.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { currentRecording, cursor } from '../../state/cursor.ts';
import { notice } from '../../state/notice.ts';
import { comparing } from '../../state/panels.ts';
import { commandRunning, currentEntry, runCommand } from './history.ts';

export type FaultLevel = 'off' | 'light' | 'heavy';

const levels: FaultLevel[] = ['off', 'light', 'heavy'];
const faultLevel = signal<FaultLevel>('off');
const faultCount = signal(0);
const maxFaults = 24;
const intervalMs = 2000;

/** Short waits make the next fault hit work in progress. Every third fault is allowed to settle. */
const followUps = ['wait 3ms', 'wait 3ms', 'until idle'];

let timer = 0;

/** Incremented when the level changes, which invalidates requests still in flight. */
let generation = 0;

function setFaultLevel(level: FaultLevel): void {
  clearTimeout(timer);
  faultLevel.value = level;
  generation++;
  if (level === 'off') return;
  faultCount.value = 0;
  const startedIn = generation;
  timer = window.setTimeout(() => void injectFault(startedIn), 0);
}

/** Injects one fault, unless the reader is looking at an earlier event or a comparison. */
async function injectFault(startedIn: number): Promise<void> {
  const entry = currentEntry.value;
  if (
    entry &&
    currentRecording.value === entry.recording &&
    cursor.value === entry.recording.length - 1 &&
    !commandRunning.value &&
    !comparing.value &&
    !document.hidden
  ) {
    const line = await engine
      .availableActions(entry.inputs, cursor.value, { faultLevel: faultLevel.value })
      .then(
        (actions) => actions.fault ?? '',
        () => '',
      );
    if (startedIn === generation && currentEntry.value === entry) {
      if (line !== '') await runCommand(line, followUps[faultCount.value % followUps.length]);
      if (startedIn !== generation) return;
      const violated =
        currentEntry.value.recording.event(currentEntry.value.recording.length - 1)?.invariants ??
        [];
      if (++faultCount.value >= maxFaults || line === '' || violated.length > 0) {
        setFaultLevel('off');
        notice.value = t(violated.length > 0 ? 'sandbox.faultsViolation' : 'sandbox.faultsDone', {
          n: faultCount.value,
          what: violated.join(', '),
        });
      }
    }
  }
  if (startedIn === generation) {
    timer = window.setTimeout(() => void injectFault(startedIn), intervalMs);
  }
}

export function faultControls(): TemplateResult {
  return html`<section>
    <h2>${t('sandbox.faults')}</h2>
    <div class="segmented" role="group" aria-label=${t('sandbox.faults')}>
      ${levels.map(levelButton)}
    </div>
    <p class="hint">
      ${
        faultLevel.value === 'off'
          ? t('sandbox.faultsHint')
          : t('sandbox.faultsProgress', { n: faultCount.value, of: maxFaults })
      }
    </p>
  </section>`;
}

function levelButton(level: FaultLevel): TemplateResult {
  return html`<button
    aria-pressed=${faultLevel.value === level}
    @click=${() => setFaultLevel(level)}
  >
    ${t(`sandbox.faultLevel.${level}`)}
  </button>`;
}
