import assert from 'node:assert/strict';
import { test } from 'node:test';
import { currentLesson } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { followLink, jumpTo } from '../../testing/lesson.ts';
import { useBrowser } from '../../testing/storage.ts';
import { firstUnreadStep, trackSteps } from './reading.ts';

/** Makes moves: ">" is Next, "<" is Back, "+" is a key press on the timeline, "#c" a link and "c" a jump. */
function unreadAfter(moves: string): string {
  useBrowser();
  trackSteps();
  followLink('sample', 'a');
  for (const move of moves.split(' ')) {
    if (move === '>') player.next();
    else if (move === '<') player.back();
    else if (move === '+') player.stepTo(player.index.value + 1);
    else if (move.startsWith('#')) followLink('sample', move.slice(1));
    else jumpTo(move);
  }
  return firstUnreadStep(currentLesson.value!)?.id ?? 'none';
}

for (const [name, moves, want] of [
  ['links to every step', '#b #c #d #summary', 'a'],
  ['dragging along the timeline', 'b c d summary', 'a'],
  ['Next on a last step that was looked up', '#d >', 'a'],
  ['stepping back from an optional step', '#deeper < < < < <', 'a'],
  ['a step', '>', 'b'],
  ['a key press on the timeline', '+', 'b'],
  ['the same step again and again', '> < > < > < >', 'b'],
  ['stepping back', '> > < <', 'c'],
  ['skipping a step', '> c > > >', 'b'],
  ['a link to the summary from the last step', '> > > #summary', 'd'],
  ['stepping onto the summary', '> > > >', 'none'],
  ['reading the steps in another order', '#c > > #a > >', 'none'],
  ['reading a completed lesson again', '> > > > #a >', 'none'],
] as const) {
  test(`the first unread step after ${name}`, () => assert.equal(unreadAfter(moves), want));
}
