// The sandbox's start screen: choose a preset, size a cluster, or load a ZooKeeper dump or script.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { loadFailure, loadingStatus } from '../../ui/engine-status.ts';
import { inputValue } from '../../ui/template.ts';
import { runScript, startSimulation } from './history.ts';
import { type Preset, sandboxData } from './page-data.ts';

const clusterSize = signal({ brokers: 3, topics: 1, partitions: 2, replicas: 3, servers: 1 });

function setupScript(size: typeof clusterSize.value): string {
  const ids = Array.from({ length: size.brokers }, (_, i) => i);
  const lines = [
    `cluster brokers=${ids.join(',')}${size.servers > 1 ? ` servers=${size.servers}` : ''}`,
  ];
  for (const broker of ids) lines.push(`broker start ${broker}`, 'until idle');
  for (let topic = 1; topic <= size.topics; topic++) {
    lines.push(
      `topic create t${topic} ${size.partitions}x${Math.min(size.replicas, size.brokers)}`,
      'until idle',
    );
  }
  return `${lines.join('\n')}\n`;
}

async function startPreset(preset: Preset): Promise<void> {
  const repeated = preset.repeat
    ? `${`${preset.repeat.line}\n`.repeat(preset.repeat.times)}until idle\n`
    : '';
  if (await startSimulation({ setup: preset.setup + repeated, script: '', seed: 1 })) {
    await runScript(preset.script);
  }
}

function sizeSlider(
  name: keyof typeof clusterSize.value,
  min: number,
  max: number,
): TemplateResult {
  return html`<label
    >${t(`sandbox.size.${name}`)} <output>${clusterSize.value[name]}</output
    ><input
      type="range"
      min=${min}
      max=${max}
      .value=${String(clusterSize.value[name])}
      @input=${(e: Event) => {
        clusterSize.value = { ...clusterSize.value, [name]: Number(inputValue(e)) };
      }}
  /></label>`;
}

function submitText(e: Event, onText: (text: string) => void): void {
  e.preventDefault();
  const text = new FormData(e.target as HTMLFormElement).get('text');
  if (typeof text === 'string' && text.trim()) onText(text);
}

async function loadFileIntoForm(e: Event): Promise<void> {
  const input = e.target as HTMLInputElement;
  const file = input.files?.[0];
  const area = input.form?.querySelector('textarea');
  if (file && area) area.value = await file.text();
}

export function startScreen(): TemplateResult {
  const ready = engine.status.value.phase === 'ready' && !engine.busy.value;
  return html`<main class="start-screen" id="stage" tabindex="-1">
    <h1>${t('sandbox.title')}</h1>
    <p>${t('sandbox.lead')}</p>
    ${engineStatus(ready)}
    <section>
      <h2>${t('sandbox.presets')}</h2>
      <div class="presets">${sandboxData.presets.map((preset) => presetCard(ready, preset))}</div>
    </section>
    <section>
      <h2>${t('sandbox.build')}</h2>
      <form
        class="cluster-form"
        @submit=${(e: Event) => {
          e.preventDefault();
          void startSimulation({ setup: setupScript(clusterSize.value), script: '', seed: 1 });
        }}
      >
        ${sizeSlider('brokers', 1, 5)} ${sizeSlider('topics', 0, 4)}
        ${sizeSlider('partitions', 1, 10)} ${sizeSlider('replicas', 1, 5)}
        ${sizeSlider('servers', 1, 3)}
        <button class="primary" ?disabled=${!ready}>${t('sandbox.start')}</button>
      </form>
    </section>
    <section>
      <h2>${t('sandbox.dump')}</h2>
      <p class="hint">${t('sandbox.dumpHint')}</p>
      <form
        @submit=${(e: Event) =>
          submitText(e, (tree) => void startSimulation({ setup: '', script: '', seed: 1, tree }))}
      >
        <textarea
          name="text"
          rows="5"
          spellcheck="false"
          aria-label=${t('sandbox.dump')}
          required
        ></textarea>
        <p class="button-row">
          <button class="primary" ?disabled=${!ready}>${t('sandbox.loadDump')}</button
          ><label class="file-field"
            >${t('sandbox.fromFile')} <input type="file" @change=${loadFileIntoForm}
          /></label>
        </p>
      </form>
    </section>
    <section>
      <h2>${t('sandbox.script')}</h2>
      <p class="hint">${t('sandbox.scriptHint')}</p>
      <form
        @submit=${(e: Event) =>
          submitText(e, (script) => void startSimulation({ setup: '', script, seed: 1 }))}
      >
        <textarea
          name="text"
          rows="5"
          spellcheck="false"
          aria-label=${t('sandbox.script')}
          required
        ></textarea>
        <p class="button-row">
          <button class="primary" ?disabled=${!ready}>${t('sandbox.start')}</button
          ><label class="file-field"
            >${t('sandbox.fromFile')} <input type="file" @change=${loadFileIntoForm}
          /></label>
        </p>
      </form>
    </section>
  </main>`;
}

function engineStatus(ready: boolean): '' | TemplateResult {
  if (engine.status.value.phase === 'failed') {
    return loadFailure(
      t('sandbox.engineFailed', { why: engine.status.value.reason }),
      engine.status.value.reason,
    );
  }
  if (ready) return '';
  return loadingStatus(t('sandbox.engineLoading'));
}

function presetCard(ready: boolean, preset: Preset): TemplateResult {
  return html`<button
    class="card"
    data-id=${preset.id}
    ?disabled=${!ready}
    @click=${() => void startPreset(preset)}
  >
    <b>${preset.title}</b><span>${preset.about}</span>
  </button>`;
}
