// The dialog for starting over with a preset, a cluster of any size or a script.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { untilIdle } from '../../session/script.ts';
import { working } from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { openCluster, openPreset, openScript, type Preset, presets } from './clusters.ts';

const sizes = [
  { name: 'brokers', min: 1, max: 9, initial: 5 },
  { name: 'topics', min: 0, max: 4, initial: 1 },
  { name: 'partitions', min: 1, max: 20, initial: 3 },
  { name: 'replicas', min: 1, max: 5, initial: 3 },
  { name: 'servers', min: 1, max: 3, initial: 1 },
] as const;

const topicNames = ['orders', 'payments', 'clicks', 'logs'];

function openSized(form: FormData): Promise<boolean> {
  const size = (name: (typeof sizes)[number]['name']): number => Number(form.get(name));
  const ids = Array.from({ length: size('brokers') }, (_, id) => id);
  const layout = `${size('partitions')}x${Math.min(size('replicas'), ids.length)}`;
  const lines = [
    `cluster brokers=${ids.join(',')}${size('servers') > 1 ? ` servers=${size('servers')}` : ''}`,
    ...ids.map((id) => `broker start ${id}`),
    ...topicNames.slice(0, size('topics')).map((name) => `topic create ${name} ${layout}`),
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

function sizeField({ name, min, max, initial }: (typeof sizes)[number]): TemplateResult {
  return html`<label class="form-field">
    ${t(`sandbox.size.${name}`)}
    <input type="number" required name=${name} min=${min} max=${max} value=${initial} />
  </label>`;
}

async function readFile(e: Event): Promise<void> {
  const { files, form } = e.target as HTMLInputElement;
  if (files?.[0]) form!.querySelector('textarea')!.value = await files[0].text();
}

function scriptFields(): TemplateResult {
  return html`<label class="form-field">
      ${t('sandbox.scriptHint')}
      <textarea name="text" rows="5" spellcheck="false" required></textarea>
    </label>
    <label>${t('sandbox.fromFile')} <input type="file" @change=${readFile} /></label>`;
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

function content(): TemplateResult {
  return html`<p role="status">${t(working.value ? 'shell.loading' : 'sandbox.replacesHistory')}</p>
    ${section('size', html`<div class="field-grid">${sizes.map(sizeField)}</div>`, openSized)}
    ${section('script', scriptFields(), (form) => openScript(String(form.get('text'))))}
    ${notice.value ? html`<p class="error" role="alert">${notice.value}</p>` : nothing}
    <div class="preset-list">${presets.map(presetButton)}</div>`;
}

export function showClusterDialog(): void {
  notice.value = '';
  openDialog(t('sandbox.menu.cluster'), content);
}
