// Presenter mode: large type for projectors, a pointer highlight, and switches that blank the screen
// or hide the narration. A tab stays in it from page to page, until the presenter leaves it.

import { batch, effect, type Signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { t } from '../../lib/i18n.ts';
import * as storage from '../../lib/storage.ts';
import {
  narrationHidden,
  onSecondSlide,
  presenterMode,
  screenBlanked,
} from '../../state/presenter.ts';
import { screenReaderText } from '../../ui/controls.ts';
import type { Content } from '../../ui/template.ts';
import { addShortcuts } from '../keyboard/shortcuts.ts';

function toggle(setting: Signal<boolean>): () => void {
  return () => {
    setting.value = !setting.value;
  };
}

export function presenterMenu(): TemplateResult {
  const tools = html`<button @click=${toggle(screenBlanked)}>${t('presenter.blank')}</button>
    <button @click=${toggle(narrationHidden)}>${t('presenter.toggleNarration')}</button>`;
  return html`<button data-action="present" @click=${toggle(presenterMode)}>
      ${t(presenterMode.value ? 'presenter.exit' : 'presenter.mode')}
    </button>
    ${presenterMode.value ? tools : nothing}`;
}

export function presenterOverlay(): Content {
  if (!screenBlanked.value) return nothing;
  return html`<div class="blank" role="status" @click=${toggle(screenBlanked)}>
    ${screenReaderText(t('presenter.blanked'))}
  </div>`;
}

function unblank(e: KeyboardEvent): void {
  if (!screenBlanked.value) return;
  screenBlanked.value = false;
  e.preventDefault();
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

/** Restyles the page and returns a function that restores it. */
function enterPresenterMode(): () => void {
  const { dataset } = document.documentElement;
  const removeHalo = attachHalo();
  const followsSystemTheme = !dataset.theme;
  dataset.presenting = '';
  dataset.theme ??= 'light'; // Projectors wash out dark colors.
  return () => {
    removeHalo();
    narrationHidden.value = false;
    delete dataset.presenting;
    if (followsSystemTheme && dataset.theme === 'light') delete dataset.theme;
  };
}

/** Goes on to the second slide of a step that has one. Reports whether the first was on screen. */
export function showSecondSlide(): boolean {
  if (!presenterMode.value || onSecondSlide.value) return false;
  onSecondSlide.value = true;
  return true;
}

/** What a tab keeps of the switches. It is "" outside presenter mode. */
function currentMode(): '' | 'on' | 'narrationHidden' {
  if (!presenterMode.value) return '';
  return narrationHidden.value ? 'narrationHidden' : 'on';
}

function restoreMode(): void {
  const saved = storage.readTab('presenter');
  batch(() => {
    presenterMode.value = saved !== '';
    narrationHidden.value = saved === 'narrationHidden';
  });
}

/** Applies a link's ?present=1, and removes it so that reloading cannot undo a later choice. */
function followLinkedMode(): void {
  const url = new URL(location.href);
  if (url.searchParams.get('present') !== '1') return;
  storage.writeTab('presenter', storage.readTab('presenter') || 'on');
  url.searchParams.delete('present');
  history.replaceState(history.state, '', url);
}

/** Sets the switches as the tab or its link has them. A page calls it early if what it opens depends on them. */
export function restorePresenterMode(): void {
  followLinkedMode();
  restoreMode();
}

function keepModeInTab(): void {
  restorePresenterMode();
  effect(() => storage.writeTab('presenter', currentMode()));
  // Back can bring a page out of the browser's cache, in the mode that it had then.
  addEventListener('pageshow', restoreMode);
}

export function initPresenterMode(): void {
  halo.className = 'halo';
  keepModeInTab();
  effect(() => (presenterMode.value ? enterPresenterMode() : undefined));
  onSecondSlide.subscribe((on) =>
    document.documentElement.toggleAttribute('data-second-slide', on),
  );
  addEventListener('keydown', unblank, { capture: true });
  const when = (): boolean => presenterMode.value;
  addShortcuts(
    { keys: ['p'], description: 'presenter.mode', run: toggle(presenterMode) },
    { keys: ['Escape'], description: 'presenter.exit', when, run: toggle(presenterMode) },
    { keys: ['b'], description: 'presenter.blank', when, run: toggle(screenBlanked) },
    { keys: ['h'], description: 'presenter.toggleNarration', when, run: toggle(narrationHidden) },
  );
}
