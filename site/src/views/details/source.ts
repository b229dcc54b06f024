// Shows the Go function behind a trace event, the Kafka method that it mirrors, and the invariants
// that the event violates. site/build/details.go generates the data, which is loaded on first use.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { EventName, TraceEvent } from '../../gen/trace.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { lazy } from '../../state/lazy.ts';
import type { Content } from '../../ui/template.ts';
import { breakable } from './table.ts';

interface Reference {
  events: Partial<
    Record<EventName, { function: string; lines: number[]; method?: string; url?: string }>
  >;
  functions: Record<string, { file: string; line: number; text: string }>;
  invariants: Record<string, string>;
}

const reference = lazy(() => fetchJSON<Reference>(pageConfig.details));

export function violations(event: TraceEvent): TemplateResult[] {
  return (event.violations ?? []).map(
    (name) =>
      html`<p>
        <b class="details-warning">${t('details.violation')}</b>
        ${reference()?.invariants[name] ?? name}
      </p>`,
  );
}

export function sourceCode(event: TraceEvent): Content {
  const data = reference();
  const emitter = data?.events[event.name];
  const source = emitter && data?.functions[emitter.function];
  if (!emitter || !source) return nothing;
  const lines = source.text
    .split('\n')
    .map((line, i) =>
      emitter.lines.includes(i) ? html`<mark>${`${line}\n`}</mark>` : `${line}\n`,
    );
  const kafkaLink = html`<p>
    ${t('details.kafkaSource')}
    <a href=${emitter.url ?? nothing} target="_blank" rel="noreferrer"
      >${breakable(emitter.method ?? '')}</a
    >
  </p>`;
  return html`<h3>${t('details.source')}</h3>
    ${emitter.url ? kafkaLink : nothing}
    <details>
      <summary>${breakable(`${source.file}:${source.line}`)}</summary>
      <pre tabindex="0">${lines}</pre>
    </details>`;
}
