// Plays what a part keeps hidden, and returns to its task.

import type { Screen } from '../../gen/exercise.ts';
import { player } from '../../state/player.ts';
import { promptIndex, show, stepsThrough, type View, view, withView } from './state.ts';

export function hasSecret({ kind, hasFaults }: Screen): boolean {
  return hasFaults || !['goal', 'program'].includes(kind);
}

/** Reports whether the narration takes the task's place, to leave the open controller the room that it needs. */
export function narratesInPanel({ screen, revealed }: View): boolean {
  return revealed && !!(screen.moves?.show ?? screen.show)?.controller?.includes('*');
}

/** Plays what the part has kept hidden. On a phone, the diagram may have scrolled out of view. */
export async function reveal(next: View): Promise<void> {
  const { visible, full, ends, moves } = next.screen;
  const first = visible.script === full.script ? 0 : ends.at(-1)! + 1;
  await show({ ...next, revealed: true }, Math.max(first, moves?.event ?? 0));
  requestAnimationFrame(() => {
    const caption = document.querySelector('.exercise > .step-caption');
    const target = caption ?? document.getElementById('stage');
    target?.scrollIntoView({ block: caption ? 'start' : 'nearest' });
  });
}

/**
 * Moves the focus to the open prompt. A phone shows as much as fits of its first mistake, the rest of it, and its
 * evidence: ZooKeeper for a write, or else the brokers.
 */
export function focusPrompt(): void {
  const stage = document.getElementById('stage')!;
  const isWrite = view.value?.screen.moves?.prompts[promptIndex.value]?.znode;
  stage.scrollIntoView({ block: isWrite ? 'start' : 'end' });
  for (const selector of ['.move-prompt', '.mistake']) {
    stage.querySelector(selector)?.scrollIntoView({ block: 'nearest' });
  }
  document.getElementById('move-question')?.focus({ preventScroll: true });
}

export function setRevealed(revealed: boolean): Promise<boolean> {
  return withView((current) => {
    const next = { ...current, revealed, playback: undefined };
    return revealed ? reveal(next) : show(next);
  });
}

/** Plays the step that contains an event, revealing whatever the part has kept hidden. */
export function showMoment(event: number): void {
  void withView(async (current) => {
    if (hasSecret(current.screen) && (!current.revealed || current.playback)) {
      await show({ ...current, revealed: true, playback: undefined });
    }
    stepsThrough.value = true;
    player.goTo(player.steps.value.findIndex(({ to }) => to >= event));
    player.replay();
    // Where both do not fit, the picture wins over its narration.
    document.querySelector('.exercise-work .step-caption')?.scrollIntoView();
    document.getElementById('stage')!.scrollIntoView({ block: 'nearest' });
  });
}
