// The placeholder that a menu shows while it waits for the simulator.

import { html, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { engineStatus } from '../../ui/engine-status.ts';

export function loading(): TemplateResult {
  const { phase } = engine.status.value;
  if (phase === 'loading') return html`${engineStatus(true)}`;
  if (phase === 'stopped') return html`<p>${t('engine.stopped')}</p>`;
  return html`<p>${t(phase === 'failed' ? 'sandbox.unavailable' : 'shell.loading')}</p>`;
}
