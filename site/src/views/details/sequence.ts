// The sequence diagram: a lifeline for each process and an arrow for each message, with time
// running downward. It is HTML instead of SVG so that its labels can wrap.

import { html, nothing, type TemplateResult } from 'lit-html';
import { repeat } from 'lit-html/directives/repeat.js';
import { causesOf } from '../../engine/causes.ts';
import { compareNatural } from '../../engine/document.ts';
import { isEvent, zkRequests } from '../../engine/event.ts';
import type { TraceEvent } from '../../gen/trace.ts';
import { describeEvent } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { classNames, cssVars } from '../../ui/template.ts';
import { bookkeeping } from './bookkeeping.ts';
import { matchingEvents, pagedEvents } from './events.ts';
import { processName } from './labels.ts';
import type { Position } from './position.ts';
import { inspectEvent } from './selection.ts';

/** Returns an event's sender and receiver, which are the same process unless it is a message. */
export function endpoints(event: TraceEvent): [string, string] {
  const [sender = '', receiver = sender] = event.thread.split('>').map((id) => id.split('.')[0]);
  if (isEvent(event, 'WatchFired')) return ['zk', event.args.client];
  if (isEvent(event, ...zkRequests)) return [event.args.client, 'zk'];
  if (isEvent(event, 'RequestCompleted')) return [receiver, sender];
  if (isEvent(event, 'RequestSent', 'ControlRequestSent')) return [sender, receiver];
  if (isEvent(event, 'RequestLost', 'ConnectionRefused')) return [sender, sender];
  return [receiver, receiver];
}

function lifelines(events: TraceEvent[]): string[] {
  const present = new Set(events.flatMap(endpoints));
  const leading = ['admin', 'zk'].filter((id) => present.has(id));
  return [...new Set([...leading, ...[...present].sort(compareNatural)])];
}

export function sequenceDiagram(position: Position): TemplateResult {
  const events = matchingEvents(position).filter(
    (event) => event.index === position.at || !bookkeeping.has(event.name),
  );
  const processes = lifelines(events);
  const causes = causesOf(position.recording, position.at);
  const row = (event: TraceEvent): TemplateResult =>
    sequenceRow(position, processes, event, causes.has(event.index));
  return pagedEvents(
    position,
    events,
    (page) =>
      html`<div class="sequence" ${cssVars({ '--lifelines': processes.length })}>
        <div class="sequence-head">
          <p class="details-note">${t('details.sequenceLegend')}</p>
          ${processes.map((id) => html`<span>${processName(id)}</span>`)}
        </div>
        <ol>
          ${repeat(page, (event) => event.index, row)}
        </ol>
      </div>`,
  );
}

function sequenceRow(
  position: Position,
  processes: string[],
  event: TraceEvent,
  isCause: boolean,
): TemplateResult {
  const ends = endpoints(event);
  const [from = 0, to = 0] = ends.map((id) => processes.indexOf(id));
  const isCurrent = event.index === position.at;
  const inStep = position.from < event.index && event.index <= position.to;
  return html`<li class=${classNames({ 'sequence-step': inStep })}>
    <button
      class=${classNames({ 'sequence-cause': isCause || isCurrent })}
      data-event=${event.index}
      aria-current=${isCurrent}
      ${cssVars({ '--left': Math.min(from, to), '--span': Math.abs(to - from) })}
      @click=${() => inspectEvent(event.index)}
    >
      ${screenReaderText([...new Set(ends)].map(processName).join(' → '))}
      <span class="sequence-label">${describeEvent(event)}</span>
      ${isCause ? screenReaderText(t('details.isCause')) : nothing}
      <span class="sequence-mark" data-direction=${Math.sign(to - from)}></span>
    </button>
  </li>`;
}
