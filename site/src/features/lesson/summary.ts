// The summary at the end of a lesson's main path, and the links that lead on from it.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import { lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { score } from './storage.ts';

export function summaryBody(lesson: Lesson): TemplateResult {
  const { right, wrong } = score(lesson);
  const text = t('question.score', { right, of: right + wrong });
  return html`${authoredText(lesson.summary.html)}
  ${right + wrong > 0 ? html`<p class="lesson-score">${text}</p>` : nothing}`;
}

function link(style: 'primary' | 'box', href: string, text: string): TemplateResult {
  const target = isEmbedded ? '_blank' : nothing;
  return html`<a class=${style} href=${href} target=${target}>${text}</a>`;
}

function goDeeperButton(): TemplateResult {
  return html`<button class="box" data-action="deeper" @click=${() => player.advance()}>
    ${t('lesson.goDeeper')}
  </button>`;
}

/** Renders the ways to continue, at the summary and after the last optional step. */
export function onwardLinks(lesson: Lesson): Content {
  const atEnd = player.atEnd.value;
  if (!atEnd && lessonEntry.value?.anchor !== 'summary') return nothing;
  const { next, exercise } = lesson;
  const nextLesson = next
    ? link('primary', next.href, t('lesson.next', { title: next.title }))
    : link('primary', `${pageConfig.home}lessons/`, t('lesson.all'));
  return html`<p class="step-buttons onward-links">
    ${nextLesson} ${exercise ? link('box', exercise.href, t('lesson.exercise')) : nothing}
    ${atEnd ? nothing : goDeeperButton()}
  </p>`;
}
