// The dialog for starting over with a preset, a cluster of any size, a script or a trace.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { t } from '../../lib/i18n.ts';
import { untilIdle } from '../../session/script.ts';
import { working } from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { inputValue } from '../../ui/template.ts';
import { openCluster, openPreset, openScript, type Preset, presets } from './clusters.ts';
import type { OpenFiles } from './open-files.ts';

const initialSize = { brokers: 5, topics: 1, partitions: 3, replicas: 3, servers: 1 };
type Size = typeof initialSize;
const size = signal(initialSize);

const topicNames = ['orders', 'payments', 'clicks', 'logs'];

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** Returns the values that each field offers. Every combination of them makes a valid cluster. */
function choices({ brokers }: Size): Record<keyof Size, number[]> {
  return {
    brokers: range(1, 9),
    topics: range(0, topicNames.length),
    partitions: range(1, 20),
    replicas: range(1, Math.min(5, brokers)),
    servers: [1, 3],
  };
}

/** Returns the chosen size. Its replication factor returns when there are enough brokers again. */
function validSize(): Size {
  return { ...size.value, replicas: Math.min(size.value.replicas, size.value.brokers) };
}

function openSized(): Promise<boolean> {
  const { brokers, topics, partitions, replicas, servers } = validSize();
  const ids = range(0, brokers - 1);
  const lines = [
    `cluster brokers=${ids.join(',')}${servers > 1 ? ` servers=${servers}` : ''}`,
    ...ids.map((id) => `broker start ${id}`),
    ...topicNames.slice(0, topics).map((name) => `topic create ${name} ${partitions}x${replicas}`),
  ];
  const setup = lines.map((line) => `${line}\n${untilIdle}\n`).join('');
  return openCluster({ setup, script: '', seed: 1 });
}

async function closeOnSuccess(opened: Promise<boolean>): Promise<void> {
  if (await opened) closeDialog();
}

function presetButton(preset: Preset): TemplateResult {
  return html`<button
    class="menu-item"
    data-item=${preset.id}
    @click=${() => closeOnSuccess(openPreset(preset))}
  >
    <b>${preset.title}</b> <span>${preset.about.replaceAll('`', '')}</span>
  </button>`;
}

function sizeField(name: keyof Size, values: number[]): TemplateResult {
  const choose = (e: Event): void => {
    size.value = { ...size.value, [name]: Number(inputValue(e)) };
  };
  const option = (value: number): TemplateResult =>
    html`<option value=${value} .selected=${live(value === validSize()[name])}>${value}</option>`;
  return html`<label class="form-field">
    ${t(`sandbox.size.${name}`)}
    <select name=${name} @change=${choose}>
      ${values.map(option)}
    </select>
  </label>`;
}

function sizeFields(): TemplateResult {
  const fields = Object.entries(choices(size.value)) as [keyof Size, number[]][];
  return html`<div class="field-grid">${fields.map((field) => sizeField(...field))}</div>`;
}

function scriptFields(openFiles: OpenFiles): TemplateResult {
  const choose = (e: Event): void => {
    const { files, form } = e.target as HTMLInputElement;
    if (!files?.[0]) return;
    void openFiles([files[0]], (script) => {
      form!.querySelector('textarea')!.value = script;
    });
  };
  return html`<label class="form-field">
      ${t('sandbox.scriptHint')}
      <textarea name="text" rows="5" spellcheck="false" required></textarea>
    </label>
    <label>${t('sandbox.fromFile')} <input type="file" @change=${choose} /></label>`;
}

function section(
  name: 'size' | 'script',
  fields: TemplateResult,
  open: (form: FormData) => Promise<boolean>,
): TemplateResult {
  const submit = (e: Event): void => {
    e.preventDefault();
    void closeOnSuccess(open(new FormData(e.target as HTMLFormElement)));
  };
  return html`<details class="cluster-source" data-source=${name}>
    <summary>${t(`sandbox.source.${name}`)}</summary>
    <form class="sandbox-form" @submit=${submit}>
      ${fields} <button class="primary">${t('sandbox.startCluster')}</button>
    </form>
  </details>`;
}

function content(openFiles: OpenFiles): TemplateResult {
  return html`<p role="status">${t(working.value ? 'shell.loading' : 'sandbox.replacesHistory')}</p>
    ${section('size', sizeFields(), openSized)}
    ${section('script', scriptFields(openFiles), (form) => openScript(String(form.get('text'))))}
    ${notice.value ? html`<p class="error" role="alert">${notice.value}</p>` : nothing}
    <div class="preset-list">${presets.map(presetButton)}</div>`;
}

export function showClusterDialog(openFiles: OpenFiles): void {
  notice.value = '';
  openDialog(t('sandbox.menu.cluster'), () => content(openFiles));
}
