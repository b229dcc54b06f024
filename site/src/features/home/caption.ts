// The caption of the home page's cluster, which is an excerpt from the simulator's narration.

import { computed, untracked } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import type { PlayerStep } from '../../engine/player.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { crashCard, engineStatus } from '../../ui/engine-status.ts';
import type { Content } from '../../ui/template.ts';
import { hasPendingClick } from './buttons.ts';

export function captionText({ title, text }: PlayerStep): string {
  return `${title} ${text}`;
}

export function caption(): Content {
  // When a run grows, a step can stay the same while its title counts seconds.
  const step = player.steps.value[player.index.value]!;
  const crash = crashCard();
  if (crash) return crash;
  const loading = engineStatus(hasPendingClick());
  if (loading !== nothing) return loading;
  if (notice.value) return html`<p class="error" role="alert">${notice.value}</p>`;
  return html`<b data-kind=${step.kind ?? nothing}>${step.title}</b> ${step.body()}`;
}

/** The caption for screen readers. It changes once per step, even if the step counts seconds. */
export const announcement = computed(() =>
  player.index.value === 0 ? '' : untracked(() => captionText(player.step.value!)),
);
