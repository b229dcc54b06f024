// The menu under a lesson's title: its steps, and the other lessons of the course.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { goToEntry, type LessonEntry, lessonEntries, lessonEntry } from '../../state/lesson.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { startOverButton } from './progress-controls.ts';

/** Renders the title of the section that starts at an entry, if one does. */
function sectionHeading({ sections }: Lesson, { step }: LessonEntry, index: number): Content {
  const { title, optional } = sections?.[step.section] ?? {};
  if (!title || lessonEntries.value[index - 1]?.step.section === step.section) return nothing;
  return html`<h3>${optional ? t('lesson.optionalSection', { title }) : title}</h3>`;
}

function entryButton(lesson: Lesson, entry: LessonEntry, index: number): TemplateResult {
  const current = entry === lessonEntry.value;
  const numbered = !entry.marker && entry.anchor !== 'summary';
  const number = lesson.steps.indexOf(entry.step) + 1;
  const readMark = html`<span class="outline-read" role="img" aria-label=${t('lesson.read')}
    >${icon('check')}</span
  >`;
  return html`<button
    aria-current=${current ? 'step' : nothing}
    ?autofocus=${current}
    @click=${() => goToEntry(index)}
  >
    <span class="outline-number">${numbered ? number : nothing}</span> ${entry.title}
    ${entry.isRead?.() ? readMark : nothing}
  </button>`;
}

/** Links to the current step in the handout, or from an alternative to the step that offers it. */
export function onePageLink({ steps }: Lesson): TemplateResult {
  const { anchor, step } = lessonEntry.value ?? {};
  const id = step?.origin ? steps[step.origin - 1]!.id : step?.id;
  const fragment = anchor === 'summary' ? '#summary' : id && `#step-${id}`;
  return html`<a class="one-page-link" href="text/${fragment}"
    >${icon('page')}${t('lesson.onePage')}</a
  >`;
}

export function outline(lesson: Lesson): TemplateResult {
  const steps = lessonEntries.value.map((entry, i) => [
    sectionHeading(lesson, entry, i),
    entryButton(lesson, entry, i),
  ]);
  const lessons = lesson.route
    .filter(({ kind }) => kind === 'lesson')
    .map(({ id, number, title, href }) => {
      const [url, label] = [pageConfig.home + href, t('lesson.onePage')];
      return html`<div class="outline-lesson">
        <a href=${url} aria-current=${id === lesson.id ? 'page' : nothing}>
          <span class="outline-number">${number}</span> ${title}
        </a>
        <a class="one-page-link" href="${url}text/" title=${label} aria-label="${label} (${title})"
          >${icon('page')}</a
        >
      </div>`;
    });
  return html`<div class="lesson-outline">
    <nav aria-label=${t('lesson.outline')}>
      <h2>${t('lesson.outline')}</h2>
      ${onePageLink(lesson)} ${steps} ${startOverButton(lesson)}
    </nav>
    <nav aria-label=${t('lesson.all')}>
      <h2>${t('lesson.all')}</h2>
      ${lessons}
    </nav>
  </div>`;
}
