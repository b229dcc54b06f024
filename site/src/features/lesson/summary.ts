// The summary at the end of a lesson's main path, and the links that lead on from it.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Lesson, RouteItem } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { isEmbedded, pageConfig } from '../../lib/page-config.ts';
import { lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import type { Content } from '../../ui/template.ts';
import { type Picture, sideBySide } from '../../views/cluster/side-by-side.ts';
import { stillScene } from '../../views/cluster/still.ts';
import { authoredText } from '../player/authored.ts';
import { note } from '../player/notes.ts';
import { choosePath, chosenPath, isOnShortPath } from '../route/path.ts';
import { hasShortPath, itemsAfter, positionOn, type Route } from '../route/route.ts';
import { linkedNote } from './location.ts';
import { completionControls, startOverButton } from './progress-controls.ts';
import { score } from './storage.ts';

const comparisons = new WeakMap<Lesson['summary'], HTMLElement>();

/** Renders the two pictures that take the diagram's place, while a summary with a contrast is shown. */
export function summaryComparison({ steps, summary }: Lesson): Content {
  const isShown = lessonEntry.value?.anchor === 'summary' && player.view.value === 'cluster';
  if (!isShown || !summary.contrast) return nothing;
  const picture = (id: string): Picture => {
    const step = steps.find((candidate) => candidate.id === id)!;
    // At half the width, the messages would hide the result.
    return { scene: { ...stillScene(step.scene), messages: [] }, caption: step.title };
  };
  if (!comparisons.has(summary)) {
    comparisons.set(summary, sideBySide(picture(summary.contrast), picture(summary.step!)));
  }
  return html`${comparisons.get(summary)}`;
}

/** Tells the reader where they are on their path, and lets them change to the other one. */
function pathPosition({ route, id }: Lesson): Content {
  if (isEmbedded || !hasShortPath(route)) return nothing;
  const path = chosenPath.value;
  const other = path === 'short' ? 'full' : 'short';
  const position = positionOn(route, path, id);
  const text = position && t('route.position', { path: t(`route.${path}`), ...position });
  return html`<p class="path-position">
    <span>${text ?? t('route.offPath')}</span>
    <button class="text-button" data-action="path" @click=${() => choosePath(other)}>
      ${t(`route.switch.${other}`)}
    </button>
  </p>`;
}

/** The short path folds the notes, except for an audience, which cannot open them. */
function summaryNotes({ route, summary }: Lesson): TemplateResult[] {
  const isFolded =
    isOnShortPath(route) && linkedNote.value?.anchor !== 'summary' && !presenterMode.value;
  return (summary.notes ?? []).map(({ title, html: markup }) =>
    isFolded
      ? note(title, authoredText(markup))
      : html`<h2>${title}</h2>
          ${authoredText(markup)}`,
  );
}

export function summaryBody(lesson: Lesson): TemplateResult {
  const { right, wrong } = score(lesson);
  const text = t('question.score', { right, of: right + wrong });
  const scoreLine = html`<div class="score-line">
    <p class="lesson-score">${text}</p>
    ${startOverButton(lesson)}
  </div>`;
  return html`${completionControls(lesson)}
    <div class="lesson-summary">${authoredText(lesson.summary.html)} ${summaryNotes(lesson)}</div>
    ${right + wrong > 0 ? scoreLine : nothing} ${pathPosition(lesson)}`;
}

type LinkStyle = 'primary' | 'text-button';

function link(style: LinkStyle, href: string, text: string): TemplateResult {
  const target = isEmbedded ? '_blank' : nothing;
  return html`<a class=${style} href=${pageConfig.home + href} target=${target}>${text}</a>`;
}

function goDeeperButton(): TemplateResult {
  return html`<button class="text-button" data-action="deeper" @click=${() => player.advance()}>
    ${t('lesson.goDeeper')}
  </button>`;
}

/** A lecture goes from lesson to lesson, and leaves the exercises for homework. */
function itemsAhead({ route, id }: Lesson): Route {
  const ahead = itemsAfter(route, chosenPath.value, 'lesson', id);
  return presenterMode.value ? ahead.filter(({ kind }) => kind !== 'exercise') : ahead;
}

function labelOf(next: RouteItem | undefined): string {
  return next ? t(`route.next.${next.kind}`, { title: next.title }) : t('lesson.all');
}

/** Says where `goOnward` leads. */
export function onwardLabel(lesson: Lesson): string {
  return labelOf(itemsAhead(lesson)[0]);
}

/** Opens the next item on the reader's path. */
export function goOnward(lesson: Lesson): void {
  location.assign(pageConfig.home + (itemsAhead(lesson)[0]?.href ?? 'lessons/'));
}

/**
 * Renders the ways to continue, at the summary and after the last optional step. The next item on
 * the path comes first. That is the lesson's exercise in the full course, while the short path and a lecture
 * only offer it.
 */
export function onwardLinks(lesson: Lesson): Content {
  const atEnd = player.atEnd.value;
  if (!atEnd && lessonEntry.value?.anchor !== 'summary') return nothing;
  const ahead = itemsAhead(lesson);
  const exercise = lesson.route.find(({ kind, id }) => kind === 'exercise' && id === lesson.id);
  const next = ahead.find((item) => item !== exercise);
  const onward = (style: LinkStyle): TemplateResult =>
    link(style, next?.href ?? 'lessons/', labelOf(next));
  const links =
    exercise && exercise === ahead[0]
      ? [link('primary', exercise.href, t('lesson.exercise')), onward('text-button')]
      : [
          onward('primary'),
          exercise && link('text-button', exercise.href, t('lesson.optionalExercise')),
        ];
  return html`<div class="onward-links">${links} ${atEnd ? nothing : goDeeperButton()}</div>`;
}
