// Opens the ZooKeeper dump of a real cluster, which the reader drops on the sandbox or chooses in a
// dialog, along with any describe output and server.properties. No file is uploaded or stored.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { pageData } from '../../lib/page-config.ts';
import { hasCommand } from '../../session/history.ts';
import {
  currentEntry,
  enqueue,
  pendingScript,
  replacedSessions,
  type Session,
  session,
} from '../../session/session.ts';
import { errorMessage, notice } from '../../state/notice.ts';
import { closeDialog, openDialog } from '../../ui/dialog.ts';
import { engineStatus } from '../../ui/engine-status.ts';
import { filePicker } from '../../ui/file-input.ts';
import type { Content } from '../../ui/template.ts';
import { isAddressed, setAddress } from '../sandbox/address.ts';
import { openDefaultCluster } from '../sandbox/clusters.ts';
import { fileOpener } from '../sandbox/open-files.ts';
import { linkParameters } from '../share/run-link.ts';
import { plainReport } from './findings.ts';
import { diagnosis, openDiagnosis } from './session.ts';

/** The URL fragment that opens the example dump. */
const exampleFragment = '#example-dump';

const example = { name: 'example.tree', text: pageData<{ exampleDump: string }>().exampleDump };

export function linksToExample(): boolean {
  return linkParameters(location.hash).has(exampleFragment.slice(1));
}

/** The files of the latest diagnosis, to which the reader can add. */
const files = signal<Partial<Record<keyof engine.DiagnoseResponse['used'], engine.TextFile>>>({});
let chroot = '';
let kafkaVersion = '';
/** The value of `kafkaVersion` in the latest attempt at a diagnosis. It does not carry over to another dump. */
let diagnosedVersion = '';

/** The progress of the latest files, or the reason that they are not in the sandbox. */
const status = signal<Content>(nothing);

/** The latest dump to have become a session. Any other in `files` exists only in the dialog. */
const openedDump = signal<engine.TextFile | undefined>(undefined);
/** The sessions that show nothing but the example. */
const exampleSessions = new WeakSet<Session>();

/**
 * Reports whether leaving the page would lose a dump, which is never stored, or the commands run on
 * one. It may be in the dialog, on the screen, or waiting for Undo.
 */
export function hasUnsavedDump(): boolean {
  const { dump } = files.value;
  if (dump && dump !== example && dump !== openedDump.value) return true;
  const isSetAside = replacedSessions.value.some(
    ({ owner, inputs, history }) =>
      inputs.tree && (!exampleSessions.has(owner) || history.some(([, , line]) => line)),
  );
  if (isSetAside) return true;
  if (!diagnosis.value) return false;
  return hasCommand(currentEntry.value) || !(isAddressed() && linksToExample());
}

function sources(): string[] {
  const { dump, describe, properties } = files.value;
  const names = [dump?.name, describe?.name, properties?.name];
  return [...names, kafkaVersion && `Kafka ${kafkaVersion}`].filter((name) => !!name) as string[];
}

function chrootChoice(chroots: string[]): TemplateResult {
  const choose = (path: string): void => {
    chroot = path;
    enqueueDiagnosis();
  };
  const button = (path: string): TemplateResult =>
    html`<button class="suggestion" @click=${() => choose(path)}>${path}</button>`;
  return html`<p>${t('diagnosis.chooseChroot')}</p>
    ${chroots.map(button)}`;
}

/** Adds files to the earlier ones, unless they include a new dump, which may be of another cluster. */
async function diagnoseWith(added: engine.TextFile[]): Promise<engine.DiagnoseResponse> {
  // Only the engine can recognize a dump, so the added files are first tried on their own. The version
  // comes last, so that a mistake in it does not cost the reader the files.
  let all = added;
  let result = files.value.dump && (await engine.diagnose(all, '', ''));
  if (result?.used.dump === undefined) {
    all = [...Object.values(files.value), ...added];
    result = await engine.diagnose(all, chroot, '');
  } else {
    chroot = '';
    if (kafkaVersion === diagnosedVersion) kafkaVersion = '';
  }
  files.value = Object.fromEntries(Object.entries(result.used).map(([kind, i]) => [kind, all[i]]));
  if (!result.illustration) return result;
  diagnosedVersion = kafkaVersion;
  return kafkaVersion ? engine.diagnose(all, chroot, kafkaVersion) : result;
}

async function diagnose(added: engine.TextFile[]): Promise<void> {
  const { illustration, chroots } = await diagnoseWith(added);
  if (!illustration) {
    status.value = chroots ? chrootChoice(chroots) : html`<p>${t('diagnosis.needsDump')}</p>`;
    return;
  }
  // The findings of an earlier dump must not stay behind the dialog, to be taken for these.
  const showPlain = (reason: string): void => {
    if (diagnosis.value) openDefaultCluster();
    status.value = plainReport(illustration.report, reason);
  };
  if (illustration.notSimulated) return showPlain(illustration.notSimulated);
  try {
    await openDiagnosis(sources(), illustration);
  } catch {
    return showPlain(t('diagnosis.cannotDraw'));
  }
  openedDump.value = files.value.dump;
  if (added[0] === example) exampleSessions.add(session.value!);
  setAddress(added[0] === example ? exampleFragment : '');
  closeDialog();
}

/** Diagnoses with more files. If that fails, the dialog says why and the sandbox keeps its cluster. */
async function diagnoseInDialog(added: engine.TextFile[]): Promise<void> {
  showProgress();
  await diagnose(added).catch((error) => {
    status.value = html`<p class="error">${errorMessage(error)}</p>`;
  });
  document.querySelector('.modal[open] .finding-body')?.scrollIntoView();
}

/** Opens any kind of file that the sandbox takes. */
export const openFiles = fileOpener(diagnoseInDialog);

function showProgress(): void {
  if (!document.querySelector('.modal[open] .drop-zone')) showDumpDialog();
  notice.value = '';
  status.value = html`<p>${t('diagnosis.working')}</p>`;
}

function enqueueDiagnosis(...added: engine.TextFile[]): void {
  showProgress(); // The simulator may still be loading.
  void enqueue(() => diagnoseInDialog(added));
}

export function openExampleDump(): void {
  files.value = {};
  chroot = kafkaVersion = '';
  enqueueDiagnosis(example);
}

function versionForm(): TemplateResult {
  const onInput = (e: Event): void => {
    kafkaVersion = (e.target as HTMLInputElement).value.trim();
  };
  const onSubmit = (e: Event): void => {
    e.preventDefault();
    enqueueDiagnosis();
  };
  return html`<form class="kafka-version" @submit=${onSubmit}>
    <label class="form-field">
      ${t('diagnosis.version')}
      <input name="version" size="8" .value=${live(kafkaVersion)} @input=${onInput} />
    </label>
    ${files.value.dump ? html`<button class="box">${t('diagnosis.again')}</button>` : nothing}
  </form>`;
}

function content(): TemplateResult {
  const names = Object.values(files.value).map(({ name }) => name);
  return html`<div class="findings">
    <p>${t('diagnosis.instructions')}</p>
    <pre>controllerscope dump --zk HOST:2181 -o cluster.tree</pre>
    <p>${t('diagnosis.optional')}</p>
    <pre>kafka-topics.sh --bootstrap-server HOST:9092 --describe > describe.txt 2>&1</pre>
    <p>${t('diagnosis.private')} ${t('sandbox.replacesHistory')}</p>
    <div class="drop-zone">
      ${filePicker(t('diagnosis.choose'), (...chosen) => openFiles(chosen), true)}
      <button class="box" data-action="example" @click=${openExampleDump}>
        ${t('diagnosis.example')}
      </button>
      ${names.length > 0 ? t('diagnosis.sources', { names: names.join(', ') }) : nothing}
    </div>
    ${versionForm()}
    <div class="finding-body" role="status">
      ${engineStatus(pendingScript.value !== '')}
      ${notice.value ? html`<p class="error">${notice.value}</p>` : nothing} ${status.value}
    </div>
  </div>`;
}

export function showDumpDialog(): void {
  notice.value = '';
  status.value = nothing;
  openDialog(t('sandbox.menu.diagnose'), content);
}
