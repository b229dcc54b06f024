// Tests for finding the chain of simulation events that caused an event. site/build also compares
// the results with the Go implementation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeRecording } from '../testing/fixtures.ts';
import { causalPath, pathFromRootCause } from './causes.ts';

const recording = makeRecording({ lane: 'admin' }, {}, { causes: [0] }, { causes: [1, 2] });

test('a script command is preferred as the root cause', () => {
  assert.deepEqual(pathFromRootCause(recording, 3), [0, 2, 3]);
});

test('only causally related events have a path', () => {
  assert.deepEqual(causalPath(recording, 1, 3), [1, 3]);
  assert.equal(causalPath(recording, 1, 2), undefined);
});
