// The "Why?" section of a value's popover. The simulator finds the reasons when it is opened.

import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { WhyResponse } from '../../gen/api.ts';
import { t } from '../../lib/i18n.ts';
import { currentEntry, enqueue } from '../../session/session.ts';
import { cursor } from '../../state/player.ts';
import type { Content } from '../../ui/template.ts';
import type { Subject } from '../../views/details/selection.ts';
import { withCode } from '../../views/narration/prose.ts';
import { loading } from './loading.ts';

function answer({ changed, reasons }: WhyResponse, isStale: boolean): Content {
  if (!reasons) return html`<p>${t(changed ? 'sandbox.routineChange' : 'sandbox.unchanged')}</p>`;
  return html`<ol class="reasons">
      ${reasons.map((title) => html`<li>${withCode(title)}</li>`)}
    </ol>
    ${isStale ? html`<p>${t('details.staleSince')}</p>` : nothing}`;
}

export function whySection({ sources, isStale }: Subject): () => Content {
  const response = signal<WhyResponse | undefined>(undefined);
  const explain = async (): Promise<void> => {
    const entry = currentEntry.value;
    if (!entry || response.value) return;
    response.value = await engine.why(entry.inputs, cursor.value, sources);
  };
  return () =>
    html`<details class="why" @toggle=${() => enqueue(explain)}>
      <summary>${t('sandbox.why')}</summary>
      ${response.value ? answer(response.value, isStale) : loading()}
    </details>`;
}
