// The question whether the work under a student's name alone is theirs, in the page or in a dialog.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { openDialog } from '../../ui/dialog.ts';

/** Keeps the rest of a double click from pressing a button that its first click has put under the pointer. */
const firstClickOnly = {
  capture: true,
  handleEvent(e: MouseEvent): void {
    if (e.detail > 1) e.stopImmediatePropagation();
  },
};

/** Makes the dialog that has just opened ignore the rest of a double click, and returns it. */
export function guardDialog(): HTMLDialogElement {
  const dialog = document.querySelector<HTMLDialogElement>('.modal[open]')!;
  dialog.addEventListener('click', firstClickOnly, true);
  return dialog;
}

export function ownerQuestion(
  id: string,
  name: string,
  answer: (isOwn: boolean) => void,
): TemplateResult {
  return html`<p id=${id} tabindex="-1">${t('exercise.ownerQuestion', { name })}</p>
    <div class="button-row name-choices" @click=${firstClickOnly}>
      <button class="box" data-action="my-work" @click=${() => answer(true)}>
        ${t('exercise.ownerYes')}
      </button>
      <button class="box" data-action="not-my-work" @click=${() => answer(false)}>
        ${t('exercise.ownerNo')}
      </button>
    </div>`;
}

/** Asks before an action that depends on the answer. Returns undefined if the dialog is closed without one. */
export function askOwnerInDialog(title: string, name: string): Promise<boolean | undefined> {
  const id = 'dialog-owner-question';
  let isOwn: boolean | undefined;
  const answer = (value: boolean): void => {
    isOwn = value;
    dialog.close();
  };
  openDialog(title, () => html`<div class="confirmation">${ownerQuestion(id, name, answer)}</div>`);
  const dialog = guardDialog();
  document.getElementById(id)!.focus(); // A screen reader then reads it, and a stray Enter does nothing.
  return new Promise((resolve) => dialog.addEventListener('close', () => resolve(isOwn)));
}
