// The learner's turn: the buttons on the diagram, the box that explains them, and the way back from
// an alternative. Every result is a recorded step, so nothing here needs the simulator.

import { batch, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Scene } from '../../gen/diagram.ts';
import type { Button, Step } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { currentLesson, goToAnchor } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { type PartButton, requestTarget } from '../../views/cluster/buttons.ts';
import { authoredText } from '../player/authored.ts';
import { isRevealed } from '../presenter/poll.ts';
import { actionWaitsForText, stopWaitingForText } from './cue.ts';
import { isSkipped, markSkipped } from './question.ts';
import { answers } from './storage.ts';

const tried = signal<readonly Button[]>([]);

function lessonSteps(): Step[] {
  return currentLesson.value!.steps;
}

/** Reports whether a step offers an action now. It waits for the question, whose answer it could give away. */
export function offersAction(step: Step): boolean {
  const { id, question, action } = step;
  if (!action || !question) return Boolean(action);
  if (presenterMode.value) return isRevealed(question);
  return Boolean(answers.value[id]) || isSkipped(question);
}

/** Skips the step's question, and offers an action that was waiting for it. Reports whether there is one. */
export function skipToAction(step: Step): boolean {
  const isWaiting = step.action && !offersAction(step);
  if (step.question) markSkipped(step.question);
  if (!isWaiting) return false;
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.step-action')?.focus());
  return true;
}

function choose(button: Button): void {
  batch(() => {
    tried.value = [...tried.value, button];
    goToAnchor(String(button.next));
    player.replay();
  });
  // The button may live on as one of the next step's, which must not inherit the focus.
  document.getElementById('headline')?.focus({ preventScroll: true });
}

/** A button that is a request shows that request's text, and leaves its own label to screen readers. */
function actionButton(button: Button, scene: Scene, isChoice: boolean): TemplateResult {
  const mark = html`${icon('check')}<span class="sr-only">(${t('lesson.tried')})</span>`;
  const request = scene.messages?.find((message) => requestTarget(message) === button.target);
  const label = request
    ? html`<span class="sr-only">${button.label}</span> ${request.text}`
    : button.label;
  return html`<button class="action-button primary" @click=${() => choose(button)}>
    ${isChoice && tried.value.includes(button) ? mark : icon('pointer')} ${label}
  </button>`;
}

/** Returns a function that lists the buttons of a scene. Those that are not offered yet keep their room. */
export function diagramButtons(): (scene: Scene) => PartButton[] {
  // A render must read this itself, because a diagram that has just appeared asks for its buttons only afterward.
  const waitsForText = actionWaitsForText();
  return (scene) => {
    const step = lessonSteps().find((candidate) => candidate.scene === scene);
    if (!step?.action) return [];
    const { buttons } = step.action;
    const isOffered = offersAction(step) && !waitsForText;
    return buttons.map((button) => ({
      ...button,
      content: isOffered ? actionButton(button, scene, buttons.length > 1) : undefined,
    }));
  };
}

/** Focuses the action's first button. Only the cluster view has it, and only once the animation is over. */
function goToButtons(): void {
  stopWaitingForText(); // A screen reader gets here without scrolling.
  player.setView('cluster');
  requestAnimationFrame(async () => {
    await player.seek(Infinity);
    const button = document.querySelector<HTMLElement>('.cluster-buttons button');
    button?.focus({ preventScroll: true });
    button?.scrollIntoView({ block: 'center' });
  });
}

/** Renders a task's box. Its name includes the instruction, so that a screen reader speaks that on focus. */
export function turnBox(title: string, instruction: Content, controls: Content): TemplateResult {
  return html`<div
    class="step-action"
    role="group"
    aria-labelledby="your-turn instruction"
    tabindex="-1"
  >
    <h2 id="your-turn">${title}</h2>
    <div id="instruction">${instruction}</div>
    ${controls}
  </div>`;
}

/** Renders the instruction, and a shortcut to the buttons for readers who cannot see or point at them. */
export function yourTurn(step: Step): Content {
  const { action } = step;
  if (!action || !offersAction(step)) return nothing;
  const shortcut = html`<button class="text-button" data-action="to-diagram" @click=${goToButtons}>
    ${t('lesson.toDiagram')}
  </button>`;
  return turnBox(t('lesson.yourTurn'), authoredText(action.html), shortcut);
}

/** Says where Next leads at the end of an alternative. For any other of the lesson's steps, it is empty. */
export function rejoinText(step: Step, steps: Step[]): string {
  if (!step.origin || steps[steps.indexOf(step) + 1]?.run === step.run) return '';
  const { label } = steps[step.origin - 1]!.action!.buttons[0]!;
  return t('lesson.rejoin', { label });
}

/** Renders that text, and offers the other choices. */
export function rejoinBox(step: Step): Content {
  const text = rejoinText(step, lessonSteps());
  if (!text) return nothing;
  return html`<div class="step-action">
    <p>${text}</p>
    <p class="step-buttons">
      <button
        class="box"
        data-action="choose-again"
        @click=${() => goToAnchor(String(step.origin))}
      >
        ${t('lesson.chooseAgain')}
      </button>
    </p>
  </div>`;
}
