// Tests for formatting values and paths for display.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TraceEvent } from '../engine/event.ts';
import { describeEvent, formatPath, formatTags } from './format.ts';
import { addCatalog } from './i18n.ts';

test('values and paths', () => {
  assert.equal(formatTags('zxid:0x7a at time:1500'), '0x7a at 00:00:01.500');
  assert.equal(formatPath(['zk', '/controller', 'data']), 'zk[/controller].data');
  assert.equal(formatPath(['ctx', '0', 'epoch']), 'ctx[0].epoch');
});

test('a ZooKeeper client with a numeric name is called a broker', () => {
  addCatalog({ 'scene.title.client': 'Client {name}', 'scene.title.broker': 'Broker {name}' });
  addCatalog({ read: 'Client {client} reads', open: 'A session for client {client}' });
  const describe = (key: string, client: string) =>
    describeEvent({ lane: 'zk', msg: { key, args: { client } } } as unknown as TraceEvent);
  assert.equal(describe('read', '0'), 'Broker 0 reads');
  assert.equal(describe('open', '0'), 'A session for broker 0');
  assert.equal(describe('read', 'A'), 'Client A reads');
});
