// Points to the step's question, action or text while that is below the fold. In the stacked layout, the main
// button does so until the reader has seen it all, and the buttons on the diagram wait for the text. Otherwise,
// and for a presenter, the cue is a button of its own.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import type { PlayerStep } from '../../engine/player.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import { isStacked } from '../../state/viewport.ts';
import { icon } from '../../ui/icons.ts';
import { afterRender } from '../../ui/template.ts';
import type { Cue } from '../player/controls.ts';
import { fit } from '../player/fit.ts';
import { forgetHiddenQuestion, markSeen, scrollToUnread, unreadParts } from './unread.ts';

const stepText = '.narration-content > .step-text';
/** The "Your turn" box of a step that has buttons on the diagram. */
const actionBox = '.step-action:has([data-action=to-diagram])';

/** Each kind of task, the most important first, and its parts, the last of which must be in view. */
const tasks = [
  {
    selector: '.step-question:has([data-action=skip], .poll)',
    parts: '.answer-option, input',
    label: () => t('lesson.questionBelow'),
  },
  {
    selector: '.step-action:not(.slider-readout)',
    parts: 'p',
    label: () => t('lesson.yourTurn'),
  },
  // Beside the diagram, the narration's shadow says as much.
  {
    selector: stepText,
    parts: 'p',
    label: () => t('shell.more'),
    applies: isStacked,
  },
];

type Task = (typeof tasks)[number];

const hiddenTask = signal<Task | undefined>(undefined);

/** The latest step whose action has stopped waiting for the text. */
const introducedStep = signal<PlayerStep | undefined>(undefined);

/** The step in the document. The player is ahead of it until the next frame. */
let rendered: PlayerStep | undefined;

function isCueInMainButton(): boolean {
  return isStacked() && !presenterMode.value;
}

/** Reports whether the diagram must hold back its buttons, which would lead away from a text that is still unread. */
export function actionWaitsForText(): boolean {
  return isCueInMainButton() && introducedStep.value !== player.step.value;
}

/** Lets the diagram offer the current step's buttons. */
export function stopWaitingForText(): void {
  introducedStep.value = player.step.value;
}

function isAnyIn(parts: Element[], selector: string): boolean {
  return parts.some((part) => part.closest(selector));
}

/** Either the text or the "Your turn" box introduces an action. Reports whether both are among the unread parts. */
function lacksIntroduction(unread: Element[]): boolean {
  return isAnyIn(unread, stepText) && isAnyIn(unread, actionBox);
}

function taskBelowFold(): Task | undefined {
  const fold = document.querySelector('.player')?.getBoundingClientRect().bottom ?? Infinity;
  return tasks.find(({ selector, parts, applies = () => true }) => {
    const last = [...document.querySelectorAll(`${selector} :is(${parts})`)].at(-1);
    return applies() && last && Math.floor(last.getBoundingClientRect().bottom) > fold;
  });
}

/** Feedback and a slider's results count as text. A running simulation has a log instead of steps to read. */
function unreadTask(): Task | undefined {
  if (!rendered || player.beats || !document.querySelector('.player')) return undefined;
  forgetHiddenQuestion(rendered);
  const unread = unreadParts(rendered);
  if (unread.length === 0) return undefined;
  const due = lacksIntroduction(unread)
    ? unread.filter((part) => !part.closest(actionBox))
    : unread;
  return tasks.find(({ selector }) => isAnyIn(due, selector)) ?? tasks.at(-1);
}

function findHiddenTask(): void {
  hiddenTask.value = isCueInMainButton() ? unreadTask() : taskBelowFold();
  // Until the frame is painted, a new step may still have the previous one's picture and scroll position.
  setTimeout(() => {
    if (!rendered || rendered !== player.step.value || !isCueInMainButton()) return;
    markSeen(rendered);
    const hasAction = document.querySelector(actionBox) !== null;
    if (hasAction && !lacksIntroduction(unreadParts(rendered))) stopWaitingForText();
  });
}

export function initTaskCue(): void {
  // The diagram's height, and with it the narration's position, can change without a render.
  const observer = new ResizeObserver(findHiddenTask);
  afterRender.push(() => {
    rendered = player.step.value;
    for (const area of document.querySelectorAll('.player, #stage')) observer.observe(area);
    // The callbacks that follow scroll to the start of a new step.
    queueMicrotask(findHiddenTask);
  });
  for (const type of ['scroll', 'toggle']) document.addEventListener(type, findHiddenTask, true);
}

/** Returns what the main button does instead of Next, if anything. */
export function mainButtonCue(): Cue | undefined {
  const task = hiddenTask.value;
  if (!task || !isCueInMainButton()) return undefined;
  const follow = (): void => {
    player.pause();
    // Otherwise, Next would seem to do nothing, because it would finish an animation that is out of view.
    if (player.display?.playing) player.display.finish();
    // The last frame can have another height. Fitting it any later would undo the scroll.
    fit();
    scrollToUnread(rendered!);
  };
  return { label: task.label(), follow };
}

export function taskCue(): TemplateResult | undefined {
  const task = hiddenTask.value;
  if (!task || isCueInMainButton()) return undefined;
  // Beside the diagram, a presenter's text shrinks to fit, and the cue would take the room that it needs.
  if (presenterMode.value && !isStacked()) return undefined;
  const reveal = (): void => {
    const element = document.querySelector(task.selector)!;
    // The button is about to go, so it hands over the focus. An input would open a phone's keyboard.
    element.closest<HTMLElement>('[tabindex]')?.focus({ preventScroll: true });
    element.scrollIntoView({ block: 'nearest' });
  };
  return html`<button class="primary task-cue" @click=${reveal}>
    ${task.label()} ${icon('chevron')}
  </button>`;
}
