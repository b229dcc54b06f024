// The Events tab, which lists trace events as sentences.

import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import type { TraceEvent } from '../../gen/trace.ts';
import { describeEvent, formatSeconds } from '../../lib/format.ts';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { goToEvent, player } from '../../state/player.ts';
import { logLine } from '../../ui/log-line.ts';
import type { Content } from '../../ui/template.ts';
import { threadName } from './labels.ts';
import type { Position } from './position.ts';
import { inspectEvent, matchesSearch, searchText } from './selection.ts';

const pageSize = 100;

/** Returns the events of the whole run that match the search. */
function matchingEvents({ recording, at, last }: Position): TraceEvent[] {
  const events = recording.trace.events.slice(0, Math.max(at, last) + 1);
  return searchText.value ? events.filter((event) => matchesSearch(searchableText(event))) : events;
}

/** Returns the step's events, unless the reader is searching or has moved outside the step. */
function listedEvents(position: Position): TraceEvent[] {
  const { recording, from, to, at } = position;
  if (searchText.value || at <= from || at > to) return matchingEvents(position);
  return recording.trace.events.slice(from + 1, to + 1);
}

function searchableText(event: TraceEvent): string {
  const violation = event.violations?.length ? t('details.violation') : '';
  return [describeEvent(event), threadName(event.thread), event.name, event.entity, violation].join(
    ' ',
  );
}

/** Renders the page of `events` that holds the current event, between links to its neighbors. */
function pagedEvents(position: Position, events: TraceEvent[]): TemplateResult {
  if (events.length === 0) return html`<p class="details-note">${t('details.empty')}</p>`;
  const current = Math.max(
    0,
    events.findLastIndex((event) => event.index <= position.at),
  );
  // Pages are counted from the end, where a step opens, so that the first page shown is full.
  const end = events.length - Math.floor((events.length - 1 - current) / pageSize) * pageSize;
  const start = Math.max(0, end - pageSize);
  const pageLink = (label: MessageKey, target: TraceEvent | undefined): Content =>
    target
      ? html`<button class="details-more" @click=${() => goToEvent(target.index)}>
          ${t(label)}
        </button>`
      : nothing;
  const item = (event: TraceEvent): TemplateResult => eventItem(event, event.index === position.at);
  return html`${pageLink('details.earlier', events[start - 1])}
    <ol class="details-events">
      ${repeat(events.slice(start, end), (event) => event.index, item)}
    </ol>
    ${pageLink('details.later', events[end])}`;
}

export function eventTitle(event: TraceEvent): string {
  return t('details.eventTitle', { n: event.index, s: formatSeconds(event.timeMs) });
}

export function eventSummary(event: TraceEvent): TemplateResult {
  return html`<span class="details-sentence">${describeEvent(event)}</span>
    <span class="details-origin">${threadName(event.thread)} · ${eventTitle(event)}</span>
    ${event.violations?.length ? html`<b class="details-warning">${t('details.violation')}</b>` : nothing}`;
}

/** Returns the lines that Kafka would log at an event. */
function logLines({ index }: TraceEvent): TemplateResult[] | undefined {
  const run = player.step.value?.run;
  const step = player.steps.value.find((s) => s.run === run && s.from < index && index <= s.to);
  return step?.log?.filter(({ events }) => events.includes(index)).map((line) => logLine(line));
}

function eventItem(event: TraceEvent, isCurrent: boolean): TemplateResult {
  return html`<li>
    <button
      data-event=${event.index}
      aria-current=${isCurrent}
      @click=${() => inspectEvent(event.index)}
    >
      ${eventSummary(event)}
    </button>
    ${logLines(event)}
  </li>`;
}

export function eventList(position: Position): TemplateResult {
  return html`<p class="details-note">${t('details.eventLegend')}</p>
    ${pagedEvents(position, listedEvents(position))}`;
}
