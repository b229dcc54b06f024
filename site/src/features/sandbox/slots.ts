// What a live simulation adds to the player: clickable parts, the script line behind the current
// step, suggestions for what to try next, and the tools.

import { computed } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { compareNatural, countKeys } from '../../engine/document.ts';
import { t, tDynamic } from '../../lib/i18n.ts';
import { currentSnapshot, cursor, player } from '../../state/player.ts';
import { loadFailure, loadingStatus } from '../../ui/engine-status.ts';
import { type Content, inputValue } from '../../ui/template.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { brokerMenu } from './available.ts';
import { entryAt } from './history.ts';
import { openMenu } from './menus.ts';
import { autoRunCheckbox } from './scheduler.ts';
import { untilIdle } from './script.ts';
import {
  autoRun,
  currentEntry,
  followedPartition,
  followPartition,
  pendingScript,
  runOperation,
  session,
} from './session.ts';
import { toolButtons, toolPanel } from './tools.ts';

/** The diagram draws every replica up to this size, and counts beyond it. */
const drawnInFull = { brokers: 5, partitions: 6 };

/** Reports that the simulator failed to load or, if the reader is `waiting` for it, is loading. */
export function engineStatus(waiting: boolean): Content {
  const status = engine.status.value;
  if (status.phase === 'failed') {
    return loadFailure(t('engine.failed', { why: status.reason }), status.reason);
  }
  return waiting && status.phase === 'loading' ? loadingStatus(t('engine.loading')) : nothing;
}

export function scriptEcho(): Content {
  const entry = currentEntry.value;
  const script = pendingScript.value || (entry && entryAt(entry, cursor.value).script);
  if (!script) return nothing;
  return html`<div class="last-command">
    ${t(pendingScript.value ? 'sandbox.running' : 'sandbox.yourCommand')}
    <pre class="script-echo">${script}</pre>
  </div>`;
}

function suggestion(label: string, script: string): TemplateResult {
  return html`<button
    class="suggestion"
    title=${script}
    @click=${() => pendingScript.value || runOperation(script)}
  >
    ${label}
  </button>`;
}

/** Offers to go on if the simulation has stopped with work left to do. */
export function continueButton(): Content {
  const unfinished = player.atEnd.value && brokerMenu()?.idle === false;
  return unfinished ? suggestion(t('sandbox.continue'), untilIdle) : nothing;
}

function suggestions(): Content {
  if (pendingScript.value || !player.step.value) return nothing;
  if (!player.atEnd.value) {
    return html`<button class="text-button" @click=${() => player.goTo(Infinity)}>
      ${t('sandbox.skipToOutcome')}
    </button>`;
  }
  const first = !currentEntry.value?.parent && session.value?.opening?.suggestion;
  if (first)
    return html`<h2>${t('sandbox.tryFirst')}</h2>
      ${suggestion(first.label, first.script)}`;
  const suggested = brokerMenu()?.suggested ?? [];
  if (suggested.length === 0) return continueButton();
  return html`<h2>${t(currentEntry.value?.parent ? 'sandbox.tryNext' : 'sandbox.tryFirst')}</h2>
    ${suggested.map(({ name, broker = '', script }) => suggestion(tDynamic(`sandbox.suggest.${name}`, { broker }), script))}
    ${continueButton()}`;
}

function violations(): Content {
  const names = currentSnapshot.value?.event?.violations?.join(', ');
  return names ? html`<p class="error">${t('sandbox.violated', { names })}</p>` : nothing;
}

/** The previous list, shown while a new command's trace loads so that it does not flicker. */
let lastFollowable: string[] = [];

/** The partitions to choose from, or none if the diagram has room for all of them. */
const followable = computed(() => {
  if (!currentSnapshot.value) return lastFollowable;
  const brokers = currentSnapshot.value.state.broker ?? {};
  const names = new Set(
    Object.values(brokers).flatMap(({ replica }) => Object.keys(replica ?? {})),
  );
  const large = names.size > drawnInFull.partitions || countKeys(brokers) > drawnInFull.brokers;
  if (followedPartition.value) names.add(followedPartition.value);
  lastFollowable = large || followedPartition.value ? [...names].sort(compareNatural) : [];
  return lastFollowable;
});

function partitionSelect(): Content {
  if (followable.value.length === 0) return nothing;
  const option = (name: string): TemplateResult =>
    html`<option value=${name} .selected=${name === followedPartition.value}>
      ${name || t('sandbox.followNone')}
    </option>`;
  return html`<label class="form-field follow-partition">
    ${t('sandbox.follow')}
    <select @change=${(e: Event) => followPartition(inputValue(e))}>
      ${['', ...followable.value].map(option)}
    </select>
  </label>`;
}

export function sandboxSlots(extraTools?: Content): Omit<PlayerSlots, 'title'> {
  return {
    below: html`<div class="sandbox-guide">
      ${violations()} ${scriptEcho()} ${engineStatus(pendingScript.value !== '' || !session.value)}
      ${autoRun.value ? nothing : autoRunCheckbox()} ${partitionSelect()} ${suggestions()}
    </div>`,
    belowStage: toolPanel(),
    actions: toolButtons(extraTools),
    onSelect: openMenu,
  };
}
