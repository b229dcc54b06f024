// Tests for finding which parts of the cluster state a simulation event changed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeRecording, setVersion } from '../testing/fixtures.ts';
import { ANY, changedKeys, changesTo } from './event.ts';

const event = makeRecording(setVersion('/a', undefined, 3)).event(0);

test('changesTo matches whole paths with wildcards', () => {
  assert.equal(changesTo(event, 'zk', ANY, 'version')[0]?.after, 3);
  assert.deepEqual(changesTo(event, 'zk', '/b', 'version'), []);
  assert.deepEqual(changesTo(event, 'zk'), []);
});

test('changedKeys lists the changed children', () => {
  assert.deepEqual([...changedKeys(event, 'zk')], ['/a']);
});

test('a path that is not in the Go schema does not compile', () => {
  // @ts-expect-error A znode has no such field.
  assert.deepEqual(changesTo(event, 'zk', ANY, 'revision'), []);
});
