// The controls for the reader's own progress in a lesson: the link to what is left of it, and "Start over".

import { html, nothing } from 'lit-html';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { clearLesson } from '../../state/progress.ts';
import { confirmDialog } from '../../ui/dialog.ts';
import type { Content } from '../../ui/template.ts';
import { firstUnreadStep } from './reading.ts';
import { showsProgress } from './storage.ts';

export function unreadLink(lesson: Lesson): Content {
  const step = showsProgress() && firstUnreadStep(lesson);
  if (!step) return nothing;
  const text = t('lesson.unread', { n: lesson.steps.indexOf(step) + 1, title: step.title });
  return html`<p class="unread-step"><a href="#s=${step.id}">${text}</a></p>`;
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
