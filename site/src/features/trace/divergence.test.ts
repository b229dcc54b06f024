// Tests for finding the first difference between two traces.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeRecording } from '../../testing/fixtures.ts';
import { findDivergence } from './divergence.ts';

test('traces that differ only in zxid numbering are equal', () => {
  const left = makeRecording({ entity: 'zxid:0x1' });
  assert.equal(findDivergence(left, makeRecording({ entity: 'zxid:0x9' })), undefined);
});

test('changed and extra events are located', () => {
  const left = makeRecording({}, {});
  assert.deepEqual(findDivergence(left, makeRecording({}, { name: 'ZkDelete' })), {
    left: 1,
    right: 1,
  });
  assert.deepEqual(findDivergence(left, makeRecording({}, {}, {})), { left: -1, right: 2 });
});
