// Asks who is working on an assignment: with fields for the name and perhaps a student ID, or at the start of a
// visit, with a question about the last one.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { inputValue } from '../../ui/template.ts';
import { asksForID, hasStarted, keepSettings, nameAndID, needsID } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import {
  confirmName,
  declineName,
  enterAssignment,
  forgetUnusedName,
  maskID,
  nameToConfirm,
  resumeOwnWork,
  saveName,
  studentName,
  typedName,
} from './saved/student.ts';
import { joinID, maxNameLength, type NameAndID } from './saved/student-id.ts';
import { sameName } from './saved/values.ts';
import { asksForName, openLocation } from './state.ts';

/** Asks for the student's name or ID if the field for it is on the screen and empty. */
export function requireName(): boolean {
  const fields = document.querySelectorAll<HTMLInputElement>('.student-form input');
  return [...fields].every((input) => input.reportValidity());
}

/** Moves the focus to the field once it is drawn, because the button that had the focus disappears. */
export function focusName(): void {
  requestAnimationFrame(() => document.getElementById('student')?.focus());
}

function workAs(name: string, target: Assignment, fields?: NameAndID): void {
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
  maxLength: number;
  isRequired: boolean;
  onInput: (value: string) => void;
}

function field({ id, label, value, maxLength, isRequired, onInput }: Field): TemplateResult {
  // The student may have come by a link to an exercise, which is waiting for the name.
  const openLinked = (e: KeyboardEvent): void => {
    if (e.key === 'Enter' && !e.isComposing && requireName()) openLocation();
  };
  return html`<label class="form-field student-form">
    ${label}
    <input
      id=${id}
      ?required=${isRequired}
      maxlength=${maxLength}
      pattern="[^\\p{Cc}]*\\S\\s*"
      autocomplete="off"
      aria-describedby="name-hint"
      .value=${value}
      @input=${(e: Event) => onInput(inputValue(e))}
      @change=${completeName}
      @keydown=${openLinked}
    />
  </label>`;
}

function nameOrIDField(target: Assignment): TemplateResult {
  const input = field({
    id: 'student',
    label: t('exercise.name'),
    value: typedName(),
    maxLength: maxNameLength,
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
  const roomBeside = (other: string): number => Math.max(0, maxNameLength - 1 - other.length);
  const isOptional = !id && !needsID(studentName());
  const nameInput = field({
    id: 'student',
    label: t('exercise.fullName'),
    value: name,
    maxLength: roomBeside(id),
    isRequired: true,
    onInput: (value) => change({ name: value, mayHaveNamesake: true }),
  });
  const idInput = field({
    id: 'student-id',
    label: t('exercise.studentID'),
    value: id,
    maxLength: roomBeside(name),
    isRequired: !isOptional,
    onInput: (value) => change({ id: value }),
  });
  return html`<div class="student-fields">${nameInput} ${idInput}</div>
    <p class="hint" id="name-hint">
      ${t(isOptional ? 'exercise.studentIDOptional' : 'exercise.studentIDHint')}
    </p>`;
}

export function nameFields(target: Assignment): TemplateResult {
  return asksForID ? nameAndIDFields(target) : nameOrIDField(target);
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
  const name = maskID(text); // It may be the next student who is reading.
  const accept = (): void => {
    confirmName(text);
    enterAssignment(target.id);
    resumeOwnWork(hasStarted);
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
