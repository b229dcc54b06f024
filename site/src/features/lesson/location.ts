// Keeps the URL fragment (#s=ID) and the current step in sync, so that a link reopens the same step.
//
// Other sites keep these links, so a step is named by its ID, which survives a reordering. A number
// and "summary" are accepted too. The other parameters are v (the view), h (hide saved answers),
// note (unfold a note), and value and variant (a slider's selection).

import { effect, signal } from '@preact/signals-core';
import { views } from '../../engine/player.ts';
import { replaceFragment } from '../../lib/fragment.ts';
import { t } from '../../lib/i18n.ts';
import { goToAnchor, lessonEntry, returnToLesson } from '../../state/lesson.ts';
import { moveBy } from '../../state/move.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { fragmentParameter, linkHidesAnswers } from './link.ts';
import { currentSlider } from './slider.ts';
import { answers } from './storage.ts';

/** The note that the latest link asks to unfold (note=N, from 1), as a search result does. */
export const linkedNote = signal<{ anchor: string | null; number: number } | undefined>(undefined);

function fragmentWith(selection: string, hidesAnswers: boolean): string {
  const view = player.view.value === 'cluster' ? '' : `&v=${player.view.value}`;
  return `#s=${lessonEntry.value?.anchor}${selection}${view}${hidesAnswers ? '&h=1' : ''}`;
}

/** Returns the fragment that shows the step as it is on screen. */
export function stepFragment(hidesAnswers = linkHidesAnswers): string {
  return fragmentWith(currentSlider()?.fragment ?? '', hidesAnswers);
}

/** Returns the fragment that shows the step unanswered. A slider's selection would reveal its results. */
export function unansweredFragment(): string {
  return fragmentWith('', true);
}

/** Returns what to tell the reader about the link, or "" if it is valid. */
function openFragment(): string {
  const anchor = fragmentParameter('s');
  const view = views.find((view) => view === fragmentParameter('v')) ?? 'cluster';
  // Going to the step rewrites the fragment.
  const [value, variant] = [fragmentParameter('value'), fragmentParameter('variant')];
  const note = fragmentParameter('note');
  linkedNote.value = note === null ? undefined : { anchor, number: Number(note) };
  if (anchor !== null && goToAnchor(anchor)) {
    player.setView(view);
    return currentSlider()?.restore(value, variant) === false ? t('slider.badLink') : '';
  }
  returnToLesson();
  player.setView(view);
  return anchor === null ? '' : t('error.badLink');
}

/** Follows a link to the lesson that is open. */
function followFragment(): void {
  // During a detour, it is the Back button that leads to the step, and the answers that were given must stay.
  const hasAnswers = lessonEntry.value && Object.keys(answers.value).length > 0;
  // Loading the page again also resets the revealed sliders, skipped questions and tried actions.
  if (fragmentParameter('h') === '1' && (!linkHidesAnswers || hasAnswers)) location.reload();
  else notice.value = moveBy('link', openFragment);
}

/**
 * Opens the linked step, and returns any notice about that link. From then on, the URL follows the
 * player without adding to the history.
 */
export function syncLocation(): string {
  const linkNotice = openFragment();
  addEventListener('hashchange', followFragment);
  effect(() => {
    if (lessonEntry.value) replaceFragment(stepFragment());
  });
  return linkNotice;
}
