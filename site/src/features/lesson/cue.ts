// A button that points to the step's question, action or text while that is below the fold.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { isStacked } from '../../state/viewport.ts';
import { icon } from '../../ui/icons.ts';
import { afterRender } from '../../ui/template.ts';

/** Each kind of task, the most important first, and the part that must be in view for the reader to notice it. */
const tasks = [
  {
    selector: '.step-question:has([data-action=skip], .poll)',
    part: '.answer-option, input, button',
    label: () => t('lesson.questionBelow'),
  },
  {
    selector: '.step-action:not(.slider-readout)',
    part: 'p',
    label: () => t('lesson.yourTurn'),
  },
  // Beside the diagram, the narration's shadow says as much.
  {
    selector: '.narration-content > .step-text',
    part: 'p:last-of-type',
    label: () => t('shell.more'),
    applies: isStacked,
  },
];

const hiddenTask = signal<(typeof tasks)[number] | undefined>(undefined);

function findHiddenTask(): void {
  const fold = document.querySelector('.player')?.getBoundingClientRect().bottom ?? Infinity;
  hiddenTask.value = tasks.find(({ selector, part, applies = () => true }) => {
    const box = document.querySelector(`${selector} :is(${part})`)?.getBoundingClientRect();
    return applies() && box && Math.floor(box.bottom) > fold;
  });
}

export function initTaskCue(): void {
  // The diagram's height, and with it the narration's position, can change without a render.
  const observer = new ResizeObserver(findHiddenTask);
  afterRender.push(() => {
    for (const area of document.querySelectorAll('.player, #stage')) observer.observe(area);
    findHiddenTask();
  });
  for (const type of ['scroll', 'toggle']) document.addEventListener(type, findHiddenTask, true);
}

export function taskCue(): TemplateResult | undefined {
  const task = hiddenTask.value;
  if (!task) return undefined;
  const reveal = (): void => {
    const element = document.querySelector(task.selector)!;
    // The button is about to go, and must not take the focus with it.
    const control = element.querySelector<HTMLElement>('button:not(.step-text *), input');
    (control ?? element.closest<HTMLElement>('.narration-content'))?.focus({ preventScroll: true });
    element.scrollIntoView({ block: 'nearest' });
  };
  return html`<button class="primary task-cue" @click=${reveal}>
    ${task.label()} ${icon('chevron')}
  </button>`;
}
