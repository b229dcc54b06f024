// The share dialog, which copies links and downloads images and traces.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Recording } from '../../engine/recording.ts';
import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { loadTraceMessages } from '../../lib/messages.ts';
import { errorMessage } from '../../state/notice.ts';
import { currentRecording } from '../../state/player.ts';
import { openDialog } from '../../ui/dialog.ts';
import type { Content } from '../../ui/template.ts';
import { toMarkdown } from './markdown.ts';
import { savePNG } from './screenshot.ts';

export interface CopyAction {
  label: string;
  text: () => string | Promise<string>;
}

type Download = [label: string, save: () => void];

export interface ShareOptions {
  message?: string;
  files?: Download[];
  /** What to know before downloading. Unlike `message`, it stays. */
  filesNote?: string;
}

/** The result of the last action. `uncopied` holds text that the clipboard did not accept. */
const status = signal<{ message: string; uncopied?: string }>({ message: '' });

async function copy(action: CopyAction): Promise<void> {
  const text = await action.text();
  try {
    await navigator.clipboard.writeText(text);
    status.value = { message: t('share.copied') };
  } catch {
    status.value = { message: t('share.copyManually'), uncopied: text };
  }
}

async function saveImage(name: string): Promise<void> {
  try {
    await savePNG(document.getElementById('stage')!, name);
    status.value = { message: t('share.saved') };
  } catch {
    status.value = { message: t('share.imageFailed') };
  }
}

function traceDownloads(name: string, { trace }: Recording): Download[] {
  const saveMarkdown = async (): Promise<void> => {
    try {
      await loadTraceMessages();
      downloadText(`${name}.md`, toMarkdown(document.title, trace.hash, trace.events));
    } catch (error) {
      status.value = { message: errorMessage(error) };
    }
  };
  return [
    [t('share.markdown'), saveMarkdown],
    [t('share.trace'), () => downloadText(`${name}.trace.json`, JSON.stringify(trace))],
  ];
}

function copyButton(action: CopyAction, index: number): TemplateResult {
  return html`<button
    class=${index === 0 ? 'primary' : 'box'}
    ?autofocus=${index === 0}
    @click=${() => copy(action)}
  >
    ${action.label}
  </button>`;
}

function manualCopyField(text: string | undefined): Content {
  if (!text) return nothing;
  return html`<textarea
    readonly
    rows="3"
    aria-label=${t('share.title')}
    .value=${text}
  ></textarea>`;
}

function content(name: string, copies: CopyAction[], options: ShareOptions): TemplateResult {
  const recording = currentRecording.value;
  const files: Download[] = [
    [t('share.png'), () => saveImage(name)],
    ...(recording ? traceDownloads(name, recording) : []),
    ...(options.files ?? []),
  ];
  return html`<div class="share">
    <p class="button-row">${copies.map(copyButton)}</p>
    <h3>${t('share.files')}</h3>
    ${options.filesNote ? html`<p class="files-note">${options.filesNote}</p>` : nothing}
    <p class="button-row">
      ${files.map(([label, save]) => html`<button class="box" @click=${save}>${label}</button>`)}
    </p>
    <p role="status">${status.value.message}</p>
    ${manualCopyField(status.value.uncopied)}
  </div>`;
}

/** Opens the dialog. `name` is the base name of downloaded files. */
export function openShareDialog(
  name: string,
  copies: CopyAction[],
  options: ShareOptions = {},
): void {
  status.value = { message: options.message ?? '' };
  openDialog(t('share.title'), () => content(name, copies, options));
}
