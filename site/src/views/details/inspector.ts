// The inspector, a side panel about the selected value or trace event. It answers "Why?" with the
// chain of events that led there.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { ref } from 'lit-html/directives/ref.js';
import { explain } from '../../engine/causes.ts';
import { fieldOf, lastChange, overlaps } from '../../engine/last-change.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Diff, TraceEvent } from '../../gen/trace.ts';
import { describeEvent } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { fieldChanges } from './changes.ts';
import { eventSummary, eventTitle } from './events.ts';
import { fieldName, listText, pathName, pathNames, valueAt, valueText } from './labels.ts';
import type { Position } from './position.ts';
import { inspectEvent, inspected, type Path, type Subject } from './selection.ts';
import { sourceLinks, violations } from './source.ts';
import { breakable, moreButton } from './table.ts';

const initialChanges = 10;
const maxCauses = 20;

/** The event whose changes are listed in full. */
const expandedEvent = signal<TraceEvent | undefined>(undefined);

/** The element that gets the focus back when the inspector closes. */
let opener: HTMLElement | null = null;

function takeFocus(panel: Element | undefined): void {
  if (!panel) return;
  opener = document.activeElement as HTMLElement | null;
  queueMicrotask(() => (panel as HTMLElement).focus({ preventScroll: true }));
}

function close(): void {
  inspected.value = undefined;
  requestAnimationFrame(() => opener?.focus());
}

function closeOnEscape(e: KeyboardEvent): void {
  if (e.key !== 'Escape') return;
  e.stopPropagation();
  close();
}

export function inspector(position: Position): Content {
  const subject = inspected.value;
  if (typeof subject === 'object') {
    return panel(pathName(subject.path), valueDetails(position, subject));
  }
  const event = subject && position.event;
  return event ? panel(eventTitle(event), eventDetails(position, event)) : nothing;
}

function panel(title: string, content: TemplateResult): TemplateResult {
  return html`<section
    class="details-inspector"
    aria-label=${title}
    tabindex="-1"
    ${ref(takeFocus)}
    @keydown=${closeOnEscape}
  >
    <header>
      <h2>${breakable(title)}</h2>
      <button class="box" @click=${close}>${t('details.close')}</button>
    </header>
    ${content}
  </section>`;
}

function valueDetails(position: Position, subject: Subject): TemplateResult {
  const { path } = subject;
  const value = valueAt(position.state, path);
  const isRecord = value && typeof value === 'object' && !Array.isArray(value);
  const fields = isRecord ? Object.entries(value) : [[t('details.value'), value] as const];
  return html`<dl class="details-fields">
      ${fields.map(
        ([key, field]) =>
          html`<dt>${breakable(fieldName(key))}</dt>
            <dd>${valueText(field, [...path, key])}</dd>`,
      )}
    </dl>
    <h3>${t('details.why')}</h3>
    ${explainedFields(subject)} ${whyList(position.recording, position.at, subject)}`;
}

/** Names the fields that "Why?" is about, if the inspector shows others beside them. */
function explainedFields({ path, sources }: Subject): Content {
  const fields = sources.map(fieldOf);
  if (fields.some((field) => String(field) === String(path))) return nothing;
  const nameOf = (field: Path): string =>
    overlaps(field, path) ? field.slice(path.length).map(fieldName).join(' › ') : pathName(field);
  const names = new Set(fields.map(nameOf));
  return html`<p>${t('details.explainedFields', { fields: listText([...names]) })}</p>`;
}

/** Lists the events that led to a value as of event `at`, newest first. */
function whyList(
  recording: Recording,
  at: number,
  { path, sources, isStale }: Subject,
): TemplateResult {
  const writer = lastChange(recording, at, sources);
  if (!writer) return html`<p>${t('details.neverChanged')}</p>`;
  return html`${isStale ? html`<p>${t('details.staleSince')}</p>` : nothing}
  ${causeList(explain(recording, writer, path))}`;
}

function causeList(chain: TraceEvent[]): TemplateResult {
  if (chain.length === 0) return html`<p>${t('details.noCause')}</p>`;
  const item = (event: TraceEvent): TemplateResult =>
    html`<li>
      <button @click=${() => inspectEvent(event.index)}>${eventSummary(event)}</button>
    </li>`;
  const omitted = chain.length - maxCauses - 1;
  return html`<ol class="details-causes">
    ${chain.slice(0, -1).slice(0, maxCauses).map(item)}
    ${omitted > 0 ? html`<li>${t('details.omitted', { n: omitted })}</li>` : nothing}
    ${item(chain.at(-1)!)}
  </ol>`;
}

function eventDetails(position: Position, event: TraceEvent): TemplateResult {
  const causes = explain(position.recording, event, undefined).slice(1);
  return html`<p>${describeEvent(event)}</p>
    ${violations(event)} ${changeList(event)} ${sourceLinks(event)}
    <h3>${t('details.why')}</h3>
    ${causeList(causes)}`;
}

function changeList(event: TraceEvent): Content {
  const changes = (event.diff ?? []).flatMap(fieldChanges);
  if (changes.length === 0) return nothing;
  const shown = expandedEvent.value === event ? changes : changes.slice(0, initialChanges);
  const item = ({ path, before, after }: Diff, i: number): TemplateResult => {
    const [owner, field] = pathNames(path);
    const startsGroup = i === 0 || pathNames(shown[i - 1]!.path)[0] !== owner;
    return html`${startsGroup ? html`<dt>${breakable(owner)}</dt>` : nothing}
      <dd>
        ${field && `${field}:`} ${valueText(before, path)} → <b>${valueText(after, path)}</b>
      </dd>`;
  };
  return html`<h3>${t('details.changes')}</h3>
    <dl class="details-changes">${shown.map(item)}</dl>
    ${moreButton(changes.length - shown.length, () => {
      expandedEvent.value = event;
    })}`;
}
