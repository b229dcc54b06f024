// Loading, failure and crash messages for the simulator.

import { computed } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../engine/client.ts';
import { t } from '../lib/i18n.ts';
import { pageConfig } from '../lib/page-config.ts';
import { notice } from '../state/notice.ts';
import { recoveryButtons } from './load-failure.ts';
import type { Content } from './template.ts';

/** How much of the simulator has arrived. Rounding keeps the page from being redrawn for every packet. */
const downloadedPercent = computed(() =>
  Math.round((100 * engine.downloadedBytes.value) / pageConfig.wasmBytes),
);

/** Renders a message with a progress bar, which is indeterminate until `percent` is above zero. */
export function loadingStatus(message: string, percent = 0): TemplateResult {
  return html`<p class="hint">${message}</p>
    <progress
      class="loading-bar"
      aria-label=${message}
      max="100"
      value=${percent || nothing}
    ></progress>`;
}

function retry(): void {
  if ([t('error.download'), t('engine.stopped')].includes(notice.value)) notice.value = '';
  engine.restart();
}

/** Renders the error with its buttons. Only the bug report has the technical reason. */
function loadFailure(reason: string): TemplateResult {
  const report = [
    `core: ${reason}`,
    navigator.userAgent,
    `WebAssembly: ${typeof WebAssembly}`,
    `Worker: ${typeof Worker}`,
    location.pathname,
  ].join('\n');
  return html`<p class="error" role="alert">${t('engine.failed')}</p>
    <p class="button-row engine-recovery">
      <button class="box" @click=${retry}>${t('engine.retry')}</button>
      ${recoveryButtons()}
      <button class="box" @click=${() => void navigator.clipboard?.writeText(report)}>
        ${t('engine.copyReport')}
      </button>
    </p>`;
}

/** Reports that the simulator failed to load or, if the reader is `waiting` for it, is loading. */
export function engineStatus(waiting: boolean): Content {
  const status = engine.status.value;
  if (status.phase === 'failed') return loadFailure(status.reason);
  if (!waiting || status.phase !== 'loading') return nothing;
  return loadingStatus(t('engine.loading'), downloadedPercent.value);
}

/** Shows a simulator panic with the inputs that reproduce it. */
function panicCard(panic: engine.PanicReport): TemplateResult {
  const report = JSON.stringify(panic, null, 1);
  return html`<section class="panic" role="alert">
    <h3>${t('engine.panic')}</h3>
    <p>${panic.message}</p>
    <pre>${[panic.setup, panic.script].join('\n')}</pre>
    <p>${t('engine.panicPosition', { seed: panic.seed, n: panic.lastEvent })}</p>
    <p class="button-row">
      <button class="box" @click=${() => void navigator.clipboard?.writeText(report)}>
        ${t('engine.copyReport')}</button
      ><button class="box" @click=${engine.restart}>${t('engine.retry')}</button>
    </p>
  </section>`;
}

function stoppedCard(): TemplateResult {
  return html`<section class="panic" role="alert">
    <h3>${t('engine.stopped')}</h3>
    <p>${t('engine.stoppedAdvice')}</p>
    <p class="button-row">
      <button class="box" data-action="restart" @click=${retry}>${t('engine.restart')}</button>
    </p>
  </section>`;
}

/** Says that the simulator has crashed since it started, and offers to start it again. */
export function crashCard(): TemplateResult | undefined {
  const status = engine.status.value;
  if (status.phase === 'panic') return panicCard(status.panic);
  return status.phase === 'stopped' ? stoppedCard() : undefined;
}
