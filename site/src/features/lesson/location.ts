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
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { fragmentParameter, linkHidesAnswers } from './link.ts';
import { currentSlider } from './slider.ts';

/** The note that the latest link asks to unfold (note=N, from 1), as a search result does. */
export const linkedNote = signal<{ anchor: string | null; number: number } | undefined>(undefined);

export function stepFragment(hideAnswers = linkHidesAnswers): string {
  const view = player.view.value === 'cluster' ? '' : `&v=${player.view.value}`;
  const selection = currentSlider()?.fragment ?? '';
  return `#s=${lessonEntry.value?.anchor}${selection}${view}${hideAnswers ? '&h=1' : ''}`;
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

/**
 * Opens the linked step, and returns any notice about that link. From then on, the URL follows the
 * player without adding to the history.
 */
export function syncLocation(): string {
  const linkNotice = openFragment();
  addEventListener('hashchange', () => (notice.value = openFragment()));
  effect(() => {
    if (lessonEntry.value) replaceFragment(stepFragment());
  });
  return linkNotice;
}
