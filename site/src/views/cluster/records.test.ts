// Tests which offsets the logs of a partition show.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Log } from '../../gen/diagram.ts';
import { layoutColumns } from './records.ts';

const [laptop, phone] = [260, 112];

const logOf = (labels: string): Log => ({
  records: [...labels].map((label, offset) => ({ offset, label, state: 'committed' })),
  longest: 0,
  count: '',
  text: '',
});

/** Returns the offsets to draw for logs that are written as one letter for each record. */
function offsets(width: number, ...logs: string[]): number[] {
  return [...layoutColumns(logs.map(logOf), width).lefts.keys()];
}

test('logs that end close together show their last offsets', () => {
  assert.deepEqual(offsets(laptop, 'ABCDEFGHIJKL', 'ABCDEF', ''), [4, 5, 6, 7, 8, 9, 10, 11]);
  assert.deepEqual(offsets(phone, 'ABCDEFG', 'ABCD'), [2, 3, 4, 5, 6]);
});

test('a log that is far behind is compared with the same offsets of the others', () => {
  assert.deepEqual(offsets(laptop, 'ABCDEFGHIJKLMNOPQ', 'ABCDE'), [2, 3, 4, 5, 6, 14, 15, 16]);
});

test('the first offset at which logs differ is in view, and so are their ends', () => {
  const logs = ['ABCDEFGHIJKL', 'ABCMNOPQRSTUVWXYZ'];
  assert.deepEqual(offsets(laptop, ...logs), [2, 3, 4, 10, 11, 12, 15, 16]);
  assert.deepEqual(offsets(phone, ...logs), [3, 11, 15, 16]);
});

test('a tight log gives up the room for an ellipsis rather than its first record', () => {
  const log = logOf('ABCDE');
  assert.deepEqual(offsets(91, 'ABCDE'), [1, 2, 3, 4]);
  assert.deepEqual([...layoutColumns([{ ...log, tight: true }], 91).lefts.keys()], [0, 1, 2, 3, 4]);
});
