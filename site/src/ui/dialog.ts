// The page's modal dialog. The browser traps the focus in it and restores the focus afterward.

import { effect } from '@preact/signals-core';
import { html, render } from 'lit-html';
import { t } from '../lib/i18n.ts';
import { closeButton } from './controls.ts';
import { openOverlays } from './overlays.ts';
import type { Content } from './template.ts';

export function closeDialog(): void {
  document.querySelector<HTMLDialogElement>('.modal[open]')?.close();
}

/** Opens a dialog in place of any other. It is redrawn when a signal that `content` reads changes. */
export function openDialog(title: string, content: () => Content): void {
  closeDialog();
  const dialog = document.createElement('dialog');
  dialog.className = 'modal';
  dialog.setAttribute('aria-label', title);
  const stopRendering = effect(() => {
    const heading = html`<div class="modal-heading">
      <h2>${title}</h2>
      ${closeButton(closeDialog)}
    </div>`;
    render(html`<div class="modal-content">${heading}${content()}</div>`, dialog);
  });
  // The content covers the dialog, so only a click on the backdrop targets the dialog itself.
  // So does a text selection that ends there, which must not discard what the reader has typed.
  let pressedContent = false;
  dialog.addEventListener('pointerdown', (e) => {
    pressedContent = e.target !== dialog;
  });
  dialog.addEventListener('click', (e) => {
    if (e.target === dialog && !pressedContent) dialog.close();
  });
  dialog.addEventListener('close', () => {
    stopRendering();
    dialog.remove();
    openOverlays.value--;
  });
  document.body.append(dialog);
  dialog.showModal();
  openOverlays.value++;
}

/** Asks before an action that cannot be undone. Closing the dialog in any other way declines. */
export function confirmDialog(title: string, content: Content, action: string): Promise<boolean> {
  const accept = (): void => dialog.close('confirmed');
  openDialog(
    title,
    () =>
      html`<div class="confirmation">
        ${content}
        <div class="button-row">
          <button class="primary" data-action="confirm" @click=${accept}>${action}</button>
          <button class="box" data-action="cancel" @click=${closeDialog}>
            ${t('dialog.cancel')}
          </button>
        </div>
      </div>`,
  );
  const dialog = document.querySelector<HTMLDialogElement>('.modal[open]')!;
  return new Promise((resolve) =>
    dialog.addEventListener('close', () => resolve(dialog.returnValue === 'confirmed')),
  );
}
