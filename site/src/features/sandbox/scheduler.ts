// Manual scheduling: lists the simulation's pending actions, such as messages in flight, and lets
// the reader choose their order.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { PendingAction } from '../../engine/client.ts';
import { sortedKeys } from '../../engine/document.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { availableActions } from '../../session/available.ts';
import {
  autoRun,
  currentEntry,
  insertionPoint,
  isAllowed,
  runOperation,
  working,
} from '../../session/session.ts';
import type { Content } from '../../ui/template.ts';

const maxActions = 12;

function commandButton(line: string): TemplateResult {
  return html`<button
    class="box"
    title=${line}
    aria-disabled=${working.value}
    @click=${() => working.value || runOperation(line)}
  >
    ${tDynamic(`sandbox.action.${line.split(' ')[0]}`)}
  </button>`;
}

function row(description: Content, lines: string[]): TemplateResult {
  return html`<li><span>${description}</span>${lines.filter(isAllowed).map(commandButton)}</li>`;
}

function actionRow({ id, kind, process, description, suggestions }: PendingAction): Content {
  const label = tDynamic(`sandbox.pendingKind.${kind}`, { process: process ?? '?' });
  const lines = suggestions.filter(({ legal }) => legal).map(({ line }) => line);
  return row(html`${label} <code>${description} (${id})</code>`, lines);
}

function heldRows(): Content[] {
  const state = currentEntry.value?.recording.value?.docAt(insertionPoint.value).state;
  // A bare broker ID stands for a paused broker, which its own menu resumes.
  const held = sortedKeys(state?.hold).filter((name) => name.includes('.'));
  return held.map((name) => row(html`${t('sandbox.held', { name })}`, [`release ${name}`]));
}

export function autoRunCheckbox(): TemplateResult {
  const toggle = (): void => {
    autoRun.value = !autoRun.value;
  };
  return html`<label class="auto-run">
    <input type="checkbox" .checked=${autoRun.value} @change=${toggle} /> ${t('sandbox.autoRun')}
  </label>`;
}

export function scheduler(): TemplateResult {
  const available = availableActions();
  // Periodic timers are always pending.
  const actions = available?.pendingActions.filter(({ kind }) => kind !== 'timer') ?? [];
  const omitted = actions.length - maxActions;
  return html` <ul class="pending-actions">
    ${heldRows()} ${actions.slice(0, maxActions).map(actionRow)}
    ${omitted > 0 ? html`<li>${t('sandbox.omitted', { n: omitted })}</li>` : nothing}
    ${available && actions.length === 0 ? html`<li>${t('sandbox.nothingPending')}</li>` : nothing}
  </ul>`;
}
