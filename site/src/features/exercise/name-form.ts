// Asks who is working on an assignment: with fields for the name and perhaps a student ID, or at the start of a
// visit, with a question about the last one.

import { signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { inputValue } from '../../ui/template.ts';
import { asksForID, keepSettings, mustSayWhoseWork, nameAndID, needsID } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import {
  declineName,
  enterAssignment,
  forgetUnusedName,
  markMissingID,
  maskID,
  nameToConfirm,
  saveName,
  studentName,
  typedName,
  withOwnID,
} from './saved/student.ts';
import { isTooLong, joinID, maxNameLength, type NameAndID } from './saved/student-id.ts';
import { sameName } from './saved/values.ts';
import { asksForName, openLocation } from './state.ts';

/** Whether the student has changed a field and not yet left it. */
export const isTyping = signal(false);

/** Returns "" unless the text in the fields is too long for a submission. */
export function lengthError(): string {
  const text = asksForID ? withOwnID(studentName()) : studentName();
  if (!isTooLong(text)) return '';
  const key = asksForID ? 'exercise.nameAndIDTooLong' : 'exercise.nameTooLong';
  return t(key, { n: [...text].length, limit: maxNameLength });
}

/** Moves the focus to the question in namesake.ts once it is drawn. */
export function focusOwnerQuestion(): void {
  requestAnimationFrame(() => document.getElementById('owner-question')?.focus());
}

/** Asks whose work is under the student's name alone, if that keeps them from going on. Reports whether it does. */
export function askWhoseWork(): boolean {
  isTyping.value = false;
  const asks = mustSayWhoseWork(studentName());
  if (asks) focusOwnerQuestion();
  return asks;
}

/** Asks for the student's name or ID if the field for it is on the screen, and is empty or too long. */
export function requireName(): boolean {
  const fields = [...document.querySelectorAll<HTMLInputElement>('.student-form input')];
  if (!fields.every((input) => input.reportValidity())) return false;
  if (fields.length === 0 || !lengthError()) return true;
  focusName();
  return false;
}

/** Moves the focus to the field once it is drawn, because the button that had the focus disappears. */
export function focusName(): void {
  requestAnimationFrame(() => document.getElementById('student')?.focus());
}

function workAs(name: string, target: Assignment, fields?: NameAndID): void {
  isTyping.value = true;
  saveName(name, fields);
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

interface Field {
  id: string;
  label: string;
  value: string;
  isRequired: boolean;
  onInput: (value: string) => void;
}

function goOn(fromField: string): void {
  // The ID may be optional, but without it the name would open a namesake's work.
  const idInput = document.querySelector<HTMLInputElement>('#student-id');
  if (idInput && fromField !== idInput.id && !idInput.value) {
    idInput.focus();
  } else if (requireName() && !askWhoseWork()) {
    openLocation(); // The student may have come by a link to an exercise, which is waiting for the name.
  }
}

function field({ id, label, value, isRequired, onInput }: Field): TemplateResult {
  const onKey = (e: KeyboardEvent): void => {
    // The question is drawn only now, so Tab would pass it.
    if (e.key === 'Tab' && !e.shiftKey && id === 'student-id') askWhoseWork();
    if (e.key === 'Enter' && !e.isComposing) goOn(id);
  };
  const stopTyping = (): void => {
    isTyping.value = false;
  };
  return html`<label class="form-field student-form">
    ${label}
    <input
      id=${id}
      ?required=${isRequired}
      pattern="[^\\p{Cc}]*\\S\\s*"
      autocomplete="off"
      aria-describedby=${lengthError() ? 'name-error' : 'name-hint'}
      .value=${value}
      @input=${(e: Event) => onInput(inputValue(e))}
      @change=${completeName}
      @blur=${stopTyping}
      @keydown=${onKey}
    />
  </label>`;
}

function nameOrIDField(target: Assignment): TemplateResult {
  const input = field({
    id: 'student',
    label: t('exercise.name'),
    value: typedName(),
    isRequired: true,
    onInput: (name) => workAs(name, target),
  });
  return html`${input}
    <p class="hint" id="name-hint">${t('exercise.nameHint')}</p>`;
}

function nameAndIDFields(target: Assignment): TemplateResult {
  const { name, id } = nameAndID(typedName());
  // The other field is read again, because both may change before the next render, as with autofill.
  const change = (changed: Partial<NameAndID>): void => {
    const fields = { ...nameAndID(typedName()), ...changed };
    workAs(joinID(fields), target, fields);
  };
  const isOptional = !id && !needsID(studentName());
  const nameInput = field({
    id: 'student',
    label: t('exercise.fullName'),
    value: name,
    isRequired: true,
    onInput: (value) => change({ name: value }),
  });
  const idInput = field({
    id: 'student-id',
    label: t('exercise.studentID'),
    value: id,
    isRequired: !isOptional,
    onInput: (value) => change({ id: value }),
  });
  return html`<div class="student-fields">${nameInput} ${idInput}</div>
    <p class="hint" id="name-hint">
      ${t(isOptional ? 'exercise.studentIDOptional' : 'exercise.studentIDHint')}
    </p>`;
}

export function nameFields(target: Assignment): TemplateResult {
  const error = lengthError();
  return html`${asksForID ? nameAndIDFields(target) : nameOrIDField(target)}
  ${error ? html`<p class="error" id="name-error" role="alert">${error}</p>` : nothing}`;
}

/** Puts the question in place of whatever is open. It has the focus, so that a stray Enter does not answer it. */
export function askAgain(): void {
  if (!asksForName()) return;
  openLocation();
  requestAnimationFrame(() => document.getElementById('name-question')?.focus());
}

/** Takes the place of the whole assignment, so that nothing of that student's work shows yet. */
export function nameQuestion(target: Assignment): TemplateResult {
  const text = nameToConfirm();
  const name = markMissingID(maskID(withOwnID(text))); // It may be the next student who is reading.
  const accept = (): void => {
    saveName(text);
    enterAssignment(target.id);
    keepSettings();
    document.querySelector<HTMLElement>('#stage')?.focus();
    askWhoseWork();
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
