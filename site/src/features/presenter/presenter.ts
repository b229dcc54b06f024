// Presenter mode: an enlarged view for projectors, with its own toolbar and a pointer highlight.

import { effect } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Lesson } from '../../engine/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import {
  activeBranch,
  askedStep,
  currentLesson,
  outlineSteps,
  stepIndex,
} from '../../state/cursor.ts';
import { moveCursor } from '../../state/navigation.ts';
import { openInspector } from '../../state/panels.ts';
import { answersHidden, presenterMode, screenBlanked } from '../../state/settings.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import { openSpeakerNotes } from './notes.ts';
import { bindPollShortcuts, poll, revealAnswer } from './poll.ts';

/** Returns a URL for the current step that an audience can type. */
function shortURL(number: number): string {
  const { host, pathname } = new URL(
    `${pageConfig.home}l/${number}/${stepIndex.value + 1}`,
    location.href,
  );
  return host + pathname;
}

export function presenterBar(): TemplateResult {
  const lesson = currentLesson.value;
  return html`${poll()}
    <nav class="presenter-bar" aria-label=${t('playback.play')}>
      <div class="where">
        <b>${lesson ? `${lesson.number} · ${lesson.title}` : ''}</b>${stepURL(lesson)}
      </div>
      <button class="icon-button" aria-label=${t('playback.back')} @click=${() => moveCursor(-1)}>
        ${icon('back')}
      </button>
      ${advanceButton()}<span class="count"
        ><b>${stepIndex.value + 1}</b> / ${outlineSteps.value.length}</span
      ><span class="space"></span>
      <button
        class="plain"
        @click=${() => {
          screenBlanked.value = true;
        }}
      >
        ${t('presenter.blank')} <kbd>B</kbd>
      </button>
      <button
        class="plain"
        aria-pressed=${answersHidden.value}
        @click=${() => {
          answersHidden.value = !answersHidden.value;
        }}
      >
        ${t('presenter.hideAnswers')} <kbd>H</kbd>
      </button>
      <button class="plain" @click=${openSpeakerNotes}>
        ${t('presenter.notes')} <kbd>⇧N</kbd>
      </button>
      ${whatIfButton()}
      <button
        class="plain"
        @click=${() => {
          presenterMode.value = false;
        }}
      >
        ${t('shell.close')} <kbd>P</kbd>
      </button>
    </nav>`;
}

function stepURL(lesson: Lesson | undefined): Content {
  if (!lesson || activeBranch.value) return nothing;
  return html`<code
    ><span class="sr-only">${t('presenter.shortURL')} </span>${shortURL(lesson.number)}</code
  >`;
}

function advanceButton(): TemplateResult {
  if (askedStep.value) {
    return html`<button class="primary" @click=${revealAnswer}>
      ${t('presenter.reveal')} <kbd>R</kbd>
    </button>`;
  }
  return html`<button class="primary" @click=${() => moveCursor(1)}>
    ${icon('next')} ${t('playback.next')}
  </button>`;
}

function whatIfButton(): Content {
  if (askedStep.value) return nothing;
  return html`<button
    class="box"
    @click=${() => {
      presenterMode.value = false;
      openInspector('whatif');
    }}
  >
    ${icon('fork')} ${t('branch.whatIf')}
  </button>`;
}

/** The size in CSS pixels of the layout that is scaled to fill the window. */
const [layoutWidth, layoutHeight] = [864, 540];

/** Scales the page. Projectors wash out dark colors, so the theme defaults to light. */
function applyZoom(): void {
  const root = document.documentElement;
  const on = presenterMode.value;
  root.toggleAttribute('data-projector', on);
  root.style.setProperty(
    '--zoom',
    String(Math.max(1, Math.min(innerWidth / layoutWidth, innerHeight / layoutHeight))),
  );
  if (on && !root.dataset.theme) {
    root.dataset.theme = root.dataset.presenterTheme = 'light';
  } else if (!on && root.dataset.presenterTheme) {
    delete root.dataset.presenterTheme;
    delete root.dataset.theme;
  }
}

const halo = document.createElement('div');

function moveHalo(e: PointerEvent): void {
  halo.style.setProperty('--x', `${e.clientX}px`);
  halo.style.setProperty('--y', `${e.clientY}px`);
  halo.classList.toggle('shown', e.pointerType === 'mouse' && e.type !== 'pointerleave');
}

function pulseHalo(e: PointerEvent): void {
  moveHalo(e);
  halo.classList.remove('pressed');
  void halo.offsetWidth; // Force a reflow to restart the animation.
  halo.classList.add('pressed');
}

export function blankScreen(): Content {
  if (!screenBlanked.value) return nothing;
  return html`<div class="blank" role="status">${screenReaderText(t('presenter.blanked'))}</div>`;
}

/** Shows the pointer highlight and returns a function that removes it. */
function attachHalo(): () => void {
  const listeners = new AbortController();
  const options = { signal: listeners.signal };
  const page = document.documentElement;
  page.addEventListener('pointermove', moveHalo, options);
  page.addEventListener('pointerleave', moveHalo, options);
  page.addEventListener('pointerdown', pulseHalo, options);
  document.body.append(halo);
  return () => {
    listeners.abort();
    halo.remove();
  };
}

export function initPresenterMode(): void {
  halo.className = 'halo';
  halo.setAttribute('aria-hidden', 'true');
  effect(() => (presenterMode.value ? attachHalo() : undefined));
  effect(applyZoom);
  effect(bindPollShortcuts);
  addEventListener('resize', applyZoom);
}
