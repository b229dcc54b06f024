// Injects faults that the simulator picks at random. Each becomes a command in the history.

import { html, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { lastEvent } from '../../session/history.ts';
import { type Command, untilIdle } from '../../session/script.ts';
import { currentEntry, insertionPoint, runCommands } from '../../session/session.ts';
import { menuItem } from './menu-item.ts';

/** The short waits make the next fault hit a recovery that is still in progress. */
const followUps = ['wait 3ms', 'wait 3ms', untilIdle];

/** Each fault is picked after the previous one has run, so that it applies to the new state. */
async function* randomFaults(faultLevel: string): AsyncGenerator<Command> {
  for (const [i, followUp] of followUps.entries()) {
    const entry = currentEntry.value!;
    const at = i === 0 ? insertionPoint.value : lastEvent(entry);
    const { fault } = await engine.availableActions(entry.inputs, at, { faultLevel });
    if (fault) yield { script: fault, followUp };
  }
}

export function faultMenu(): TemplateResult {
  return html`<p>${t('sandbox.faultsHint')}</p>
    ${['light', 'heavy'].map((level) => menuItem(level, () => void runCommands(randomFaults(level))))}`;
}
