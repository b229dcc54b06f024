// Two ways for the reader to open a local file: a button, and dropping it anywhere on the page.

import { html, type TemplateResult } from 'lit-html';

export function filePicker(label: string, open: (file: File) => unknown): TemplateResult {
  const onChange = (e: Event): void => {
    const input = e.target as HTMLInputElement;
    if (input.files?.[0]) open(input.files[0]);
    input.value = ''; // Otherwise, choosing the same file again would do nothing.
  };
  return html`<label class="box file-picker">
    ${label}<input type="file" class="sr-only" @change=${onChange} />
  </label>`;
}

/** Dragged text, and files that are dropped on a form field, keep their usual behavior. */
export function onFileDrop(open: (file: File) => unknown): void {
  const accepts = (e: DragEvent): boolean | undefined =>
    e.dataTransfer?.types.includes('Files') && !(e.target instanceof HTMLInputElement);
  addEventListener('dragover', (e) => accepts(e) && e.preventDefault());
  addEventListener('drop', (e) => {
    if (!accepts(e)) return;
    e.preventDefault();
    if (e.dataTransfer?.files[0]) open(e.dataTransfer.files[0]);
  });
}
