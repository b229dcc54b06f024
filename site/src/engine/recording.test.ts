// Tests for loading the event log of a simulation run and moving back and forth in it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeRecording, makeTrace, setVersion } from '../testing/fixtures.ts';
import { parseRecording } from './recording.ts';

const recording = makeRecording(setVersion('/a', undefined, 0), setVersion('/a', 0, 1));

test('seek moves in both directions and clamps', () => {
  const versions = [1, -1, 0, 99].map((i) => recording.seek(i).state.zk?.['/a']?.version);
  assert.deepEqual(versions, [1, undefined, 0, 1]);
});

test("a branch does not see its parent's later events", () => {
  const branch = recording.branch(0, makeTrace([{ hash: 'other' }], 1));
  assert.equal(branch.seek(1).state.zk?.['/a']?.version, 0);
  assert.equal(recording.seek(1).state.zk?.['/a']?.version, 1);
});

test('copying the state of one branch leaves that of another alone', () => {
  const branch = recording.branch(0, makeTrace([setVersion('/a', 0, 7)], 1));
  const { state } = recording.seek(1);
  assert.equal(branch.docAt(1).state.zk?.['/a']?.version, 7);
  assert.equal(state.zk?.['/a']?.version, 1);
});

test('invalid traces are rejected', () => {
  assert.throws(() => makeRecording(setVersion('/a', 5, 6)), /badTrace/);
  for (const schema of [1, 2, 99]) {
    const text = JSON.stringify({ ...recording.trace, schema });
    assert.throws(() => parseRecording(text), /badTrace/);
  }
  assert.throws(() => parseRecording('{'), /badTrace/);
});
