// Marked phrases in the narration. Pointing at one, or focusing it, highlights its part of the diagram.

import { effect, signal } from '@preact/signals-core';
import { player } from '../../state/player.ts';
import { afterRender } from '../../ui/template.ts';

/** The ID of the part that the phrase under the pointer or in focus stands for. */
export const highlightedPart = signal<string | undefined>(undefined);

function partOf(target: EventTarget | null): string | undefined {
  return (target as Element | null)?.closest<HTMLElement>('.phrase')?.dataset.part;
}

export function initPhrases(): void {
  // The handout has the same markup, and there a phrase is plain text.
  afterRender.push(() => {
    for (const phrase of document.querySelectorAll<HTMLElement>('.phrase:not([tabindex])')) {
      phrase.tabIndex = 0;
    }
  });
  for (const type of ['pointerover', 'focusin']) {
    document.addEventListener(type, ({ target }) => {
      highlightedPart.value = partOf(target) ?? partOf(document.activeElement);
    });
  }
  document.addEventListener('focusout', () => {
    highlightedPart.value = undefined;
  });
  // On a phone, the part may have been scrolled out of view.
  document.addEventListener('click', ({ target }) => {
    if (!partOf(target)) return;
    requestAnimationFrame(() =>
      document.querySelector('.cluster-highlight')?.scrollIntoView({ block: 'nearest' }),
    );
  });
  effect(() => {
    if (player.step.value) highlightedPart.value = undefined;
  });
}
