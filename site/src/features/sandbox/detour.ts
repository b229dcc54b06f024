// Runs the sandbox inside a lesson, starting from the step on the screen. Lessons load this module
// only when the reader chooses "Try it yourself".

import { effect } from '@preact/signals-core';
import { html } from 'lit-html';
import type { Inputs } from '../../engine/client.ts';
import type { PlayerStep } from '../../engine/player.ts';
import type { SliderRun } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { closeSession, openImmediately, pinShow, session } from '../../session/session.ts';
import { askBeforeLeaving } from '../../session/unsaved.ts';
import {
  currentLesson,
  type LessonEntry,
  lessonEntry,
  returnToLesson,
} from '../../state/lesson.ts';
import type { PlayerSlots } from '../player/layout.ts';
import { invitation } from './invitation.ts';
import { sandboxSlots } from './slots.ts';
import { addToolShortcuts } from './tools.ts';

export { mayShare } from './secrets.ts';

addToolShortcuts();
askBeforeLeaving();

// The outline and the browser's Back button also lead back to the lesson.
effect(() => {
  if (lessonEntry.value) closeSession();
});

export function startDetour({ run, to, scene, step, isHeld }: LessonEntry): void {
  const { setup, script } = currentLesson.value!.runs[run!]!;
  // A pinned picture is drawn anew, without the step's messages.
  const picture = step.pinned ? { ...scene, messages: [] } : scene;
  const text = [t('tryIt.about'), ...(isHeld ? [t('tryIt.held')] : []), ...invitation(picture)];
  open({ setup, script, seed: 1 }, { at: to, scene, title: t('tryIt.start'), text });
  if (step.pinned) pinShow(step.pinned);
}

/** Opens the run behind a point of a slider's chart, at the moment that the diagram shows. */
export function startSliderDetour({ last, scene, setup, script, seed }: SliderRun): void {
  const text = [t('slider.stopped'), ...invitation(scene)];
  open({ setup, script, seed }, { at: last, scene, title: t('tryIt.start'), text });
}

function open(
  inputs: Inputs,
  opening: { at: number; scene: PlayerStep['scene']; title: string; text: string[] },
): void {
  // With a history entry of its own, the browser's Back button returns to the step.
  history.pushState(null, '', `${location.hash}&try`);
  openImmediately(inputs, {
    opening: { ...opening, label: t('sandbox.title') },
    foldsWarnings: true,
    isRestorable: true,
  });
}

export function detourSlots(): Partial<PlayerSlots> {
  if (!session.value) return {};
  const back = html`<button class="text-button" data-action="leave" @click=${returnToLesson}>
    ← ${t('tryIt.leave')}
  </button>`;
  return { ...sandboxSlots(), pinned: back };
}
