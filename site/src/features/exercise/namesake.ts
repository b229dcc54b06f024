// Asks a student with an ID whether the work under their name alone is theirs, and lets them change the answer.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import { asksForID, keepSettings } from './assignment.ts';
import type { Assignment } from './catalog.ts';
import { correctionButton } from './correction.ts';
import { focusOwnerQuestion, isTyping } from './name-form.ts';
import { loadOwnership, saveOwnership } from './saved/namesakes.ts';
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
    <p id="owner-question" tabindex="-1">${t('exercise.ownerQuestion', { name })}</p>
    <div class="button-row name-choices">
      <button class="box" data-action="my-work" @click=${() => answer(true)}>
        ${t('exercise.ownerYes')}
      </button>
      <button class="box" data-action="not-my-work" @click=${() => answer(false)}>
        ${t('exercise.ownerNo')}
      </button>
    </div>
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
    ${isResumed ? t('exercise.ownerResumed') : nothing}
    <button class="text-button" data-action="change-owner" @click=${takeBack}>
      ${t('exercise.ownerChange')}
    </button>
    ${isResumed && asksForID ? correctionButton(target, name, withID) : nothing}
  </p>`;
}

export function namesakeNote(target: Assignment): Content {
  const work = workWithoutID(studentName());
  if (!work) return nothing;
  if (work.isOwn === undefined) return isTyping.value ? nothing : question(work);
  // A correction counts as a yes, and has its own note and its own way back.
  return loadOwnership(work.withID) === work.isOwn ? answerNote(target, work) : nothing;
}
