// Asks who is working on an assignment: with a field for the name, or at the start of a visit, with a
// question about the last one.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { inputValue } from '../../ui/template.ts';
import { keepSettings } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import {
  declineName,
  enterAssignment,
  forgetUnusedName,
  nameToConfirm,
  saveName,
  studentName,
  typedName,
} from './saved/student.ts';
import { sameName } from './saved/values.ts';
import { asksForName, openLocation } from './state.ts';

function field(): HTMLInputElement | null {
  return document.querySelector('#student');
}

/** Asks for the student's name if the field for it is on the screen and empty. */
export function requireName(): boolean {
  return field()?.reportValidity() ?? true;
}

/** Moves the focus to the field once it is drawn, because the button that had the focus disappears. */
export function focusName(): void {
  requestAnimationFrame(() => field()?.focus());
}

function workAs(name: string, target: Assignment): void {
  saveName(name);
  enterAssignment(target.id);
}

/** The name that was last entered in the field, as opposed to confirmed. It may have a typo. */
let entered = '';

/** Each key press changes the name, and on the way to "Anna" it must not change the settings of "Ann". */
export function completeName(): void {
  if (!sameName(entered, studentName())) forgetUnusedName(entered);
  entered = studentName();
  keepSettings();
}

export function nameField(target: Assignment): TemplateResult {
  // The student may have come by a link to an exercise, which is waiting for the name.
  const openLinked = (e: KeyboardEvent): void => {
    if (e.key === 'Enter' && !e.isComposing && requireName()) openLocation();
  };
  return html`<label class="form-field student-form">
      ${t('exercise.name')}
      <input
        id="student"
        required
        maxlength="80"
        pattern="[^\\p{Cc}]*\\S\\s*"
        autocomplete="off"
        .value=${typedName()}
        @input=${(e: Event) => workAs(inputValue(e), target)}
        @change=${completeName}
        @keydown=${openLinked}
      />
    </label>
    <p class="hint">${t('exercise.nameHint')}</p>`;
}

/** Puts the question in place of whatever is open. It has the focus, so that a stray Enter does not answer it. */
export function askAgain(): void {
  if (!asksForName()) return;
  openLocation();
  requestAnimationFrame(() => document.getElementById('name-question')?.focus());
}

/** Takes the place of the whole assignment, so that nothing of that student's work shows yet. */
export function nameQuestion(target: Assignment): TemplateResult {
  const name = nameToConfirm();
  const accept = (): void => {
    workAs(name, target);
    keepSettings();
    document.querySelector<HTMLElement>('#stage')?.focus();
    openLocation();
  };
  const decline = (): void => {
    entered = '';
    declineName();
    focusName();
  };
  return html`<p id="name-question" tabindex="-1">${t('exercise.whoIsWorking', { name })}</p>
    <div class="button-row name-choices" role="group" aria-labelledby="name-question">
      <button class="box" data-action="continue-as" @click=${accept}>
        ${t('exercise.continueAs', { name })}
      </button>
      <button class="box" data-action="someone-else" @click=${decline}>
        ${t('exercise.someoneElse')}
      </button>
    </div>`;
}
