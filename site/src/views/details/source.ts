// Links a trace event to the code behind it, and describes the invariants that it violates. The data
// is loaded on first use.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { TraceEvent } from '../../gen/trace.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { lazy } from '../../state/lazy.ts';
import type { Content } from '../../ui/template.ts';
import { decisionOf } from '../code/choices.ts';
import { kafkaLinks } from '../code/listing.ts';
import { goSource, showDecision } from '../code/view.ts';
import { withCode } from '../narration/prose.ts';

const invariants = lazy(() => fetchJSON<Record<string, string>>(pageConfig.details));

/** Says which invariants an event violates. A violation is an invariant's name, and perhaps a subject. */
export function violations(event: TraceEvent): TemplateResult[] {
  const names = new Set(event.violations?.map((violation) => violation.split(' ')[0]!));
  return [...names].map(
    (name) =>
      html`<p>
        <b class="details-warning">${t('details.violation')}</b>
        ${withCode(invariants()?.[name] ?? '')}
      </p>`,
  );
}

export function sourceLinks(event: TraceEvent): Content {
  const code = goSource();
  const method = code?.events[event.name];
  if (!code || !method) return nothing;
  const button = html`<button class="box" id="show-code" @click=${() => showDecision(event)}>
    ${t('code.show')}
  </button>`;
  return html`<h3>${t('details.source')}</h3>
    ${kafkaLinks([method])} ${decisionOf(code, event) ? button : nothing}`;
}
