// The list of all exercises for practice, or of an assignment's exercises with the student's name.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import type { Content } from '../../ui/template.ts';
import {
  assignment,
  assignmentLink,
  attemptLimit,
  checking,
  claimsFor,
  classCode,
  entries,
  requestedAssignment,
  startedAssignments,
} from './assignment.ts';
import { type Assignment, assignments, type Entry } from './catalog.ts';
import { classLabel, otherCodeLinks } from './class-code.ts';
import { claimedName, nameNotes } from './correction.ts';
import { askWhoseWork, nameFields, nameQuestion, requireName } from './name-form.ts';
import { namesakeNote } from './namesake.ts';
import { removeButton } from './removal.ts';
import { loadButton } from './resume.ts';
import { studentName } from './saved/student.ts';
import { asksForName, navigate, variantOf } from './state.ts';
import { formerWorkNotice, progress, submitButton } from './submit.ts';

function exerciseCard(entry: Entry): TemplateResult {
  const { id } = entry.exercise;
  const labels = entry.labels.map((key) => t(key));
  const lesson = entry.lesson === undefined ? [] : [t('exercise.lesson', { n: entry.lesson })];
  const open = (): void => {
    if (!requireName()) return;
    askWhoseWork(); // The exercise then opens after the answer.
    navigate(id);
  };
  return html`<li>
    <button class="card" data-id=${id} @click=${open}>
      <span class="hint">${[...lesson, ...labels].join(' · ')}</span>
      <b>${entry.title}</b> <span>${entry.description}</span>
      <span class="hint"
        >${t('exercise.totalPoints', { n: entry.points })} · ${progress(variantOf(entry))}</span
      >
    </button>
  </li>`;
}

function rules(): string {
  const kinds = entries.flatMap(({ exercise }) => exercise.parts.map(({ kind }) => kind));
  return [
    kinds.some((kind) => kind !== 'program')
      ? t('exercise.attemptsLead', { count: attemptLimit.value })
      : '',
    kinds.includes('program') ? t('exercise.program.scoring') : '',
  ].join(' ');
}

function assignmentIntroduction(target: Assignment): TemplateResult {
  return html`<p class="browser-advice">${t('exercise.useOwnBrowser')}</p>
    <p class="class-code">
      <b>${classLabel(classCode.value)}</b>
      ${classCode.value ? nothing : html`<span class="hint">${t('exercise.noClassHint')}</span>`}
    </p>
    <p>${t('exercise.assignmentLead')} ${checking ? rules() : t('exercise.checkingOff')}</p>
    ${nameFields(target)} ${namesakeNote(target, 'here')}`;
}

function exerciseCards(): TemplateResult {
  return html`<ul>
    ${entries.map(exerciseCard)}
  </ul>`;
}

function homework(target: Assignment): TemplateResult {
  const claims = claimsFor(studentName());
  if (claims.length > 0) return html`${claimedName(claims)} ${removeButton(target)}`;
  return html`${nameNotes(target)} ${otherCodeLinks(studentName())} ${formerWorkNotice()}
    ${exerciseCards()} ${submitButton(target, 'primary')}
    <p class="button-row">
      ${loadButton(target)} <span class="hint">${t('exercise.loadHint')}</span>
    </p>
    ${namesakeNote(target, 'elsewhere')} ${removeButton(target)}`;
}

function linkTo(target: Assignment): TemplateResult {
  return html`<a href=${assignmentLink(target)}>${target.title}</a>`;
}

/** The practice cards say "Not started" even for exercises that were done in an assignment. */
function startedAssignmentLinks(): Content {
  const started = startedAssignments();
  if (started.length === 0) return nothing;
  return html`<p class="other-work">${t('exercise.continueAssignment')} ${started.map(linkTo)}</p>`;
}

function practiceIntroduction(): TemplateResult {
  const unknown = t('exercise.unknownAssignment', { id: requestedAssignment ?? '' });
  return html`${requestedAssignment ? html`<p class="error" role="alert">${unknown}</p>` : nothing}
    ${assignmentLinks()}
    <p>${t('exercise.lead')}</p>
    ${startedAssignmentLinks()}`;
}

function assignmentLinks(): Content {
  if (assignments.length === 0) return nothing;
  return html`<h2>${t('exercise.assignments')}</h2>
    <ul>
      ${assignments.map((target) => html`<li>${linkTo(target)}</li>`)}
    </ul>
    <h2>${t('exercise.practiceHeading')}</h2>`;
}

function contents(): TemplateResult {
  if (assignment && asksForName()) return nameQuestion(assignment);
  return html`${assignment ? assignmentIntroduction(assignment) : practiceIntroduction()}
    ${assignment ? homework(assignment) : exerciseCards()}
    <p class="hint">${t('exercise.disclaimer')}</p>`;
}

export function exerciseList(): TemplateResult {
  return html`<main class="exercise-list" id="stage" tabindex="-1">
    <h1>${assignment?.title ?? t('exercise.title')}</h1>
    ${contents()}
  </main>`;
}
