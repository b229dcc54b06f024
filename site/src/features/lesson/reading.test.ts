import assert from 'node:assert/strict';
import { test } from 'node:test';
import { currentLesson, goToAnchor, lessonEntries, returnToLesson } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import { followLink, jumpTo } from '../../testing/lesson.ts';
import { useBrowser } from '../../testing/storage.ts';
import { markCompleted, unreadSteps } from './reading.ts';

const controls: Record<string, () => void> = {
  '>': () => player.next(),
  '<': () => player.back(),
  choose: () => goToAnchor('alternative'),
  detour: () => player.load(lessonEntries.value.map((entry) => ({ ...entry }))),
  return: returnToLesson,
  present: () => (presenterMode.value = !presenterMode.value),
  complete: () => markCompleted(currentLesson.value!),
};

/** Makes moves: one of `controls`, "#c" to load the page at a step, or "c" to jump to it. */
function unreadAfter(moves: string): string {
  useBrowser();
  followLink('sample', 'a');
  for (const move of moves.split(' ')) {
    if (controls[move]) controls[move]();
    else if (move.startsWith('#')) followLink('sample', move.slice(1));
    else jumpTo(move);
  }
  return unreadSteps(currentLesson.value!)
    .map(({ id }) => id)
    .join('');
}

for (const [name, moves, want] of [
  ['links to every step', '#b #c #d #summary', 'abcd'],
  ['jumps over steps', 'c summary b d', 'abcd'],
  ['each mark of the timeline in order', 'b c d summary', ''],
  ['Next on a last step that was looked up', '#d >', 'abc'],
  ['stepping back from an optional step', '#deeper < < < < <', 'abcd'],
  ['a link that was typed with capitals', '#D >', 'abc'],
  ['a step', '>', 'bcd'],
  ['the same step again and again', '> < > < > < >', 'bcd'],
  ['stepping back', '> > < <', 'cd'],
  ['skipping a step', '> d > >', 'bc'],
  ['stepping onto the summary', '> > > >', ''],
  ['choosing an alternative', '> choose', 'cd'],
  ['going on from an alternative', '> choose > > >', ''],
  ['a detour', '> detour > > > return', 'bcd'],
  ['presenting', '> present > > present >', 'bc'],
  ['reading the steps in another order', '#c > > #a > >', ''],
  ['reading a completed lesson again', '> > > > #a >', ''],
  ['marking the lesson as completed', 'summary complete', ''],
] as const) {
  test(`the unread steps after ${name}`, () => assert.equal(unreadAfter(moves), want));
}
