// Support for lessons embedded in an iframe (?embed=1).

import { effect } from '@preact/signals-core';
import { html, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import { currentLesson, outlineSteps, stepIndex } from '../../state/cursor.ts';
import { cursorFragment } from '../../state/location.ts';
import { moveCursor } from '../../state/navigation.ts';
import { pause, togglePlayback } from '../../state/playback.ts';
import { playing } from '../../state/settings.ts';
import { viewport } from '../../state/viewport.ts';
import { icon } from '../../ui/icons.ts';

export function embedBar(): TemplateResult {
  const lesson = currentLesson.value!;
  return html`<nav class="presenter-bar embed-bar" aria-label=${t('playback.play')}>
    <b>${lesson.number} · ${lesson.title}</b>
    <button class="icon-button" aria-label=${t('playback.back')} @click=${() => moveCursor(-1)}>
      ${icon('back')}
    </button>
    <button
      class="icon-button"
      aria-label=${playing.value ? t('playback.pause') : t('playback.play')}
      @click=${togglePlayback}
    >
      ${icon(playing.value ? 'pause' : 'run')}
    </button>
    <button class="primary" aria-label=${t('playback.next')} @click=${() => moveCursor(1)}>
      ${icon('next')}
    </button>
    <span class="count"><b>${stepIndex.value + 1}</b> / ${outlineSteps.value.length}</span>
    <a href=${location.pathname + cursorFragment()} target="_blank" rel="noopener"
      >${t('share.openLesson')}</a
    >
  </nav>`;
}

/** Depends only on the width, so that resizing the iframe cannot cause a feedback loop. */
function preferredHeight(width: number): number {
  return width <= 700 ? 720 : Math.round(Math.max(560, Math.min(800, width * 0.56)));
}

/**
 * Pauses playback while the iframe is out of view, and reports the preferred height in pixels to
 * the host page as the message {controllerscope: 'height', height}.
 */
export function initEmbedding(): void {
  effect(() => {
    const height = preferredHeight(viewport.value.width);
    parent.postMessage({ controllerscope: 'height', height }, '*');
  });
  new IntersectionObserver((entries) => {
    if (!entries.at(-1)?.isIntersecting) pause();
  }).observe(document.documentElement);
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) pause();
  });
}
