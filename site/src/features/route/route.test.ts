import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RouteItem } from '../../gen/lesson.ts';
import type { Path } from '../../state/progress.ts';
import { itemsAfter, positionOn, resumeItem } from './route.ts';

function item(kind: RouteItem['kind'], id: string): RouteItem {
  const short = kind === 'lesson' && (id === 'a' || id === 'c');
  return { kind, id, title: `${kind} ${id}`, href: '', short };
}

const route = [
  ...['a', 'b', 'c', 'd'].flatMap((id) => [item('lesson', id), item('exercise', id)]),
  item('exercise', 'capstone'),
];

test('only the full course leads through the exercises', () => {
  const after = (path: Path, kind: RouteItem['kind'], id: string): string[] =>
    itemsAfter(route, path, kind, id).map(({ title }) => title);
  assert.deepEqual(after('short', 'lesson', 'a'), ['lesson c']);
  assert.deepEqual(after('short', 'lesson', 'b'), ['lesson c']);
  assert.deepEqual(after('short', 'exercise', 'a'), ['lesson c']);
  assert.deepEqual(after('full', 'lesson', 'd'), ['exercise d', 'exercise capstone']);
  assert.deepEqual(after('short', 'exercise', 'c'), []);
  assert.deepEqual(after('full', 'exercise', 'c'), ['lesson d', 'exercise d', 'exercise capstone']);
  assert.deepEqual(after('full', 'exercise', 'unknown'), []);
});

test('a path counts only its own lessons', () => {
  assert.deepEqual(positionOn(route, 'short', 'c'), { n: 2, of: 2 });
  assert.deepEqual(positionOn(route, 'full', 'c'), { n: 3, of: 4 });
  assert.equal(positionOn(route, 'short', 'b'), undefined);
});

test('a page can end both paths, and is never resumed', () => {
  const ended = [...route, { ...item('page', 'map'), short: true }];
  assert.equal(itemsAfter(ended, 'short', 'exercise', 'c')[0]?.id, 'map');
  assert.equal(itemsAfter(ended, 'full', 'exercise', 'capstone')[0]?.id, 'map');
  const progress = {
    last: 'c',
    lessons: { c: { read: [], completed: true } },
    passed: ['c'],
  };
  assert.equal(resumeItem(ended, 'short', progress)?.title, 'lesson a');
});

test('a remembered short path does not apply to a course without one', () => {
  const plain = route.map((other) => ({ ...other, short: false }));
  assert.equal(itemsAfter(plain, 'short', 'exercise', 'a')[0]?.title, 'lesson b');
});

test('a reader resumes with the first thing that is not done', () => {
  const resume = (path: Path, last: string, finished: string, passed: string): unknown => {
    const completed = Object.fromEntries(
      [...finished].map((id) => [id, { read: [], completed: true }]),
    );
    const progress = {
      last,
      lessons: { [last]: { read: ['first'], completed: false }, ...completed },
      passed: [...passed],
    };
    return resumeItem(route, path, progress)?.title;
  };
  assert.equal(resume('short', '', '', ''), undefined);
  assert.equal(resume('short', 'b', '', ''), 'lesson b');
  assert.equal(resume('short', 'a', 'a', ''), 'lesson c');
  assert.equal(resume('full', 'a', 'a', ''), 'exercise a');
  assert.equal(resume('short', 'a', 'a', 'a'), 'lesson c');
  assert.equal(resume('full', 'a', 'a', 'a'), 'lesson b');
  assert.equal(resume('short', 'c', 'c', 'c'), 'lesson a');
  assert.equal(resume('short', 'c', 'ac', 'c'), 'lesson b');
  assert.equal(resume('short', 'c', 'abcd', 'c'), undefined);
  assert.equal(resume('full', 'c', 'ac', 'c'), 'lesson d');
});
