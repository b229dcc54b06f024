// Tests for finding which parts of the cluster state a simulation event changed.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { makeEvent } from '../testing/fixtures.ts';
import { ANY, affects, isEvent } from './event.ts';

const change = { path: ['zk', '/a', 'version'], after: 3 };

test('affects matches prefixes and wildcards', () => {
  assert.ok(affects(change, 'zk'));
  assert.ok(affects(change, 'zk', ANY, 'version'));
  assert.ok(!affects(change, 'zk', '/b', 'version'));
});

test('a path that is not in the Go schema does not compile', () => {
  // @ts-expect-error A znode has no such field.
  assert.ok(!affects(change, 'zk', ANY, 'revision'));
});

test('an event or argument that is not declared in Go does not compile', () => {
  const event = makeEvent({ name: 'ToolPrinted', args: { tool: 'zkCli', line: 'ok' } });
  // @ts-expect-error There is no such event.
  assert.ok(!isEvent(event, 'ToolPrints'));
  assert.ok(isEvent(event, 'ToolPrinted'));
  assert.equal(event.args.line, 'ok');
  // @ts-expect-error The event has no such argument.
  assert.equal(event.args.text, undefined);
});
