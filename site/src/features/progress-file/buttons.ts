// The Export and Import buttons in the list of lessons.

import { effect } from '@preact/signals-core';
import { downloadBlob } from '../../lib/download.ts';
import { DownloadError, failDownload, fetchJSON } from '../../lib/fetch.ts';
import { addCatalog, hasTemplate, interpolate } from '../../lib/i18n.ts';
import { FileError, readFile } from '../../lib/read-file.ts';
import { isFull } from '../../lib/storage.ts';
import { errorMessage } from '../../state/notice.ts';
import type { MainPaths } from '../../state/progress.ts';
import { showLoadFailure } from '../../ui/load-failure.ts';
import { slot } from '../../ui/slot.ts';
import {
  hasNamesakeWithID,
  likelyName,
  markMissingID,
  maskID,
  namesWithHomework,
  ownNames,
  ownSpellings,
  withOriginals,
  workWithoutID,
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

function hasStrings(): boolean {
  return hasTemplate('exercise.nameWithoutID');
}

/** The page comes without the scripts' strings, which it needs only for namesakes. */
async function loadStrings(): Promise<void> {
  if (!hasStrings()) addCatalog(await fetchJSON(document.body.dataset.strings!));
}

/** The computer may be shared, so only the reader's own homework is selected at first. */
function offerHomework(): void {
  const own = ownNames(likelyName());
  const spellings = ownSpellings(likelyName());
  const choices = namesWithHomework().map((name) => {
    const [label, choice] = [document.createElement('label'), document.createElement('input')];
    const checked = chosen.get(name) ?? own.includes(name);
    Object.assign(choice, { type: 'checkbox', value: name, checked });
    choice.addEventListener('change', () => chosen.set(name, choice.checked));
    const shown = maskID(spellings.find((typed) => sameName(typed, name)) ?? name);
    const text = new Text(shown);
    if (hasNamesakeWithID(name))
      loadStrings().then(() => text.replaceWith(markMissingID(shown)), showLoadFailure);
    label.append(choice, text);
    return label;
  });
  homework.replaceChildren(homework.querySelector('legend')!, ...choices);
  homework.hidden = choices.length === 0;
}

function classmates(): string[] {
  const choices = homework.querySelectorAll<HTMLInputElement>('input:not(:checked)');
  return [...choices].map(({ value }) => value);
}

/** Returns the names whose homework may be the reader's, unless they have said so or have made their own choice. */
function unsettledNames(): string[] {
  const work = workWithoutID(likelyName());
  if (!work || work.isOwn !== undefined) return [];
  if (ownNames(likelyName()).some((name) => chosen.get(name) === false)) return [];
  return withOriginals([work.name]).filter(
    (name) => namesWithHomework().includes(name) && !chosen.has(name),
  );
}

async function loadQuestion(): Promise<typeof import('../exercise/owner-question.ts')> {
  const [question] = await Promise.all([
    import('../exercise/owner-question.ts').catch(failDownload),
    loadStrings(),
  ]);
  return question;
}

/**
 * Asks whether to include the work under the reader's name alone. Reports whether to go on.
 * The answer is not saved, because this page has not asked who the reader is: it may be the namesake.
 */
async function settleOwner(title: string): Promise<boolean> {
  const names = unsettledNames();
  if (names.length === 0) return true;
  const { askOwnerInDialog } = await loadQuestion();
  const isOwn = await askOwnerInDialog(title, workWithoutID(likelyName())!.name);
  if (isOwn === undefined) return false;
  const own = ownNames(likelyName());
  for (const name of names) chosen.set(name, isOwn || own.includes(name));
  offerHomework();
  return true;
}

async function exportChosen(title: string): Promise<void> {
  if (!(await settleOwner(title))) return;
  const progress = new Blob([exportProgress(classmates())], { type: 'application/json' });
  downloadBlob('controllerscope-progress.json', progress);
}

export function initProgressFileButtons(paths: MainPaths): void {
  effect(offerHomework);
  // The reader may be offline by the time of the export.
  effect(() => {
    if (unsettledNames().length > 0) loadQuestion().catch(showLoadFailure);
  });
  const [input, message] = [box.querySelector('input')!, slot(box, 'message')];
  box.hidden = false;
  const exportButton = box.querySelector('[data-action="export"]')!;
  exportButton.addEventListener('click', () =>
    exportChosen(exportButton.textContent!).catch(showLoadFailure),
  );
  box.querySelector('[data-action="import"]')!.addEventListener('click', () => input.click());
  input.addEventListener('change', async () => {
    const file = input.files?.[0];
    input.value = ''; // Otherwise, choosing the same file again would not fire a change event.
    if (!file) return;
    message.textContent = labels.importing!;
    message.textContent = await importChosen(file, paths);
  });
}
