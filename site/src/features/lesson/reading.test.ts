import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  currentLesson,
  goToAnchor,
  lessonEntries,
  lessonEntry,
  returnToLesson,
} from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { presenterMode } from '../../state/presenter.ts';
import { placeIn, savedProgress } from '../../state/progress.ts';
import { dragTo, followLink, followLinkInPage, jumpTo, mainPath } from '../../testing/lesson.ts';
import { useBrowser } from '../../testing/storage.ts';
import { markCompleted, recordAnswer, unreadSteps } from './reading.ts';

const controls: Record<string, () => void> = {
  '>': () => player.next(),
  '<': () => player.back(),
  choose: () => goToAnchor('alternative'),
  detour: () => player.load(lessonEntries.value.map((entry) => ({ ...entry }))),
  return: returnToLesson,
  present: () => (presenterMode.value = !presenterMode.value),
  answer: () => recordAnswer(lessonEntry.value!.step.id),
  complete: () => markCompleted(currentLesson.value!),
};

/**
 * Makes moves: one of `controls`, "c" to click a step's mark, "~c" to drag to it, "?c" to follow a link to it in the
 * page, "#c" to load the page at it, or "other#c" to do that in another lesson.
 */
function make(moves: string): void {
  useBrowser();
  followLink('sample', 'a');
  for (const move of moves.split(' ')) {
    const [lesson, linked] = move.split('#');
    if (controls[move]) controls[move]();
    else if (linked) followLink(lesson || 'sample', linked);
    else if (move.startsWith('~')) dragTo(move.slice(1));
    else if (move.startsWith('?')) followLinkInPage(move.slice(1));
    else jumpTo(move);
  }
}

function unreadAfter(moves: string): string {
  make(moves);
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
  ['a drag to the summary', '~summary', 'abcd'],
  ['a link to each next step', '?b ?c ?d ?summary', 'abcd'],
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

/** Returns what Continue opens. */
function placeAfter(moves: string): string {
  make(moves);
  const { last, lessons } = savedProgress({});
  if (!last) return 'nothing';
  const { step, aside } = placeIn(mainPath, lessons[last]);
  return `${last} ${lessons[last]!.completed ? 'completed' : (aside ?? step)}`;
}

for (const [name, moves, want] of [
  ['arriving', '#a #c', 'nothing'],
  ['an answer', '> > answer', 'sample c'],
  ['an answer at a linked step', '#b answer', 'sample b'],
  ['reading on from a linked question', '#b answer >', 'sample c'],
  ['one step from a link', '#b >', 'nothing'],
  ['two steps from a link', '#b > >', 'sample d'],
  ['jumps from a link', '#c b d ~summary', 'nothing'],
  ['skipping a step', '> d', 'sample d'],
  ['stepping back', '> > <', 'sample b'],
  ['a drag to the summary', '~summary', 'sample summary'],
  ['a search result that is the next step', '> ?c', 'sample b'],
  ['a search result that is the summary', '> > > ?summary', 'sample d'],
  ['one step from a search result', '> ?c >', 'sample b'],
  ['a search result, and a link back', '> ?d ?b >', 'sample c'],
  ['a reload at the place', '> #b >', 'sample c'],
  ['a look at another lesson', '> other#b >', 'sample b'],
  ['starting another lesson', '> other#a >', 'other b'],
  ['coming back to the first lesson', '> other#a > #b <', 'sample a'],
  ['choosing an alternative', '> choose', 'sample alternative'],
  ['a reload in an alternative', '> choose #alternative >', 'sample c'],
  ['a look at an earlier step', '> > > a', 'sample d'],
  ['reading on from an earlier step', '> > > a > >', 'sample c'],
  ['a look back, and a jump to the place again', '> > a c >', 'sample d'],
  ['a look at the summary', '> summary', 'sample b'],
  ['an answer in an optional step', '> deeper answer', 'sample deeper'],
  ['a detour', '> detour > > return', 'sample b'],
  ['presenting', '> present > > present <', 'sample b'],
  ['completing a lesson', '> other#a > > > >', 'other completed'],
  ['marking a lesson as completed', '> other#summary complete', 'other completed'],
  ['reading a completed lesson again', 'other#a > > > > #a > other#a > > answer', 'sample b'],
] as const) {
  test(`the place after ${name}`, () => assert.equal(placeAfter(moves), want));
}
