// Tests for encoding sandbox runs in links.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeRunLink, encodeRunLink, type LinkedRun } from './run-link.ts';

const run = { setup: 'cluster brokers=0\n', script: '# 注释\n', seed: 7 };

async function roundTrip(linked: LinkedRun): Promise<LinkedRun | undefined> {
  const fragment = await encodeRunLink(linked, 'hash');
  return decodeRunLink(new URLSearchParams(fragment.slice(1)));
}

test('a run and its history survive a round trip', async () => {
  const linked: LinkedRun = { run, history: [[-1, -1, '', '', 'start']], current: 0 };
  assert.deepEqual(await roundTrip({ run }), { run });
  assert.deepEqual(await roundTrip(linked), linked);
});

test('corrupt data and cyclic histories are rejected', async () => {
  assert.equal(await decodeRunLink(new URLSearchParams('v=1&k=!')), undefined);
  assert.equal(await roundTrip({ run, history: [[0, 0, '', '', '']], current: 0 }), undefined);
});
