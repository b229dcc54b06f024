import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { version } from '../../testing/attempts.ts';
import type { Entry } from './catalog.ts';
import { startAttempt } from './rules/record.ts';
import * as storage from './storage.ts';

/** Like localStorage, it has its items as properties. */
class MemoryStorage {
  static isFull = false;
  static written: string[] = [];

  getItem(key: string): string | null {
    return (Reflect.get(this, key) as string | undefined) ?? null;
  }
  setItem(key: string, value: string): void {
    if (MemoryStorage.isFull) throw new Error('quota exceeded');
    MemoryStorage.written.push(key);
    Reflect.set(this, key, value);
  }
  removeItem(key: string): void {
    Reflect.deleteProperty(this, key);
  }
}

beforeEach(() => {
  Object.defineProperty(globalThis, 'localStorage', {
    value: new MemoryStorage(),
    configurable: true,
  });
  MemoryStorage.written = [];
});

const entry: Entry = {
  title: '',
  description: '',
  points: 2,
  labels: [],
  practice: true,
  exercise: {
    id: 'sample',
    parts: [
      { id: 'one', kind: 'goal' },
      { id: 'two', kind: 'goal' },
    ],
  },
  versions: { one: version, two: version },
};
const variantOf = (student: string, code = ''): storage.Variant => ({
  entry,
  identity: { student, class: code },
});
const ada = variantOf('Ada');
const key = 'controllerscope.exercise.["sample","ada",""].one.';

test('work is saved by name, class code and part', () => {
  const places = [ada, variantOf('Bob'), variantOf('Ada', 'fall')].flatMap((variant) =>
    ['one', 'two'].map((part) => ({ variant, part })),
  );
  for (const [i, { variant, part }] of places.entries())
    storage.saveEdit(variant, part, { code: `${i}` });
  assert.deepEqual(
    places.map(({ variant, part }) => storage.loadWork(variant, part).code),
    ['0', '1', '2', '3', '4', '5'],
  );
  assert.equal(storage.loadWork(variantOf(' ADA '), 'two').code, '1');
  assert.equal(storage.savedIdentities([entry]).length, 3);
});

test('removing a student leaves the work of others, and practice', () => {
  const assignment = {
    id: 'week',
    title: '',
    class: '',
    exercises: [],
    checking: true,
    attempts: 3,
  };
  const others = [variantOf('Bob'), variantOf('0', 'practice')];
  for (const variant of [variantOf('0'), variantOf('0', 'fall'), ...others]) {
    storage.saveEdit(variant, 'one', { code: 'x' });
  }
  storage.saveOriginalName(assignment, '', 'Zero', '0');
  storage.removeStudent('0');
  assert.deepEqual(storage.savedIdentities([entry]), [
    { student: '0', class: 'practice' },
    { student: 'bob', class: '' },
  ]);
  assert.equal(storage.originalName(assignment, '', 'Zero'), 'Zero');
});

test('every field of an attempt survives', () => {
  const work = {
    ...version,
    draw: 3,
    checked: true,
    commands: ['hold 0', 'a "b"\nc'],
    answers: { 'isr orders-0': '1,2' },
    code: 'pass',
    kept: [{ code: 'x' }],
    shown: { solution: 1, answers: 0, max: 2 },
  };
  storage.saveAttempt(ada, 'one', 0, work);
  storage.update(ada, 'one', (record) => startAttempt(record, 4));
  assert.deepEqual(storage.loadRecord(ada, 'one').attempts[0], work);
  assert.equal(storage.loadWork(ada, 'one').draw, 4);
});

test('an edit writes only its own field, so it cannot undo the edit of another tab', () => {
  storage.saveEdit(ada, 'one', { commands: ['hold 0'], answers: { a: '1' } });
  assert.equal(
    MemoryStorage.written.at(-1),
    `${key}hash`,
    'other tabs must not see half an attempt',
  );
  MemoryStorage.written = [];
  storage.saveEdit(ada, 'one', { answers: { b: '2' } });
  assert.deepEqual(MemoryStorage.written, [`${key}answers.b`]);
});

test('damaged commands stay saved', () => {
  storage.saveEdit(ada, 'one', { code: 'x' });
  localStorage.setItem(`${key}commands`, '["hold');
  storage.saveEdit(ada, 'one', { code: 'y' });
  assert.deepEqual(storage.loadWork(ada, 'one').commands, ['["hold']);
  assert.equal(localStorage.getItem(`${key}commands`), '["hold');
});

test('work that storage refuses stays in the page, and goes with the next save', () => {
  MemoryStorage.isFull = true;
  storage.saveEdit(ada, 'one', { code: 'x' });
  assert.deepEqual([storage.loadWork(ada, 'one').code, storage.saveFailed.value], ['x', true]);
  MemoryStorage.isFull = false;
  storage.saveEdit(ada, 'two', { code: 'y' });
  assert.deepEqual([localStorage.getItem(`${key}code`), storage.saveFailed.value], ['x', false]);
});

test('work on a part that is gone is offered in the others', () => {
  localStorage.setItem(`${key.replace('.one.', '.renamed.')}code`, 'x');
  assert.deepEqual(
    storage.outdatedWork(ada, 'two').map(({ code }) => code),
    ['x'],
  );
  assert.equal(storage.hasWork(ada, 'two'), false);
});
