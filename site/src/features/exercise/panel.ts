// The exercise panel. The task at its top and the goals and buttons at its bottom stay in view, and
// the student's work scrolls between them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Identity } from '../../engine/client.ts';
import type { Item, Screen } from '../../gen/exercise.ts';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { chosenPath } from '../route/path.ts';
import { itemsAfter } from '../route/route.ts';
import {
  assignment,
  assignmentLink,
  checking,
  classCode,
  entries,
  followsRoute,
  startedAssignmentWith,
} from './assignment.ts';
import { type Entry, route } from './catalog.ts';
import { classLabel, otherCodes } from './class-code.ts';
import { commandHistory } from './commands.ts';
import { explanation, question } from './questions.ts';
import {
  answers,
  check,
  checkedWork,
  hasSecret,
  hintsShown,
  isChecked,
  isGoal,
  navigate,
  setRevealed,
  solved,
  type View,
} from './state.ts';
import { advancePracticeVariant, saveFailed } from './storage.ts';
import { submitButton } from './submit.ts';

function partLinks({ attempt, part }: View): Content {
  const { id, parts } = attempt.entry.exercise;
  if (parts.length === 1) return nothing;
  const links = parts.map(
    (other, i) => html`<a href="#${id}/${other.id}" aria-current=${other.id === part}>${i + 1}</a>`,
  );
  return html`<span class="part-links">${t('exercise.part')} ${links}</span>`;
}

function assignmentContext({ student }: Identity): TemplateResult {
  const link = html`· <a href="#">${t('exercise.otherCodesLink')}</a>`;
  return html`${student} · ${classLabel(classCode)}
  ${otherCodes(student).length > 0 ? link : nothing}`;
}

/** Practice otherwise looks just like an assignment. */
function practiceContext(entry: Entry): TemplateResult {
  const { id } = entry.exercise;
  const restart = (): void => {
    advancePracticeVariant(entry);
    navigate(id);
  };
  const started = startedAssignmentWith(id);
  const link = started
    ? html`<a href="${assignmentLink(started)}#${id}">${t('exercise.openInAssignment')}</a>`
    : nothing;
  return html`${t('exercise.practice')} ${link}
    <button class="text-button" data-action="variant" @click=${restart}>
      ${t('exercise.newVariant')}
    </button>`;
}

function task(current: View): TemplateResult {
  const { entry, identity } = current.attempt;
  return html`<nav class="exercise-navigation" aria-label=${t('exercise.parts')}>
      <a href="#">← ${t(assignment ? 'exercise.toAssignment' : 'exercise.toList')}</a>
      ${partLinks(current)}
    </nav>
    <p class="exercise-context hint">
      ${assignment ? assignmentContext(identity) : practiceContext(entry)}
    </p>
    <section class="exercise-task" tabindex="0" aria-labelledby="task-title">
      <h2 id="task-title">${current.screen.title}</h2>
      ${authoredText(current.screen.task)} ${scrollCue()}
    </section>`;
}

function goalStatus(
  { control, met, recoverable }: Item,
  screen: Screen,
): 'met' | 'open' | 'holding' | 'violated' {
  if (control === 'goal') return met ? 'met' : 'open';
  if (!met) return recoverable ? 'open' : 'violated';
  return screen.items.every((item) => item.control !== 'goal' || item.met) ? 'met' : 'holding';
}

function goalLine(goal: Item, screen: Screen): TemplateResult {
  const prompt = html`<span>${unsafeHTML(goal.prompt)}</span>`;
  if (!checking) return html`<li><span aria-hidden="true">•</span>${prompt}</li>`;
  const status = goalStatus(goal, screen);
  const label = t(`exercise.status.${status}`);
  return html`<li data-status=${status} aria-atomic="true">
    <span class="goal-mark" title=${label}>
      ${status === 'open' ? nothing : icon(goal.met ? 'check' : 'cross')}
      <span class="sr-only">${label}</span>
    </span>
    ${prompt}
  </li>`;
}

function missedGoal(current: View, goal: Item): Content {
  if (goal.met || !isChecked(goal)) return nothing;
  return html`<div class="result mistake">
    <b>${icon('cross')} ${t(`exercise.status.${goalStatus(goal, current.screen)}`)}</b>
    <p><b>${unsafeHTML(goal.prompt)}</b></p>
    ${explanation(current, goal)}
  </div>`;
}

function showHint(): void {
  hintsShown.value++;
  requestAnimationFrame(() =>
    document.querySelector('.exercise-hints')?.scrollIntoView({ block: 'end' }),
  );
}

function hints({ hints = [] }: Screen): TemplateResult {
  const shown = hintsShown.value;
  const button = html`<button class="text-button" data-action="hint" @click=${showHint}>
    ${t('exercise.hint', { n: shown + 1, m: hints.length })}
  </button>`;
  return html`<div class="exercise-hints" aria-live="polite">
    ${hints.slice(0, shown).map(authoredText)} ${shown < hints.length ? button : nothing}
  </div>`;
}

function nextTarget({ attempt: { entry }, part }: View): [href: string, label: MessageKey] {
  const { id, parts } = entry.exercise;
  const nextPart = parts[parts.findIndex((other) => other.id === part) + 1];
  if (nextPart) return [`#${id}/${nextPart.id}`, 'exercise.nextPart'];
  if (!followsRoute) {
    const next = entries[entries.indexOf(entry) + 1];
    return next
      ? [`#${next.exercise.id}`, 'exercise.nextExercise']
      : ['#', 'exercise.toAssignment'];
  }
  const [next] = itemsAfter(route, chosenPath.value, 'exercise', id);
  if (!next) return [`${pageConfig.home}lessons/`, 'lesson.all'];
  const label = next.kind === 'lesson' ? 'exercise.nextLesson' : 'exercise.nextExercise';
  return [pageConfig.home + next.href, label];
}

/** The link is always there, so that nobody is stuck. It stands out once the part is solved. */
function nextLink(current: View): TemplateResult {
  const [href, label] = nextTarget(current);
  return html`<a class=${solved.value ? 'primary' : 'box'} data-action="onward" href=${href}>
    ${t(label)}
  </a>`;
}

/** Practice also lets a student who is stuck watch, after an honest attempt. */
function revealButton({ screen, revealed }: View): Content {
  const earned = solved.value || (!assignment && screen.items.every(isChecked));
  if (!revealed && !(earned && hasSecret(screen))) return nothing;
  return html`<button class="box" data-action="watch" @click=${() => setRevealed(!revealed)}>
    ${t(revealed ? 'exercise.backToTask' : 'exercise.watch')}
  </button>`;
}

function conclusion(current: View): Content {
  if (!solved.value) return revealButton(current);
  const { used, par, debrief } = current.screen;
  return html`<div class="result solved">
    <b>${used > par ? t('exercise.overPar', { n: par }) : t('exercise.solved')}</b>
    ${authoredText(debrief)} ${revealButton(current)}
  </div>`;
}

function summary({ items, points, maxPoints }: Screen): string {
  const score = t('exercise.points', { n: points, m: maxPoints });
  if (solved.value) return score;
  if (!checkedWork.value) return '';
  const n = items.filter((item) => !isGoal(item) && !answers.value[item.id]).length;
  if (n > 0) return t('exercise.unanswered', { n });
  if (!checking) return t('exercise.checkingOff');
  return items.every(isChecked) ? score : '';
}

async function checkAndScroll(): Promise<void> {
  await check();
  requestAnimationFrame(() => {
    const first =
      document.querySelector('.solved, .mistake') ?? document.querySelector('[data-unanswered]');
    first?.scrollIntoView({ block: 'center' });
  });
}

function work(current: View): TemplateResult {
  const { items } = current.screen;
  return html`<div class="exercise-work">
    ${conclusion(current)}
    ${items.map((item, i) => (isGoal(item) ? missedGoal(current, item) : question(current, item, i)))}
    ${commandHistory(current)} ${hints(current.screen)} ${scrollCue()}
  </div>`;
}

export function exercisePanel(current: View): TemplateResult {
  const { attempt, part, screen } = current;
  const failure = html`<p class="error" role="alert">${t('exercise.saveFailed')}</p>`;
  return html`<div
    class="exercise"
    ?data-still=${player.steps.value.length <= 1}
    data-part="${attempt.entry.exercise.id}/${part}"
  >
    ${task(current)} ${keyed(attempt, work(current))}
    <div class="exercise-status">
      ${scrollCue()} ${saveFailed.value ? failure : nothing}
      <ul class="exercise-goals" aria-label=${t('exercise.goals')} aria-live="polite">
        ${screen.items.filter(isGoal).map((goal) => goalLine(goal, screen))}
      </ul>
      <div class="exercise-buttons">
        <button
          class=${solved.value ? 'box' : 'primary'}
          data-action="check"
          @click=${checkAndScroll}
        >
          ${t('exercise.check')}
        </button>
        ${nextLink(current)} ${assignment ? submitButton(assignment) : nothing}
        <span role="status">${summary(screen)}</span>
      </div>
    </div>
  </div>`;
}
