// A button that points to the step's question or action while that is below the fold.

import { signal } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { icon } from '../../ui/icons.ts';
import { afterRender } from '../../ui/template.ts';

/** A task counts as seen once this much of it is in view, in pixels: the prompt and an option. */
const SEEN_HEIGHT = 120;

const hiddenTask = signal<Element | undefined>(undefined);

function findHiddenTask(): void {
  const fold = document.querySelector('.player')?.getBoundingClientRect().bottom ?? Infinity;
  const tasks = document.querySelectorAll(
    '.step-question:has([data-action=skip], .poll), .step-action',
  );
  hiddenTask.value = [...tasks].find((task) => {
    const { top, height } = task.getBoundingClientRect();
    return Math.floor(top + Math.min(height, SEEN_HEIGHT)) > fold;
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
    task.scrollIntoView({ block: 'nearest' });
    task.querySelector<HTMLElement>('button, input')?.focus({ preventScroll: true });
  };
  return html`<button class="primary task-cue" @click=${reveal}>
    ${t(task.matches('.step-action') ? 'lesson.yourTurn' : 'lesson.questionBelow')}
    ${icon('chevron')}
  </button>`;
}
