// Marked phrases in the narration. Pointing at one, or focusing it, highlights its part of the diagram.
// It lights up while that part acts, and selecting it replays that.

import { effect, signal, untracked } from '@preact/signals-core';
import { player } from '../../state/player.ts';
import { afterRender } from '../../ui/template.ts';
import type { Diagram } from '../../views/cluster/diagram.ts';
import { lastFrameOf, momentsOf } from './stops.ts';

/** The ID of the part that the phrase under the pointer or in focus stands for. */
export const highlightedPart = signal<string | undefined>(undefined);

function partOf(target: EventTarget | null): string | undefined {
  if (!(target instanceof Element)) return undefined;
  return target.closest<HTMLElement>('.phrase')?.dataset.part;
}

export function initPhrases(diagram: Diagram): void {
  const momentsAt = (target: EventTarget | null) => {
    const [scene, part] = [diagram.shownScene.value, partOf(target)];
    return scene && part && player.view.value === 'cluster' ? momentsOf(scene, part) : [];
  };
  // The handout has the same markup, and there a phrase is plain text.
  const update = (): void => {
    const timeMs = diagram.timeMs.value;
    for (const phrase of document.querySelectorAll<HTMLElement>('.phrase')) {
      const moments = momentsAt(phrase);
      const isActing = moments.some(({ startMs, endMs }) => startMs <= timeMs && timeMs < endMs);
      phrase.tabIndex = 0;
      phrase.role = moments.length > 0 ? 'button' : null;
      phrase.classList.toggle('is-acting', isActing);
    }
  };
  effect(update);
  afterRender.push(() => untracked(update));
  const replay = (e: Event): void => {
    const moments = momentsAt(e.target);
    if (moments.length === 0) return;
    e.preventDefault();
    void player.seek(lastFrameOf(moments.at(-1)!), moments[0]!.startMs);
  };
  document.addEventListener('click', replay);
  document.addEventListener('keydown', (e) => (e.key === 'Enter' || e.key === ' ') && replay(e));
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
