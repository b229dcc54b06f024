import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as storage from '../lib/storage.ts';
import { useBrowser } from '../testing/storage.ts';
import {
  clearLesson,
  markPassed,
  markRead,
  mergeProgress,
  migrateFurthestSteps,
  placeIn,
  saveAnswer,
  savedAnswers,
  savedProgress,
  savePlace,
} from './progress.ts';

const steps = ['a', 'b', 'c'];

function read(lesson: string, ids: string): void {
  for (const id of ids) markRead(lesson, steps, id);
}

/** Returns where a lesson that now has the given steps opens. Without a place, that is its first unread step. */
function unread(lesson: string, now = steps): string {
  const progress = savedProgress({ [lesson]: now }).lessons[lesson];
  return progress?.completed ? 'none' : placeIn(now, progress).step;
}

/** Saves the furthest step as the first releases do. */
function saveFurthest(lesson: string, place: object): void {
  storage.write('places', JSON.stringify({ last: lesson, at: { [lesson]: place } }));
}

beforeEach(() => void useBrowser());

test('only a lesson that is not completed has to catch up on a new step', () => {
  read('done', 'abc');
  read('begun', 'ab');
  const edited = ['a', 'new', 'b', 'c'];
  assert.deepEqual([unread('done', edited), unread('begun', edited)], ['none', 'new']);
});

test('a place whose step is gone gives way to the first unread step', () => {
  read('x', 'a');
  savePlace('x', steps, { step: 'c' });
  assert.deepEqual([unread('x'), unread('x', ['a', 'b'])], ['c', 'b']);
});

for (const [name, one, other, want] of [
  ['two places', { read: [], at: { step: 'b' } }, { read: [], at: { step: 'summary' } }, 'summary'],
  ['a place and fewer steps', { read: [], at: { step: 'c' } }, { read: ['a'] }, 'c'],
  ['a place and more steps', { read: [], at: { step: 'b' } }, { read: ['a', 'b'] }, 'c'],
] as const) {
  test(`an import keeps the further of ${name}`, () => {
    const stored = (x: object): string => JSON.stringify({ last: 'x', lessons: { x } });
    for (const [here, inFile] of [
      [one, other],
      [other, one],
    ] as const) {
      storage.write('reading', stored(here));
      const file = {
        keys: () => [],
        read: (key: string) => (key === 'reading' ? stored(inFile) : ''),
      };
      mergeProgress(file, { x: steps });
      assert.equal(unread('x'), want);
    }
  });
}

for (const [name, place, want] of [
  ['the last step', { step: 'c', n: 3, of: 3, completed: false }, 'c'],
  ['a step that has moved', { step: 'c', n: 2, of: 6, completed: false }, 'c'],
  ['a step that is gone', { step: 'gone', n: 2, of: 4, completed: false }, 'b'],
  ['a step beyond the end', { step: 'gone', n: 7, of: 9, completed: false }, 'c'],
  ['the summary of a shorter lesson', { step: 'summary', n: 2, of: 2, completed: true }, 'none'],
  ['the last step, in the first release', { step: 'c', n: 3, of: 3 }, 'none'],
] as const) {
  test(`the first unread step after a place at ${name}`, () => {
    saveFurthest('x', place);
    assert.equal(unread('x'), want);
  });
}

test('a place adds to the steps that were read, and removes none', () => {
  read('x', 'b');
  saveFurthest('x', { step: 'b', n: 2, of: 3, completed: false });
  assert.equal(unread('x'), 'c');
  read('x', 'c');
  assert.equal(unread('x', ['new', ...steps]), 'none');
});

test('a place outlasts the old store until a page knows the steps of its lesson', () => {
  saveFurthest('x', { step: 'c', n: 3, of: 3, completed: false });
  read('y', 'a');
  assert.deepEqual([storage.keys(), unread('x')], [['reading'], 'c']);
  migrateFurthestSteps({ x: steps });
  assert.deepEqual(JSON.parse(storage.read('reading')).lessons.x, {
    read: ['a', 'b'],
    completed: false,
  });
});

test('the old store stays if the browser has no room for the new one', () => {
  const browser = useBrowser();
  saveFurthest('x', { step: 'c', n: 3, of: 3, completed: false });
  browser.leaveRoom(0);
  migrateFurthestSteps({ x: steps });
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
  saveFurthest('x', { step: 'summary', n: 3, of: 3, completed: true });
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
