// Opens the ZooKeeper dump of a real cluster, which the reader drops on the sandbox or chooses in a
// dialog. The dump is neither uploaded nor stored.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { Report } from '../../gen/diagnosis.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { pageData } from '../../lib/page-config.ts';
import { errorMessage } from '../../state/notice.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { filePicker } from '../../ui/file-input.ts';
import type { Content } from '../../ui/template.ts';
import { enqueue } from '../sandbox/session.ts';
import { engineStatus } from '../sandbox/slots.ts';
import { findingBody } from './findings.ts';
import { openDiagnosis } from './session.ts';

/** The URL fragment that opens the example dump. */
export const exampleFragment = '#example-dump';

const example = new File([pageData<{ exampleDump: string }>().exampleDump], 'example.tree');

/** About 400,000 partitions. A larger file would exhaust the tab's memory. */
const maxFileBytes = 100 << 20;

/** The progress of the latest file, or the reason that it is not in the sandbox. */
const status = signal<Content>(nothing);

function chrootChoice(file: File, chroots: string[]): TemplateResult {
  const button = (chroot: string): TemplateResult =>
    html`<button class="suggestion" @click=${() => openDump(file, chroot)}>${chroot}</button>`;
  return html`<p>${t('diagnosis.chooseChroot')}</p>
    ${chroots.map(button)}`;
}

function reportWithoutDiagram({ headline, findings }: Report): TemplateResult {
  return html`<p><b>${headline}</b> ${t('diagnosis.cannotDraw')}</p>
    ${findings.map((finding) => [html`<h3>${finding.title}</h3>`, findingBody(finding)])}`;
}

async function diagnose(file: File, chroot: string): Promise<void> {
  if (file.size > maxFileBytes) throw new Error(t('diagnosis.tooLarge', { name: file.name }));
  const { playback, chroots = [] } = await engine.diagnose(file.name, await file.text(), chroot);
  if (!playback) {
    status.value = chrootChoice(file, chroots);
    return;
  }
  try {
    await openDiagnosis(file.name, playback);
  } catch {
    status.value = reportWithoutDiagram(playback.report);
    return;
  }
  replaceFragment(file === example ? exampleFragment : '#');
  closeDialog();
}

/** Diagnoses a file. If that fails, the dialog says why and the sandbox keeps its cluster. */
export function openDump(file: File, chroot = ''): void {
  showDumpDialog();
  status.value = html`<p>${t('diagnosis.working', { name: file.name })}</p>`;
  void enqueue(() =>
    diagnose(file, chroot).catch((error) => {
      status.value = html`<p class="error">${errorMessage(error)}</p>`;
    }),
  );
}

export function openExampleDump(): void {
  openDump(example);
}

function content(): TemplateResult {
  return html`<div class="findings">
    <p>${t('diagnosis.instructions')}</p>
    <pre>controllerscope dump --zk HOST:2181 -o cluster.tree</pre>
    <p>${t('diagnosis.private')} ${t('sandbox.replacesHistory')}</p>
    <div class="drop-zone">
      ${filePicker(t('diagnosis.choose'), openDump)}
      <button class="box" data-action="example" @click=${openExampleDump}>
        ${t('diagnosis.example')}
      </button>
    </div>
    <div class="finding-body" role="status">${engineStatus(false)} ${status.value}</div>
  </div>`;
}

export function showDumpDialog(): void {
  status.value = nothing;
  openDialog(t('sandbox.menu.diagnose'), content);
}
