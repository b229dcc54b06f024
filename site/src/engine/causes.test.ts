// Tests for finding the chain of simulation events that caused an event. site/render also compares
// the results with the Go implementation.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeRecording } from '../testing/fixtures.ts';
import { pathFromRootCause } from './causes.ts';

const recording = makeRecording({ thread: 'admin' }, {}, { causes: [0] }, { causes: [1, 2] });

test('a script command is preferred as the root cause', () => {
  assert.deepEqual(pathFromRootCause(recording, 3), [0, 2, 3]);
});
