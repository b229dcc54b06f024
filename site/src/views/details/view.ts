// The Details view, which replaces the cluster diagram with the full state and the trace events of
// the player's current step.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { keyed } from 'lit-html/directives/keyed.js';
import { ref } from 'lit-html/directives/ref.js';
import * as engine from '../../engine/client.ts';
import type { Summary } from '../../gen/state.ts';
import { describeEvent } from '../../lib/format.ts';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { goToEvent, type Snapshot } from '../../state/player.ts';
import { summaryOf } from '../../state/summary.ts';
import { tabButtons } from '../../ui/controls.ts';
import { type Content, inputValue } from '../../ui/template.ts';
import { brokerTables } from './broker-tables.ts';
import { controllerTables } from './controller-tables.ts';
import { eventList, eventTitle } from './events.ts';
import { inspector } from './inspector.ts';
import { type Position, positionOf } from './position.ts';
import { activeTab, inspected, searchText, type Tab } from './selection.ts';
import { tablesView } from './table.ts';
import { zookeeperTables } from './zookeeper-tables.ts';

const tabs: [Tab, MessageKey][] = [
  ['zookeeper', 'scene.title.zookeeper'],
  ['controller', 'scene.controller'],
  ['brokers', 'details.brokers'],
  ['events', 'details.events'],
];

export function detailsView(snapshot: Snapshot): TemplateResult {
  const position = positionOf(snapshot);
  const tab = activeTab.value;
  const summary = tab === 'events' ? undefined : summaryOf(position);
  const scrollTriggers = [
    summary,
    position.recording,
    position.at,
    searchText.value,
    inspected.value === 'event',
  ];
  const panel = html`<div
    class="details-panel"
    id="details-panel"
    role="tabpanel"
    tabindex="0"
    aria-labelledby="details-${tab}"
    ${guard(scrollTriggers, () => ref((element) => queueMicrotask(() => revealCurrent(element))))}
  >
    ${summary || tab === 'events' ? nothing : missingSummaryNote()}
    ${tabContent(tab, position, summary ?? {})}
  </div>`;
  return html`<div class="details">
    <div
      class="details-tabs"
      role="tablist"
      aria-label=${t('details.title')}
      @click=${() => {
        inspected.value = undefined;
      }}
    >
      ${tabButtons(activeTab, tabs, 'details', 'details-panel')}
    </div>
    ${toolbar(position)} ${detourNote(position)}
    <div class="details-body">${keyed(tab, panel)} ${inspector(position)}</div>
  </div>`;
}

/** Scrolls the panel, but not the page, to the selection or else the first updated value. */
function revealCurrent(panel: Element | undefined): void {
  const selected = panel?.querySelector('[aria-current=true], [aria-pressed=true]');
  const current = (
    selected ?? panel?.querySelector('td .details-changed')
  )?.getBoundingClientRect();
  if (!panel || !current) return;
  const { top, bottom } = panel.getBoundingClientRect();
  if (current.top < top || current.bottom > bottom) {
    panel.scrollTop += (current.top + current.bottom - top - bottom) / 2;
  }
}

/** Explains why the tables are incomplete. A simulator that is ready is about to answer. */
function missingSummaryNote(): Content {
  if (engine.status.value.phase === 'ready') return nothing;
  return html`<p class="details-note" role="status">${t('details.needsSimulator')}</p>`;
}

function tabContent(tab: Tab, position: Position, summary: Summary): TemplateResult {
  const { state, recording, at } = position;
  switch (tab) {
    case 'zookeeper':
      return tablesView(position, zookeeperTables(state, summary, recording.timeAt(at)));
    case 'controller':
      return tablesView(position, controllerTables(position, summary));
    case 'brokers':
      return tablesView(position, brokerTables(state, summary));
    case 'events':
      return eventList(position);
  }
}

function toolbar(position: Position): TemplateResult {
  const event = position.event;
  const moveButton = (id: string, label: MessageKey, index: number): TemplateResult =>
    html`<button
      class="box"
      id=${id}
      ?disabled=${index < 0 || index > position.last}
      @click=${() => goToEvent(index)}
    >
      ${t(label)}
    </button>`;
  return html`<div class="details-toolbar">
    ${moveButton('previous-event', 'details.previous', position.at - 1)}
    ${moveButton('next-event', 'details.next', position.at + 1)}
    <span>${event ? eventTitle(event) : t('details.initialState')}</span>
    <input
      type="search"
      aria-label=${t('details.search')}
      placeholder=${t('details.search')}
      .value=${searchText.value}
      @input=${(e: Event) => {
        searchText.value = inputValue(e);
      }}
    />
  </div>`;
}

/** Says which event the tables reflect, if it is not the one that the narration describes. */
function detourNote(position: Position): Content {
  const event = position.event;
  if (!event || position.at === position.to || activeTab.value === 'events') return nothing;
  return html`<p class="details-detour" role="status">
    ${t('details.stateAfter', { event: describeEvent(event) })}
    <button class="details-more" @click=${() => goToEvent(position.to)}>
      ${t('details.backToStep')}
    </button>
  </p>`;
}
