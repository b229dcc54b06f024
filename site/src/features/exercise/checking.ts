// Answering and checking questions. Everything that starts or ends an attempt is here.

import { batch } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import type { Item, Screen } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import { assignment, attemptLimit, terms } from './assignment.ts';
import { gradeVariant } from './grading.ts';
import { focusPrompt, setRevealed } from './playback.ts';
import { isGoal, isLimited, wrongForms } from './rules/scoring.ts';
import { loadWork, saveEdit } from './saved/attempts.ts';
import { studentName } from './saved/student.ts';
import {
  addAttempt,
  answers,
  checkedWork,
  evaluate,
  locked,
  mistakes,
  openPromptWith,
  requireFresh,
  show,
  solved,
  syncWithStorage,
  type View,
  view,
  withCommands,
  withView,
} from './state.ts';

/** Saves an answer, unless the attempt has ended. */
export function setAnswer(current: View, id: string, value: string): void {
  const { variant, part, work } = current;
  // This tab may not have heard yet that another has ended the attempt.
  syncWithStorage();
  if (locked.value || loadWork(variant, part).draw !== work.draw) return;
  saveEdit(variant, part, { answers: { [id]: value } });
}

export function unanswered({ items }: Screen): number {
  return items.filter((item) => !isGoal(item) && !answers.value[item.id]).length;
}

function confirmEnd({ screen, earlier }: View): Promise<boolean> {
  const [n, blank] = [earlier.length + 1, unanswered(screen)];
  const content = html`<p><b>${t('exercise.endStudent', { name: studentName() })}</b></p>
    <p>
      ${t('exercise.endWarning')}
      ${t(n < attemptLimit.value ? 'exercise.endWarningMore' : 'exercise.endWarningLast')}
      ${screen.items.some(isGoal) ? t('exercise.endWarningGoals') : nothing}
    </p>
    ${blank > 0 ? html`<p><b>${t('exercise.unanswered', { n: blank })}</b></p>` : nothing}`;
  const title = t('exercise.endTitle', { n, m: attemptLimit.value });
  return confirmDialog(title, content, t('exercise.endAttempt'));
}

/** Reports whether checking in practice shows an answer that the student did not find. */
function correctsAnAnswer({ screen, work }: View): boolean {
  const wrong = (item: Item): boolean => !isGoal(item) && !item.met && item.id in work.answers;
  return !assignment && screen.kind !== 'incident' && screen.items.some(wrong);
}

/** Asks for the right form of any answer that has the wrong one, and reports whether there is none. */
async function requireForms(asked: View): Promise<boolean> {
  if (!asked.screen.items.some(({ id, control }) => control === 'text' && answers.value[id])) {
    return true;
  }
  let wellFormed = false;
  await withView(async (current) => {
    await requireFresh(current);
    const next = await withCommands(current, current.work.commands);
    wellFormed = wrongForms(terms, next).length === 0;
    if (wellFormed) return;
    view.value = { ...next, revealed: current.revealed };
    openPromptWith(next.screen, wrongForms(terms, next));
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>('.exercise-question [aria-invalid=true]')?.focus(),
    );
  }, asked);
  return wellFormed;
}

/**
 * Checks the work on the screen. If that uses up an attempt, it asks first, and the answers become
 * final. Whatever could tell the student whether an answer is right must call this first, and go on
 * only if it resolves to true and `checking` is on.
 */
async function endAttempt(): Promise<boolean> {
  const asked = view.value;
  if (!asked) return false;
  player.pause();
  notice.value = '';
  if (!(await requireForms(asked))) return false;
  const usesAttempt = isLimited(terms, asked.screen) && !asked.work.checked;
  if (usesAttempt && !(await confirmEnd(asked))) return false;
  let ended = false;
  await withView(async (current) => {
    const { variant, part } = current;
    await requireFresh(current);
    // The verdict is about the final state, which the animation may not have reached.
    if (asked.screen.commands && !player.atEnd.value) player.goTo(Infinity);
    if (usesAttempt) saveEdit(variant, part, { checked: true });
    const next = await withCommands(current, current.work.commands);
    if (correctsAnAnswer(next)) {
      saveEdit(variant, part, { checked: true });
      next.work.checked = true;
    }
    batch(() => {
      view.value = { ...next, revealed: current.revealed };
      checkedWork.value = next.work;
    });
    ended = true;
    if (solved.value) await gradeVariant(variant);
  }, asked);
  return ended;
}

/** Starts another attempt at the open part, once the latest has ended. */
export async function startAttempt(): Promise<void> {
  const asked = view.value;
  if (assignment && asked?.screen.goalsLeft) {
    const warning = html`<p>${t('exercise.goalsLeft')}</p>`;
    const action = t('exercise.newAttempt');
    if (!(await confirmDialog(action, warning, action))) return;
  }
  await withView(async (current) => {
    const { variant, part, work, earlier } = current;
    await requireFresh(current);
    if (!work.checked || earlier.length + 1 >= attemptLimit.value) return;
    await addAttempt(variant, part);
    await show(await evaluate(variant, part));
  }, asked);
}

/** Checks the work and brings the first result into view. */
export async function checkAndShow(): Promise<void> {
  if (view.value?.screen.moves && view.value.revealed) await setRevealed(false);
  if (!(await endAttempt())) return;
  const { screen } = view.value!;
  const blanks = screen.items.filter(({ id }) => !answers.value[id]);
  const opensPrompt = openPromptWith(screen, mistakes.value.length > 0 ? mistakes.value : blanks);
  requestAnimationFrame(() => {
    if (opensPrompt) return focusPrompt();
    const first =
      document.querySelector('.solved, .corrected, .mistake') ??
      document.querySelector('[data-unanswered]');
    first?.closest('.exercise-question')?.scrollIntoView();
    first?.scrollIntoView({ block: 'nearest' });
  });
}
