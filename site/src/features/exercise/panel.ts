// The exercise panel. The task at its top and the goals and buttons at its bottom stay in view, and
// the student's work scrolls between them.

import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import type { Item, Screen } from '../../gen/exercise.ts';
import { type MessageKey, t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import type { Content } from '../../ui/template.ts';
import { authoredText } from '../player/authored.ts';
import { caption } from '../player/layout.ts';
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
  terms,
} from './assignment.ts';
import {
  attemptStatus,
  changeNotices,
  earlierAttempts,
  keptSolution,
  newAttemptButton,
} from './attempts.ts';
import { route } from './catalog.ts';
import { checkAndShow, unanswered } from './checking.ts';
import { classLabel, otherCodes } from './class-code.ts';
import { commandHistory, resetButton, undoButton } from './commands.ts';
import { electionAPI, isTaskBesideEditor } from './election.ts';
import { faultControls } from './faults.ts';
import { isMove, moveList, playbackButtons } from './moves.ts';
import { hasSecret, narratesInPanel, setRevealed } from './playback.ts';
import { isTested, programWork, runButton, testProgress, testSummary } from './program.ts';
import { explanation, question } from './questions.ts';
import { isGoal, isLimited } from './rules/scoring.ts';
import { hasUnsavedWork } from './saved/attempts.ts';
import { advancePracticeVariant } from './saved/practice.ts';
import { studentName } from './saved/student.ts';
import { leaveSolutionButton, playsSolution, solutionButton, solutionScript } from './solution.ts';
import {
  checkedWork,
  complete,
  hintsShown,
  isChecked,
  locked,
  navigate,
  solved,
  stepsThrough,
  type View,
} from './state.ts';
import { submitButton } from './submit.ts';

function partLabel({ variant, screen }: View, part: string): string {
  const { parts } = variant.entry.exercise;
  const position = { n: parts.findIndex(({ id }) => id === part) + 1, m: parts.length };
  return t(screen.program?.election ? 'exercise.election.stage' : 'exercise.part', position);
}

/** The menu under the exercise's title, where a lesson has its outline. */
export function exerciseMenu(current: View): TemplateResult {
  const { exercise } = current.variant.entry;
  const links = exercise.parts.map(
    ({ id }) =>
      html`<a href="#${exercise.id}/${id}" aria-current=${id === current.part || nothing}>
        ${partLabel(current, id)}
      </a>`,
  );
  return html`<nav class="exercise-navigation" aria-label=${t('exercise.parts')}>
    <a href="#">← ${t(assignment ? 'exercise.toAssignment' : 'exercise.toList')}</a>
    ${links.length > 1 ? links : nothing} ${assignment ? submitButton(assignment) : nothing}
  </nav>`;
}

function assignmentContext(): TemplateResult {
  const student = studentName();
  const link = html`· <a href="#">${t('exercise.otherCodesLink')}</a>`;
  return html`${student} · ${classLabel(classCode.value)}
  ${otherCodes(student).length > 0 ? link : nothing}`;
}

function hasTried({ work, tested, earlier, screen }: View): boolean {
  if (earlier.length > 0 || (checking && screen.best)) return true;
  return !!checkedWork.value || work.checked || !!tested || solved.value;
}

/** Practice otherwise looks just like an assignment. */
function practiceContext(current: View): TemplateResult {
  const { id } = current.variant.entry.exercise;
  const fragment = `${id}/${current.part}`;
  const restart = (): void => {
    advancePracticeVariant(id);
    navigate(fragment);
  };
  const started = startedAssignmentWith(id);
  const link = started
    ? html`<a href="${assignmentLink(started)}#${fragment}">${t('exercise.openInAssignment')}</a>`
    : nothing;
  const button = html`<button class="text-button" data-action="variant" @click=${restart}>
    ${t('exercise.newVariant')}
  </button>`;
  // A programming task is the same in every variant.
  const offersVariant = !current.screen.program && hasTried(current);
  return html`${t('exercise.practice')} ${link} ${offersVariant ? button : nothing}`;
}

export function task({ screen }: View): TemplateResult {
  return html`<section class="exercise-task" tabindex="0" aria-labelledby="task-title">
    <h2 id="task-title" tabindex="-1">${screen.title}</h2>
    ${authoredText(screen.task)} ${screen.program ? nothing : scrollCue()}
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
  const status = goalStatus(goal, current.screen);
  return html`<div class="result mistake">
    <b>${icon('cross')} ${t(`exercise.status.${status}`)}</b>
    <p><b>${unsafeHTML(goal.prompt)}</b></p>
    ${explanation(current, goal)} ${status === 'violated' ? resetButton(current) : nothing}
  </div>`;
}

function showHint(): void {
  hintsShown.value++;
  requestAnimationFrame(() => {
    // After the last hint, the offer of a solution replaces the button that had the focus.
    document.querySelector<HTMLElement>('.exercise-hints > :last-child')?.focus();
    document.querySelector('.exercise-hints')?.scrollIntoView({ block: 'end' });
  });
}

function hints(current: View): TemplateResult {
  const { screen, work } = current;
  const { hints = [] } = screen;
  // A hint on how to reach a goal can name the cause that a question asks for.
  if (hints.length > 0 && isLimited(terms, screen) && !work.checked && screen.items.some(isGoal)) {
    return html`<p class="hint">${t('exercise.hintsLater')}</p>`;
  }
  const shown = hintsShown.value;
  const button = html`<button class="text-button" data-action="hint" @click=${showHint}>
    ${t('exercise.hint', { n: shown + 1, m: hints.length })}
  </button>`;
  return html`<div class="exercise-hints" aria-live="polite">
    ${hints.slice(0, shown).map(authoredText)}
    ${shown < hints.length ? button : solutionButton(current)}
  </div>`;
}

function nextTarget({ variant: { entry }, part }: View): [href: string, label: MessageKey] {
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
  const labels = {
    lesson: 'exercise.nextLesson',
    exercise: 'exercise.nextExercise',
    page: 'exercise.nextPage',
  } as const;
  return [pageConfig.home + next.href, labels[next.kind]];
}

/** The link appears after any check, so that nobody is stuck. It stands out once the part is solved. */
function nextLink(current: View): Content {
  if (!hasTried(current)) return nothing;
  const [href, label] = nextTarget(current);
  if (assignment && href === '#') return submitButton(assignment, solved.value ? 'primary' : 'box');
  return html`<a class=${solved.value ? 'primary' : ''} data-action="onward" href=${href}>
    ${t(label)}
  </a>`;
}

/** A student who is stuck may watch too, once it cannot give an unchecked answer away. */
function revealButton({ screen, revealed }: View): Content {
  if (screen.hasFaults || screen.moves) return nothing; // these have their own
  const earned = assignment
    ? checking && locked.value && screen.items.every((item) => item.met || !isGoal(item))
    : complete.value || screen.items.every(isChecked);
  if (!revealed && !(earned && hasSecret(screen))) return nothing;
  return html`<button class="box" data-action="watch" @click=${() => setRevealed(!revealed)}>
    ${t(revealed ? 'exercise.backToTask' : 'exercise.watch')}
  </button>`;
}

function conclusion(current: View): Content {
  if (!complete.value) return revealButton(current);
  const { used, par, debrief } = current.screen;
  if (!solved.value) {
    return html`<div class="result corrected">
      <b>${t('exercise.corrected')}</b> ${newAttemptButton(t('exercise.solveAlone'))}
      ${authoredText(debrief)} ${revealButton(current)}
    </div>`;
  }
  return html`<div class="result solved">
    <b>${used > par ? t('exercise.overPar', { n: par }) : t('exercise.solved')}</b>
    ${authoredText(debrief)} ${revealButton(current)}
  </div>`;
}

function summary({ screen, work }: View): string {
  const { items, bestPoints, maxPoints } = screen;
  const score = t('exercise.points', { n: bestPoints, m: maxPoints });
  if (solved.value) return score;
  if (isLimited(terms, screen)) return work.checked ? score : '';
  if (!checkedWork.value || complete.value) return '';
  const n = unanswered(screen);
  if (n > 0) return t('exercise.unanswered', { n });
  if (!checking) return t('exercise.checkingOff');
  return items.every(isChecked) ? score : '';
}

/** Toggles the player's controls, which are hidden while the student works on goals or questions. */
export function stepThroughButton({ screen, revealed }: View): TemplateResult | undefined {
  const isWorking = !revealed && !screen.program && player.view.value === 'cluster';
  if (!isWorking || player.steps.value.length <= 1) return undefined;
  const toggle = (): void => {
    stepsThrough.value = !stepsThrough.value;
    if (stepsThrough.value) player.pause();
    else player.goTo(Infinity);
  };
  return html`<button
    class="text-button step-through"
    aria-expanded=${stepsThrough.value}
    @click=${toggle}
  >
    ${t('exercise.stepThrough')}
  </button>`;
}

export function takesCommands({ screen, revealed }: View): boolean {
  return !!screen.commands && !revealed;
}

function work(current: View): TemplateResult {
  const slots = { title: current.variant.entry.title, besidePosition: stepThroughButton(current) };
  const items = current.screen.items.filter((item) => !isMove(current, item));
  return html`<div class="exercise-work">
    ${changeNotices(current)} ${conclusion(current)} ${faultControls(current)} ${moveList(current)}
    ${items.map((item) => (isGoal(item) ? missedGoal(current, item) : question(current, item)))}
    ${takesCommands(current) ? caption(slots) : nothing} ${commandHistory(current)}
    ${hints(current)} ${earlierAttempts(current)} ${scrollCue()}
  </div>`;
}

/** What differs between a programming task and the other kinds. */
interface Sections {
  work: TemplateResult;
  status?: Content;
  button: TemplateResult;
  summary?: string;
}

function sections(current: View): Sections {
  const { screen } = current;
  // The goals and the score are about the student's own commands, so a solution leaves them out.
  if (playsSolution(current)) {
    const narration = html`<div class="exercise-work">
      ${caption({ title: screen.title })} ${scrollCue()}
    </div>`;
    return { work: html`${solutionScript(current)} ${narration}`, button: leaveSolutionButton() };
  }
  const goals = html`<ul
    class="exercise-goals"
    aria-label=${t('exercise.goals')}
    aria-live="polite"
  >
    ${screen.items.filter(isGoal).map((goal) => goalLine(goal, screen))}
  </ul>`;
  // Checking too early would waste an attempt.
  const isReady = screen.commands || (!screen.moves && unanswered(screen) === 0);
  const top = narratesInPanel(current) ? caption({ title: screen.title }) : task(current);
  return {
    work: html`${top} ${keyed(current.work.draw, work(current))}`,
    status: html`${goals}
      <div aria-live="polite">${keptSolution(current)}</div>
      ${attemptStatus(current)} ${playbackButtons(current)}`,
    button: html`<button
      class=${solved.value || locked.value || !isReady ? 'box' : 'primary'}
      data-action="check"
      @click=${checkAndShow}
    >
      ${t('exercise.check')}
    </button>`,
    summary: summary(current),
  };
}

function programSections(current: View): Sections {
  const brief = html`${task(current)}
  ${current.screen.program!.election ? electionAPI(false) : nothing}`;
  return {
    work: html`<div class="exercise-work">
      ${isTaskBesideEditor(current.screen) ? nothing : brief} ${changeNotices(current)}
      ${programWork(current)} ${hints(current)} ${scrollCue()}
    </div>`,
    status: testProgress(current),
    button: runButton(current, !solved.value || !isTested(current)),
    summary: testSummary(current),
  };
}

export function exercisePanel(current: View): TemplateResult {
  const { variant, part, screen } = current;
  const { work, status, button, summary } = (screen.program ? programSections : sections)(current);
  const failure = html`<p class="error" role="alert">${t('exercise.saveFailed')}</p>`;
  return html`<div
    class="exercise"
    ?data-still=${player.steps.value.length <= 1}
    data-part="${variant.entry.exercise.id}/${part}"
    data-kind=${screen.kind}
  >
    <p class="exercise-context hint">
      ${variant.entry.exercise.parts.length > 1 ? `${partLabel(current, part)} ·` : nothing}
      ${assignment ? assignmentContext() : practiceContext(current)}
    </p>
    ${keyed(variant, work)}
    <div class="exercise-status">
      ${scrollCue()} ${hasUnsavedWork() ? failure : nothing} ${status}
      <div class="exercise-buttons">
        ${button} ${takesCommands(current) ? undoButton(current) : nothing} ${nextLink(current)}
        <span role="status">${summary}</span>
        ${takesCommands(current) && !summary ? html`<b class="step-echo" aria-hidden="true">${player.step.value?.title}</b>` : nothing}
      </div>
    </div>
  </div>`;
}
