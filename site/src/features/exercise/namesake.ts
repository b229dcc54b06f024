// Asks a student with an ID whether the work under their name alone is theirs, and lets them change the answer.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { asksForID, hasStarted, keepSettings } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { correctionButton } from './correction.ts';
import { focusOwnerQuestion, isTyping, lengthError } from './name-form.ts';
import { ownerQuestion } from './owner-question.ts';
import { saveOwnership } from './saved/namesakes.ts';
import { studentName, type WorkWithoutID, workWithoutID } from './saved/student.ts';
import { sameName } from './saved/values.ts';
import { openLocation } from './state.ts';

function question({ name, withID }: WorkWithoutID): TemplateResult {
  const answer = (isOwn: boolean): void => {
    saveOwnership(withID, isOwn);
    keepSettings();
    document.querySelector<HTMLElement>('#stage')?.focus();
    openLocation(); // The student may have come by a link to an exercise.
  };
  return html`<div class="other-work" role="group" aria-labelledby="owner-question">
    ${ownerQuestion('owner-question', name, answer)}
  </div>`;
}

function answerNote(target: Assignment, { name, withID, isOwn }: WorkWithoutID): TemplateResult {
  const takeBack = (): void => {
    saveOwnership(withID, undefined);
    keepSettings();
    focusOwnerQuestion();
  };
  const isResumed = sameName(studentName(), name);
  return html`<p class="other-work owner-answer">
    ${t(isOwn ? 'exercise.ownerSaidYes' : 'exercise.ownerSaidNo', { name })}
    ${isResumed ? html`<span>${t('exercise.ownerResumed')}</span>` : nothing}
    <button class="text-button" data-action="change-owner" @click=${takeBack}>
      ${t('exercise.ownerChange')}
    </button>
    ${isResumed && asksForID ? correctionButton(target, name, withID) : nothing}
  </p>`;
}

/**
 * Returns the question or its answer, if the work is in the given place. Work in another assignment or class matters
 * here only to removing and exporting, so the page puts that note further down.
 */
export function namesakeNote(target: Assignment, place: 'here' | 'elsewhere'): Content {
  const work = workWithoutID(studentName());
  // A correction has its own note, and its own way back.
  if (!work || work.isCorrected || hasStarted(work.name) !== (place === 'here')) return nothing;
  if (work.isOwn !== undefined) return answerNote(target, work);
  return isTyping.value || lengthError() ? nothing : question(work);
}
