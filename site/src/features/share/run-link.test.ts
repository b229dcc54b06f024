// Tests for encoding sandbox runs in links.

import assert from 'node:assert/strict';
import { type Duplex, Readable, Writable } from 'node:stream';
import { test } from 'node:test';
import { createDeflateRaw, createInflateRaw } from 'node:zlib';
import {
  decodeRunLink,
  encodeRunLink,
  type LinkedRun,
  linkParameters,
  maxLinkBytes,
} from './run-link.ts';

/** Adapts a zlib stream to the interface of CompressionStream. */
function webStream(create: () => Duplex) {
  return class {
    constructor() {
      const stream = create();
      Object.assign(this, { readable: Readable.toWeb(stream), writable: Writable.toWeb(stream) });
    }
  };
}

// Node 18, which Debian 12 ships, lacks the 'deflate-raw' format that browsers have.
Object.assign(globalThis, {
  CompressionStream: webStream(createDeflateRaw),
  DecompressionStream: webStream(createInflateRaw),
});

const run = { setup: 'cluster brokers=0\n', script: '# 注释\n', seed: 7 };

async function roundTrip(linked: LinkedRun): ReturnType<typeof decodeRunLink> {
  const fragment = await encodeRunLink(linked, 'hash');
  return decodeRunLink(new URLSearchParams(fragment.slice(1)));
}

test('a run and its history survive a round trip', async () => {
  const linked: LinkedRun = { run, history: [[-1, -1, '', '']] };
  assert.deepEqual(await roundTrip({ run }), { run });
  assert.deepEqual(await roundTrip(linked), linked);
  assert.deepEqual(await roundTrip({ run: { ...run, seed: 0 } }), { run: { ...run, seed: 0 } });
});

test('the punctuation of a sentence is not part of a link', () => {
  for (const end of ['', '.', ')', ').', '%3E', '%E3%80%82%E7%84%B6%E5%90%8E', '%']) {
    assert.equal(String(linkParameters(`#v=5&k=a-_b&c=0f${end}`)), 'v=5&k=a-_b&c=0f');
    assert.equal(linkParameters(`#v=5&k=a-_${end}`).get('k'), 'a-_');
    assert.ok(linkParameters(`#example-dump${end}`).has('example-dump'));
  }
  assert.equal(String(linkParameters('')), '');
});

test('a link holds no more than a script may', async () => {
  const ofLength = (length: number): LinkedRun => ({ run: { ...run, script: '#'.repeat(length) } });
  assert.equal(typeof (await roundTrip(ofLength(maxLinkBytes - 100))), 'object');
  assert.equal(await roundTrip(ofLength(maxLinkBytes + 1)), 'tooLarge');
});

test('corrupt data and cyclic histories are rejected', async () => {
  assert.equal(await decodeRunLink(new URLSearchParams('v=5&k=!')), undefined);
  assert.equal(await roundTrip({ run, history: [[0, 0, '', '']] }), undefined);
});
