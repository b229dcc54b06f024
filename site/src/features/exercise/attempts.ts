// Shows a student's attempts at a part: how many are left, the earlier ones, and work from before
// the part changed.

import { html, nothing, type TemplateResult } from 'lit-html';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { PartWork } from '../../engine/client.ts';
import type { Item, Screen, Solution } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { assignment, attemptLimit, checking, terms } from './assignment.ts';
import { startAttempt } from './checking.ts';
import { bestScore } from './grading.ts';
import { isStarted } from './rules/record.ts';
import { isGoal, isLimited, outdatedAttempts } from './rules/scoring.ts';
import { loadRecord, loadWork, outdatedWork } from './saved/attempts.ts';
import { restoreSolution, type View } from './state.ts';

export function newAttemptButton(label: string): TemplateResult {
  const start = async (): Promise<void> => {
    await startAttempt();
    // The button is about to disappear, and the task may have changed.
    document.querySelector<HTMLElement>('.exercise-task')?.focus();
  };
  return html`<button class="text-button" data-action="attempt" @click=${start}>${label}</button>`;
}

export function attemptStatus(current: View): Content {
  const { screen, work, earlier } = current;
  if (!isLimited(terms, screen)) return nothing;
  const [n, best] = [earlier.length + 1, bestScore(current)];
  const facts = [t('exercise.attempt', { n, m: attemptLimit.value })];
  if (n > 1 || work.checked) facts.push(t('exercise.best', { n: best, m: screen.maxPoints }));
  if (n > attemptLimit.value) facts.push(t('exercise.attemptOverLimit'));
  const canImprove = work.checked && best < screen.maxPoints;
  if (canImprove && n >= attemptLimit.value) facts.push(t('exercise.noAttemptsLeft'));
  return html`<p class="exercise-attempts">
    <span aria-live="polite">${facts.join(' · ')}</span>
    ${canImprove && n < attemptLimit.value ? newAttemptButton(t('exercise.newAttempt')) : nothing}
  </p>`;
}

/** Says that the points of an earlier solution are safe, while the commands on the screen earn fewer. */
export function keptSolution({ screen }: View): Content {
  const { best } = screen;
  if (!checking || !best || screen.bestPoints <= screen.points) return nothing;
  const restore = (): void => {
    restoreSolution(best);
    document.querySelector<HTMLElement>('.exercise-task')?.focus(); // the button is about to disappear
  };
  return html`<p class="kept-solution">
    ${t('exercise.kept', { count: screen.bestPoints - screen.answerPoints })}
    <button class="text-button" data-action="restore" @click=${restore}>
      ${t('exercise.restoreBest')}
    </button>
  </p>`;
}

function outcome(item: Item): TemplateResult {
  const answer = item.got ? unsafeHTML(item.got) : t('exercise.noAnswer');
  const want = html`<span>${t('exercise.want')} ${unsafeHTML(item.want)}</span>`;
  return html`<li>
    <span>${unsafeHTML(item.prompt)}</span>
    <b class=${item.met ? 'right' : 'wrong'}>
      ${icon(item.met ? 'check' : 'cross')}
      <span class="sr-only">${t(item.met ? 'exercise.correct' : 'exercise.incorrect')}</span>
      ${isGoal(item) ? nothing : answer}
    </b>
    ${item.met || isGoal(item) ? nothing : want}
  </li>`;
}

function script({ commands = [], code = '' }: Solution): Content {
  const text = [...commands, code].join('\n').trim();
  return text ? html`<pre>${text}</pre>` : nothing;
}

/** The goals on a screen are about the latest commands, so they are left out if a kept solution counts. */
function countedItems(screen: Screen): Item[] {
  const { items } = screen;
  return screen.points === screen.bestPoints ? items : items.filter((item) => !isGoal(item));
}

export function earlierAttempts({ earlier }: View): Content[] {
  if (!checking) return [];
  return earlier.map(
    ({ screen, work }, i) =>
      html`<details class="earlier-attempt">
        <summary>
          ${t('exercise.earlierAttempt', { number: i + 1, n: screen.bestPoints, m: screen.maxPoints })}
        </summary>
        <ul>
          ${countedItems(screen).map(outcome)}
        </ul>
        ${script(screen.best ?? work)}
      </details>`,
  );
}

/** The questions may be gone, so old answers are listed under their IDs. */
function outdatedAttempt(current: View, work: PartWork): TemplateResult {
  const answers = Object.entries(work.answers).map(([id, answer]) => `${id}: ${answer}`);
  const solution = work.kept.at(-1) ?? work;
  const reusable =
    script(solution) !== nothing && !isStarted(loadWork(current.variant, current.part));
  const reuse = html`<button
    class="box"
    data-action="reuse"
    @click=${() => restoreSolution(solution)}
  >
    ${t('exercise.reuse')}
  </button>`;
  return html`<details class="earlier-attempt">
    <summary>${t('exercise.outdatedWork')}</summary>
    ${answers.length > 0 ? html`<pre>${answers.sort().join('\n')}</pre>` : nothing}
    ${script(solution)} ${reusable ? reuse : nothing}
  </details>`;
}

function warning(text: string, details: Content[] = []): TemplateResult {
  return html`<div class="result changed">
    <p>${text}</p>
    ${details}
  </div>`;
}

function changeText(current: View): string {
  if (!assignment) return t('exercise.changedInPractice');
  // The work is on another part, which is gone. It may have been renamed to this one.
  if (outdatedAttempts(terms, loadRecord(current.variant, current.part)).length === 0)
    return t('exercise.removedPart');
  const n = bestScore(current);
  const best =
    checking && n > 0 ? t('exercise.changedPoints', { n, m: current.screen.maxPoints }) : '';
  return `${t('exercise.changed')} ${best}`;
}

/** Tells the student what the instructor or a new release has changed since they worked on a part. */
export function changeNotices(current: View): Content[] {
  const { variant, part, screen, earlier } = current;
  const notices: Content[] = [];
  if (screen.maxPoints === 0) return [warning(t('exercise.partWithdrawn'))];
  if (variant.entry.exercise.withdrawn?.some((path) => path.startsWith(`${part}/`))) {
    notices.push(warning(t('exercise.itemWithdrawn')));
  }
  const outdated = outdatedWork(variant, part);
  if (outdated.length > 0) {
    const text = changeText(current);
    const details = outdated.map((work) => outdatedAttempt(current, work));
    notices.push(warning(text, details));
  }
  const olderEngine = ({ work }: Pick<View, 'work'>): boolean =>
    isStarted(work) && work.engine !== variant.entry.versions[part]!.engine;
  if (assignment && [...earlier, current].some(olderEngine)) {
    notices.push(warning(t('exercise.otherEngine')));
  }
  return notices;
}
