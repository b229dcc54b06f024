import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as storage from '../lib/storage.ts';
import { useBrowser } from '../testing/storage.ts';
import {
  clearLesson,
  firstUnread,
  markPassed,
  markRead,
  migratePlaces,
  saveAnswer,
  savedAnswers,
  savedProgress,
} from './progress.ts';

const steps = ['a', 'b', 'c'];

function read(lesson: string, ids: string): void {
  for (const id of ids) markRead(lesson, steps, id);
}

/** Returns the first unread step of a lesson that now has the given steps. */
function unread(lesson: string, now = steps): string {
  return now[firstUnread(now, savedProgress({ [lesson]: now }).lessons[lesson])] ?? 'none';
}

/** Saves a place as earlier releases do. */
function savePlace(lesson: string, place: object): void {
  storage.write('places', JSON.stringify({ last: lesson, at: { [lesson]: place } }));
}

beforeEach(() => void useBrowser());

test('only a lesson that is not completed has to catch up on a new step', () => {
  read('done', 'abc');
  read('begun', 'ab');
  const edited = ['a', 'new', 'b', 'c'];
  assert.deepEqual([unread('done', edited), unread('begun', edited)], ['none', 'new']);
});

test('Continue moves to a lesson only when its first unread step moves on', () => {
  const lastAfter = (lesson: string, ids: string): string => {
    read(lesson, ids);
    return savedProgress({}).last;
  };
  assert.equal(lastAfter('other', 'b'), '');
  assert.equal(lastAfter('done', 'abc'), 'done');
  assert.equal(lastAfter('begun', 'a'), 'begun');
  assert.equal(lastAfter('other', 'b'), 'begun');
  assert.equal(lastAfter('done', 'ab'), 'begun');
  assert.equal(lastAfter('other', 'c'), 'begun');
  assert.equal(lastAfter('new', 'a'), 'new');
  assert.equal(lastAfter('begun', 'a'), 'new');
  assert.equal(lastAfter('other', 'a'), 'other');
});

for (const [name, place, want] of [
  ['the last step', { step: 'c', n: 3, of: 3, completed: false }, 'c'],
  ['a step that has moved', { step: 'c', n: 2, of: 6, completed: false }, 'c'],
  ['a step that is gone', { step: 'gone', n: 2, of: 4, completed: false }, 'b'],
  ['a step beyond the end', { step: 'gone', n: 7, of: 9, completed: false }, 'c'],
  ['the summary of a shorter lesson', { step: 'summary', n: 2, of: 2, completed: true }, 'none'],
  ['the last step, in the first release', { step: 'c', n: 3, of: 3 }, 'none'],
] as const) {
  test(`the first unread step after a place at ${name}`, () => {
    savePlace('x', place);
    assert.equal(unread('x'), want);
  });
}

test('a place adds to the steps that were read, and removes none', () => {
  read('x', 'b');
  savePlace('x', { step: 'b', n: 2, of: 3, completed: false });
  assert.equal(unread('x'), 'c');
  read('x', 'c');
  assert.equal(unread('x', ['new', ...steps]), 'none');
});

test('a place outlasts the old store until a page knows the steps of its lesson', () => {
  savePlace('x', { step: 'c', n: 3, of: 3, completed: false });
  read('y', 'a');
  assert.deepEqual([storage.keys(), unread('x')], [['reading'], 'c']);
  migratePlaces({ x: steps });
  assert.deepEqual(savedProgress({}).lessons.x, { read: ['a', 'b'], completed: false });
});

test('the old store stays if the browser has no room for the new one', () => {
  const browser = useBrowser();
  savePlace('x', { step: 'c', n: 3, of: 3, completed: false });
  browser.leaveRoom(0);
  migratePlaces({ x: steps });
  assert.deepEqual(Object.keys(browser), ['controllerscope.places']);
  browser.leaveRoom(Infinity);
  read('y', 'a');
  assert.deepEqual([Object.keys(browser), unread('x')], [['controllerscope.reading'], 'c']);
});

test("starting over clears one lesson's steps, place and answers", () => {
  for (const lesson of ['x', 'y']) {
    read(lesson, 'abc');
    saveAnswer(lesson, 'a', 'yes');
  }
  savePlace('x', { step: 'summary', n: 3, of: 3, completed: true });
  markPassed('x');
  clearLesson('x');
  assert.deepEqual([unread('x'), unread('y')], ['a', 'none']);
  assert.deepEqual(['x', 'y'].map(savedAnswers), [{}, { a: 'yes' }]);
  assert.deepEqual(savedProgress({}).passed, ['x']);
});

test('damaged progress reads as none', () => {
  for (const text of [
    '[',
    '{"lessons":5}',
    '{"lessons":{"x":null}}',
    '{"lessons":{"x":{"read":"ab"}}}',
  ]) {
    storage.write('reading', text);
    assert.equal(unread('x'), 'a', text);
  }
});
