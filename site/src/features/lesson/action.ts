// The learner's turn: the buttons on the diagram, the box that explains them, and the way back from
// an alternative. Every result is a recorded step, so nothing here needs the simulator.

import { batch, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Button, Step } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { currentLesson, goToAnchor, lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import type { PartButton } from '../../views/cluster/annotations.ts';
import { authoredText } from '../player/authored.ts';

const tried = signal<readonly Button[]>([]);

function lessonSteps(): Step[] {
  return currentLesson.value!.steps;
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

function actionButton(button: Button, style: 'primary' | 'box', isChoice: boolean): TemplateResult {
  const mark = html`${icon('check')}<span class="sr-only">(${t('lesson.tried')})</span>`;
  return html`<button
    class="action-button ${style}"
    title=${button.line}
    @click=${() => choose(button)}
  >
    ${isChoice && tried.value.includes(button) ? mark : icon('pointer')} ${button.label}
  </button>`;
}

export function diagramButtons(): PartButton[] {
  const buttons = lessonEntry.value?.step.action?.buttons ?? [];
  return buttons.map((button) => ({
    target: button.target,
    button: actionButton(button, 'primary', buttons.length > 1),
  }));
}

/** Renders the instruction. "Do it for me" makes only the first choice, so the box offers them all. */
export function yourTurn({ action }: Step): Content {
  if (!action) return nothing;
  const choices = html`<p class="step-buttons">
    ${action.buttons.map((button) => actionButton(button, 'box', true))}
  </p>`;
  return html`<div class="step-action" role="group" aria-labelledby="your-turn">
    <h2 id="your-turn">${t('lesson.yourTurn')}</h2>
    ${authoredText(action.html)} ${action.buttons.length > 1 ? choices : nothing}
  </div>`;
}

/** Names the action that led to a step, with its script line. */
export function actionEcho(step: Step): Content {
  const steps = lessonSteps();
  const button = steps
    .flatMap(({ action }) => action?.buttons ?? [])
    .find(({ next }) => steps[next - 1] === step);
  if (!button) return nothing;
  return html`<p class="action-echo">
    ${icon('run')} <b>${step.origin ? step.newRun : button.label}</b> <code>${button.line}</code>
  </p>`;
}

/** Tells the reader at the end of an alternative where Next leads, and offers the other choices. */
export function rejoinBox(step: Step): Content {
  const steps = lessonSteps();
  if (!step.origin || steps[steps.indexOf(step) + 1]?.run === step.run) return nothing;
  const { label } = steps[step.origin - 1]!.action!.buttons[0]!;
  return html`<div class="step-action">
    <p>${t('lesson.rejoin', { label })}</p>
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
