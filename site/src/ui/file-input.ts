// Lets the reader open a local file, with a button or by dropping it anywhere on the page.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../lib/i18n.ts';
import { FileError, maxFileBytes, readFile } from '../lib/read-file.ts';

/** Returns a file's text, or throws an error that names the file and can be shown. */
export function textOf(file: File): Promise<string> {
  return readFile(file).catch((error: unknown) => {
    if (!(error instanceof FileError)) throw error;
    throw new Error(t(`error.file.${error.kind}`, { name: file.name, limit: maxFileBytes >> 20 }));
  });
}

/** Receives at least one file. */
type Opener = (first: File, ...rest: File[]) => unknown;

function openAll(files: FileList | null | undefined, open: Opener): void {
  const [first, ...rest] = files ?? [];
  if (first) open(first, ...rest);
}

export function filePicker(label: string, open: Opener, multiple = false): TemplateResult {
  const onChange = (e: Event): void => {
    const input = e.target as HTMLInputElement;
    openAll(input.files, open);
    input.value = ''; // Otherwise, choosing the same file again would do nothing.
  };
  return html`<label class="box file-picker">
    ${label}<input type="file" class="sr-only" ?multiple=${multiple} @change=${onChange} />
  </label>`;
}

/** Dragged text, and files that are dropped on a file field, keep their usual behavior. */
export function onFileDrop(open: Opener): void {
  const accepts = (e: DragEvent): boolean | undefined =>
    e.dataTransfer?.types.includes('Files') &&
    !(e.target instanceof HTMLInputElement && e.target.type === 'file');
  addEventListener('dragover', (e) => accepts(e) && e.preventDefault());
  addEventListener('drop', (e) => {
    if (!accepts(e)) return;
    e.preventDefault();
    openAll(e.dataTransfer?.files, open);
  });
}
