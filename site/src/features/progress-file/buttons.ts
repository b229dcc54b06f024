// The Export and Import buttons in the list of lessons.

import { effect } from '@preact/signals-core';
import { downloadBlob } from '../../lib/download.ts';
import { DownloadError, failDownload } from '../../lib/fetch.ts';
import { interpolate } from '../../lib/i18n.ts';
import { FileError, readFile } from '../../lib/read-file.ts';
import { isFull } from '../../lib/storage.ts';
import { errorMessage } from '../../state/notice.ts';
import type { MainPaths } from '../../state/progress.ts';
import { slot } from '../../ui/slot.ts';
import {
  likelyName,
  maskID,
  namesWithHomework,
  ownNames,
  ownSpellings,
} from '../exercise/saved/student.ts';
import { sameName } from '../exercise/saved/values.ts';
import { exportProgress, parseProgress } from './format.ts';

const box = slot(document, 'import-export');
const labels = box.dataset;
const homework = slot(document, 'exported-homework');

/** Returns what to tell the reader. */
async function importChosen(file: File, paths: MainPaths): Promise<string> {
  try {
    const values = parseProgress(await readFile(file));
    if (typeof values === 'string') return labels[values]!;
    const { importFile } = await import('./import.ts').catch(failDownload);
    await importFile(values, paths, labels.exercises!);
    return labels.imported!;
  } catch (error) {
    if (error instanceof FileError) return labels.invalidFile!;
    if (isFull(error)) return labels.storageFull!;
    if (error instanceof DownloadError) return labels.download!;
    return interpolate(labels.failed!, { reason: errorMessage(error) });
  }
}

/** What the reader has selected or cleared, by name. The list is drawn again whenever another tab saves something. */
const chosen = new Map<string, boolean>();

/** The computer may be shared, so only the reader's own homework is selected at first. */
function offerHomework(): void {
  const own = ownNames(likelyName());
  const spellings = ownSpellings(likelyName());
  const choices = namesWithHomework().map((name) => {
    const [label, choice] = [document.createElement('label'), document.createElement('input')];
    const checked = chosen.get(name) ?? own.includes(name);
    Object.assign(choice, { type: 'checkbox', value: name, checked });
    choice.addEventListener('change', () => chosen.set(name, choice.checked));
    label.append(choice, maskID(spellings.find((typed) => sameName(typed, name)) ?? name));
    return label;
  });
  homework.replaceChildren(homework.querySelector('legend')!, ...choices);
  homework.hidden = choices.length === 0;
}

function classmates(): string[] {
  const choices = homework.querySelectorAll<HTMLInputElement>('input:not(:checked)');
  return [...choices].map(({ value }) => value);
}

export function initProgressFileButtons(paths: MainPaths): void {
  effect(offerHomework);
  const [input, message] = [box.querySelector('input')!, slot(box, 'message')];
  box.hidden = false;
  box.querySelector('[data-action="export"]')!.addEventListener('click', () => {
    const progress = new Blob([exportProgress(classmates())], { type: 'application/json' });
    downloadBlob('controllerscope-progress.json', progress);
  });
  box.querySelector('[data-action="import"]')!.addEventListener('click', () => input.click());
  input.addEventListener('change', async () => {
    const file = input.files?.[0];
    input.value = ''; // Otherwise, choosing the same file again would not fire a change event.
    if (!file) return;
    message.textContent = labels.importing!;
    message.textContent = await importChosen(file, paths);
  });
}
