// Lets a student leave a shared computer without leaving their name and answers to the next one.

import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import type { Content } from '../../ui/template.ts';
import { keepSettings } from './assignment.ts';
import { type Assignment, assignments } from './catalog.ts';
import { shownName } from './correction.ts';
import { focusName } from './name-form.ts';
import { askOwnerInDialog, guardDialog } from './owner-question.ts';
import { savedCorrections } from './saved/corrections.ts';
import { saveOwnership } from './saved/namesakes.ts';
import {
  type AssignmentWork,
  homeworkByAssignment,
  markMissingID,
  namesWithHomework,
  ownNames,
  removeNames,
  studentName,
  workWithoutID,
} from './saved/student.ts';
import { normalizeName } from './saved/values.ts';

function titleOf(id: string): string {
  return assignments.find((other) => other.id === id)?.title ?? id;
}

function workLine({ name, assignment, count }: AssignmentWork): TemplateResult {
  return html`<li>
    ${t('exercise.removeName', { name: markMissingID(name), assignment: titleOf(assignment), count })}
  </li>`;
}

/** Through a correction, the same work may be a classmate's too, whichever of them made it. */
function correctionNotes(names: string[]): TemplateResult[] {
  return savedCorrections()
    .filter(({ original }) => names.includes(normalizeName(original)))
    .map(({ name, original, replaces = [], assignment: id }) => {
      const text = names.includes(name) ? 'exercise.removeCorrected' : 'exercise.removeClaimed';
      const earlier = replaces.join(' / ') || original;
      const values = { name: shownName(name), original: earlier, assignment: titleOf(id) };
      return html`<p>${t(text, values)}</p>`;
    });
}

/** Asks whose work is under the student's name alone, unless they have said. Reports whether to go on. */
async function settleOwner(): Promise<boolean> {
  const work = workWithoutID(studentName());
  if (!work || work.isOwn !== undefined) return true;
  const isOwn = await askOwnerInDialog(t('exercise.remove'), work.name);
  if (isOwn === undefined) return false;
  saveOwnership(work.withID, isOwn);
  keepSettings();
  return true;
}

async function remove(target: Assignment): Promise<void> {
  if (!(await settleOwner())) return;
  const name = studentName();
  const names = ownNames(name);
  const work = homeworkByAssignment(name);
  const lines = work.length > 0 ? work : [{ name, assignment: target.id, count: 0 }];
  const warning = html`<p>${t('exercise.removeWarning')}</p>
    <ul class="removed-names">
      ${lines.map(workLine)}
    </ul>
    ${correctionNotes(names)}`;
  const confirmed = confirmDialog(t('exercise.remove'), warning, t('exercise.remove'));
  guardDialog(); // It may have taken the question's place.
  if (!(await confirmed)) return;
  removeNames(names);
  focusName();
}

export function removeButton(target: Assignment): Content {
  const names = ownNames(studentName());
  if (!namesWithHomework().some((other) => names.includes(other))) return nothing;
  return html`<p class="button-row">
    <button class="box" data-action="remove" aria-haspopup="dialog" @click=${() => remove(target)}>
      ${t('exercise.remove')}
    </button>
    <span class="hint">${t('exercise.removeHint')}</span>
  </p>`;
}
