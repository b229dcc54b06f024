import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { MemoryStorage, useBrowser, useTab } from '../../../testing/storage.ts';
import { declineName, nameToConfirm, saveName, studentName } from './student.ts';
import { arrive, endIfIdle, idleLimit, leave, noteActivity } from './visit.ts';

const start = 1_000_000;
const [working, asking] = [
  ['Ada', ''],
  ['', 'Ada'],
];
const who = (): string[] => [studentName(), nameToConfirm()];

beforeEach(() => {
  useBrowser();
  arrive(start, start);
  saveName('Ada');
});

test('a page that directly replaces homework does not ask, however slowly it loads', () => {
  leave(start + 110);
  arrive(start + 100, start + 60_000);
  assert.deepEqual(who(), working);
});

test('a tab that has been elsewhere asks, and a reload does not answer for the student', () => {
  leave(start + 100);
  arrive(start + 101, start + 102);
  assert.deepEqual(who(), asking);
  leave(start + 210);
  arrive(start + 200, start + 220);
  assert.deepEqual(who(), asking);
});

test('a pasted link asks, and one that was clicked in homework does not', () => {
  const [chinese, other] = ['/zh/exercises/?assignment=a', '/exercises/?assignment=b'];
  leave(start + 110, chinese);
  arrive(start + 100, start + 120, chinese);
  assert.deepEqual(who(), working);
  for (const followed of ['', chinese]) {
    saveName('Ada');
    leave(start + 210, followed);
    arrive(start + 200, start + 220, other);
    assert.deepEqual(who(), asking);
  }
});

test('a duplicate of a tab asks, and the original does not', () => {
  leave(start + 110);
  arrive(start + 100, start + 120);
  const original = sessionStorage as unknown as MemoryStorage;
  useTab(Object.assign(new MemoryStorage(), original));
  arrive(start + 100, start + 130);
  assert.deepEqual(who(), asking);
  useTab(original);
  assert.deepEqual(who(), working);
});

test('setting the clock back does not continue a visit', () => {
  leave(start + 100);
  arrive(start - 200, start - 100);
  assert.deepEqual(who(), asking);
});

test("a tab asks about its own student, or the browser's last if it has none", () => {
  const first = sessionStorage as unknown as MemoryStorage;
  useTab();
  saveName('Bob');
  useTab(first);
  arrive(start + 1, start + 2);
  assert.deepEqual(who(), asking);
  declineName();
  arrive(start + 3, start + 4);
  assert.deepEqual(who(), ['', 'Bob']);
});

test('a visit ends 30 minutes after the last activity', () => {
  const minutes = (n: number): number => start + n * 60_000;
  assert.equal(noteActivity(minutes(29)), true);
  assert.equal(endIfIdle(minutes(58)), false);
  assert.equal(endIfIdle(minutes(59)), true);
  assert.deepEqual(who(), asking);
  assert.equal(noteActivity(minutes(60)), true, 'the answer to the question gets through');
});

test('neither input nor a reload revives a visit whose end the timer has missed', () => {
  assert.equal(noteActivity(start + idleLimit), false);
  assert.deepEqual(who(), asking);
  saveName('Ada');
  leave(start + 2 * idleLimit);
  arrive(start + 2 * idleLimit - 1, start + 2 * idleLimit + 1);
  assert.deepEqual(who(), asking);
});
