// "Mark as completed" at the end of the one-page form. Scrolling does not tell what was read, so the reader says.

import { effect } from '@preact/signals-core';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { unsavedKeys } from '../../lib/storage.ts';
import { slot } from '../../ui/slot.ts';
import { markCompleted, unreadSteps } from '../lesson/reading.ts';

export function initCompletion(lesson: Lesson): void {
  for (const line of document.querySelectorAll('.handout-completion')) {
    const [button, status] = [line.querySelector('button')!, slot(line, 'completed')];
    button.addEventListener('click', () => {
      markCompleted(lesson);
      status.focus();
    });
    effect(() => {
      button.hidden = unreadSteps(lesson).length === 0;
      status.hidden = !button.hidden;
      const isSaved = !unsavedKeys().includes('reading');
      status.textContent = t(isSaved ? 'lesson.markedCompleted' : 'lesson.notSaved');
    });
  }
}
