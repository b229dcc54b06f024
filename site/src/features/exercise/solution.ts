// Plays a built-in exercise's solution in practice. It is only a playback, and never part of the
// student's work, so it must bypass grading.ts, which would save its points.

import { html, nothing, type TemplateResult } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import type { Content } from '../../ui/template.ts';
import { assignment, isOpenHomework } from './assignment.ts';
import { setRevealed } from './playback.ts';
import { emptyWork } from './rules/record.ts';
import { show, type View, withView } from './state.ts';

export function playsSolution({ screen, revealed, playback }: View): boolean {
  return revealed && !!playback && !!screen.publicSolution;
}

/** The button that had the focus is about to disappear. On a phone, the brokers may be out of view. */
function startAtTask(): void {
  requestAnimationFrame(() => {
    document.querySelector<HTMLElement>('.exercise-task')?.focus();
    document.querySelector('#stage .cluster-node')?.scrollIntoView({ block: 'center' });
  });
}

async function playSolution(current: View): Promise<void> {
  const { variant, part, screen } = current;
  const work = { ...emptyWork, draw: current.work.draw, commands: screen.publicSolution! };
  const { full, ends } = await engine.presentPart(
    variant.identity,
    variant.entry.exercise,
    part,
    work,
  );
  await show({ ...current, revealed: true, playback: full }, ends[0]! + 1);
  startAtTask();
}

export function solutionButton({ screen, variant, part }: View): Content {
  if (assignment || !screen.commands || !screen.publicSolution) return nothing;
  // The variants of a part differ in little more than broker IDs, so its solution could be copied.
  if (isOpenHomework(variant.entry, part)) {
    return html`<p class="hint" tabindex="-1">${t('exercise.solution.withheld')}</p>`;
  }
  return html`<button
    class="text-button"
    data-action="solution"
    @click=${() => withView(playSolution)}
  >
    ${t('exercise.solution.play')}
  </button>`;
}

/** Takes the task's place, which stays in view on a phone. */
export function solutionScript({ screen }: View): TemplateResult {
  return html`<section
    class="exercise-task exercise-solution"
    tabindex="0"
    data-keeps-scroll
    aria-labelledby="task-title"
  >
    <h2 id="task-title">${t('exercise.solution.title')}</h2>
    <ol>
      ${screen.publicSolution!.map((command) => html`<li>${command}</li>`)}
    </ol>
    <p class="hint">${t('exercise.solution.unscored')}</p>
    ${scrollCue()}
  </section>`;
}

export function leaveSolutionButton(): TemplateResult {
  const leave = (): Promise<void> => setRevealed(false).then(startAtTask);
  return html`<button class="primary" data-action="task" @click=${leave}>
    ${t('exercise.backToTask')}
  </button>`;
}
