// The lesson outline: its steps, grouped by section.

import { html, nothing, type TemplateResult } from 'lit-html';
import { isCorrect, type LessonStep, type Section } from '../../engine/lesson.ts';
import { formatTags } from '../../lib/format.ts';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { answers, confidentSteps } from '../../state/answers.ts';
import {
  askedStep,
  currentLesson,
  outlineSections,
  outlineSteps,
  runIndex,
  stepIndex,
} from '../../state/cursor.ts';
import { goToStep } from '../../state/navigation.ts';
import { openSheet } from '../../state/panels.ts';
import { highlightedEvents, hoveredEvent } from '../../state/selection.ts';
import { answersHidden } from '../../state/settings.ts';
import { icon } from '../../ui/icons.ts';
import { afterRender, type Content, classNames } from '../../ui/template.ts';

function outlineSection(section: Section, index: number): Content {
  const items = outlineSteps.value.flatMap((step, i) =>
    step.section === index ? [outlineItem(step, i, stepIndex.value)] : [],
  );
  if (items.length === 0) return nothing;
  // The sections generated for a branch come after the lesson's own and are not numbered.
  const isNumbered = index < (currentLesson.value?.sections.length ?? 0);
  const prefix = isNumbered ? `${t('unit.section')} ${index + 1} · ` : '';
  return html`<h3>${formatTags(prefix + section.title)}</h3>
    <ol>
      ${items}
    </ol>`;
}

export function outline(): TemplateResult {
  const lesson = currentLesson.value;
  return html`<nav class="outline" aria-label=${t('shell.menu')}>
    <h2>${lesson ? `${lesson.number} · ${lesson.title}` : ''}</h2>
    ${outlineSections.value.map(outlineSection)} ${scoreSummary()}
  </nav>`;
}

function scoreSummary(): Content {
  const answered = outlineSteps.value.filter((step) => step.question && answers.value[step.id]);
  if (answered.length === 0) return nothing;
  const score = (key: MessageKey, steps: LessonStep[]): string => {
    const correct = steps.filter((step) => isCorrect(step.question!, answers.value[step.id]!));
    return t(key, { right: correct.length, of: steps.length });
  };
  const confident = answered.filter((step) => confidentSteps.value.includes(step.id));
  const sentences = [score('question.score', answered)];
  if (confident.length > 0) sentences.push(score('question.confidentScore', confident));
  return html`<p class="score-summary">${sentences.join(' ')}</p>`;
}

function hoverStep(step: LessonStep | undefined): void {
  hoveredEvent.value = step && step.run === runIndex.value ? step.at : -1;
}

/** A step's title in the outline, or a placeholder where the title could give away an answer. */
function outlineTitle(step: LessonStep, i: number, current: number): string {
  if (i >= current && (answersHidden.value || askedStep.value?.section === step.section)) {
    return '···';
  }
  return i > current && step.question && answers.value[step.id] === undefined
    ? t('question.predictFirst')
    : formatTags(step.title);
}

function outlineItem(step: LessonStep, i: number, current: number): TemplateResult {
  return html`<li
    class="${classNames({
      current: i === current,
      ahead: i > current,
      highlighted: step.run === runIndex.value && highlightedEvents.value.has(step.at),
    })}"
    @mouseenter=${() => hoverStep(step)}
    @mouseleave=${() => hoverStep(undefined)}
    @focusin=${() => hoverStep(step)}
    @focusout=${() => hoverStep(undefined)}
  >
    <button
      aria-current=${i === current ? 'step' : 'false'}
      @click=${() => {
        goToStep(i);
        openSheet.value = 'none';
      }}
    >
      <span>${step.number}</span
      ><span class="title">${outlineTitle(step, i, current)}</span
      >${step.question ? questionMarker(step) : nothing}
    </button>
  </li>`;
}

/** Marks a question as correct, incorrect or open, by shape and label as well as color. */
export function questionMarker(step: LessonStep): TemplateResult {
  const given = answers.value[step.id];
  const right = step.question && given ? isCorrect(step.question, given) : false;
  if (given === undefined || given === '') {
    return html`<span
      class="question-marker"
      title=${given === '' ? t('question.skipped') : t('question.predictFirst')}
      >${icon('question')}</span
    >`;
  }
  return right
    ? html`<span class="question-marker good" title=${t('question.correct')}
        >${icon('questionCorrect')}</span
      >`
    : html`<span class="question-marker bad" title=${t('question.incorrect')}
        >${icon('question')}</span
      >`;
}

/** Keeps the current step scrolled into view. */
export function initOutlineScrolling(): void {
  let previous: Element | null = null;
  afterRender.push(() => {
    const current = document.querySelector('.outline .current');
    if (current !== previous) current?.scrollIntoView({ block: 'nearest' });
    previous = current;
  });
}
