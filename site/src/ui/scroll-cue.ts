// A button at the bottom edge of a scrolling pane, shown while the pane has more content below.
//
// End every pane that can scroll with `scrollCue()`. Many systems hide their scroll bars, so a
// reader could otherwise miss the rest of its content.

import { html, type TemplateResult } from 'lit-html';
import { t } from '../lib/i18n.ts';
import { icon } from './icons.ts';
import { prefersReducedMotion } from './reduced-motion.ts';
import { afterRender } from './template.ts';

/** A pane may hide this many pixels without a cue, because they are only padding. */
const slack = 16;

function scrollingPane(cue: Element): Element | undefined {
  for (let box = cue.parentElement; box; box = box.parentElement) {
    if (getComputedStyle(box).overflowY === 'auto') return box;
  }
  return undefined;
}

function updateCues(): void {
  for (const cue of document.querySelectorAll('.scroll-cue')) {
    const pane = scrollingPane(cue);
    const below = pane ? pane.scrollHeight - pane.clientHeight - pane.scrollTop : 0;
    cue.toggleAttribute('data-more', below > slack);
  }
}

function scrollDown(e: Event): void {
  const pane = scrollingPane(e.currentTarget as Element)!;
  const behavior = prefersReducedMotion() ? 'instant' : 'smooth';
  pane.scrollBy({ top: pane.clientHeight / 2, behavior });
}

// A diagram can change the height of its pane's content without a render.
const sizes = new ResizeObserver(updateCues);
afterRender.push(() => {
  sizes.disconnect();
  for (const cue of document.querySelectorAll('.scroll-cue')) {
    for (const box of scrollingPane(cue)?.children ?? []) sizes.observe(box);
  }
  updateCues();
});
addEventListener('scroll', updateCues, { capture: true, passive: true });
addEventListener('toggle', updateCues, { capture: true });

/** Renders the cue as the last child of a pane. Keyboards and screen readers do not need it. */
export function scrollCue(): TemplateResult {
  return html`<div class="scroll-cue" aria-hidden="true">
    <button tabindex="-1" @click=${scrollDown}>${t('shell.more')} ${icon('chevron')}</button>
  </div>`;
}
