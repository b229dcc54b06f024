// The controls for the reader's own progress in a lesson: the link to what is left of it, "Mark as completed"
// and "Start over".

import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { clearLesson } from '../../state/progress.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import type { Content } from '../../ui/template.ts';
import { announce } from '../player/attention.ts';
import { markCompleted, unreadSteps } from './reading.ts';
import { showsProgress } from './storage.ts';

/** Whether the reader has marked the lesson as completed since the page loaded. */
const isMarked = signal(false);

function complete(lesson: Lesson): void {
  if (!markCompleted(lesson)) notice.value = t('lesson.notSaved');
  isMarked.value = true;
  document.getElementById('headline')?.focus({ preventScroll: true }); // The button disappears.
  announce(t('lesson.markedCompleted'));
}

/** Renders the ways to complete a lesson whose summary was reached early. */
export function completionControls(lesson: Lesson): Content {
  if (!showsProgress()) return nothing;
  const [step] = unreadSteps(lesson);
  if (!step) {
    return isMarked.value
      ? html`<p class="unread-step">${t('lesson.markedCompleted')}</p>`
      : nothing;
  }
  const text = t('lesson.unread', { n: lesson.steps.indexOf(step) + 1, title: step.title });
  return html`<p class="unread-step">
    <a href="#s=${step.id}">${text}</a>
    <button class="box" data-action="complete" @click=${() => complete(lesson)}>
      ${t('lesson.markCompleted')}
    </button>
  </p>`;
}

async function startOver({ id, title }: Lesson): Promise<void> {
  const label = t('lesson.startOver');
  const warning = html`<p>${t('lesson.startOverWarning', { title })}</p>`;
  if (!(await confirmDialog(label, warning, label))) return;
  clearLesson(id);
  // Loading the page again also resets the revealed sliders, skipped questions and tried actions.
  location.replace(location.pathname + location.search);
}

export function startOverButton(lesson: Lesson): Content {
  if (!showsProgress()) return nothing;
  return html`<button
    class="text-button"
    data-action="start-over"
    @click=${() => startOver(lesson)}
  >
    ${t('lesson.startOver')}
  </button>`;
}
