// Tests for formatting values and events for display.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EventName } from '../gen/trace.ts';
import { makeEvent } from '../testing/fixtures.ts';
import { describeEvent, formatTags } from './format.ts';
import { addCatalog, interpolate } from './i18n.ts';

test('tagged values', () => {
  assert.equal(formatTags('zxid:0x7a at time:1500'), '0x7a at 00:00:01.500');
});

test('a ZooKeeper client with a numeric name is called a broker', () => {
  addCatalog({ 'scene.title.client': 'Client {name}', 'scene.title.broker': 'Broker {name}' });
  addCatalog({
    ZkGetData: 'Client {client} reads',
    SessionOpened: 'A session for client {client}',
  });
  const describe = (name: EventName, client: string) =>
    describeEvent(makeEvent({ name, args: { client } }));
  assert.equal(describe('ZkGetData', '0'), 'Broker 0 reads');
  assert.equal(describe('SessionOpened', '0'), 'A session for broker 0');
  assert.equal(describe('ZkGetData', 'A'), 'Client A reads');
});

test('one record is singular', () => {
  addCatalog({ RecordsFailed: '{records} records fail', 'RecordsFailed.one': '1 record fails' });
  const describe = (records: number) =>
    describeEvent(makeEvent({ name: 'RecordsFailed', args: { records } }));
  assert.deepEqual([describe(1), describe(2)], ['1 record fails', '2 records fail']);
});

test('a placeholder keeps Latin text and Chinese apart', () => {
  assert.equal(interpolate('或{x}', { x: 'Broker 宕机' }), '或 Broker 宕机');
  assert.equal(interpolate('或{x}时', { x: '删除 Topic' }), '或删除 Topic 时');
  assert.equal(interpolate('{n}s of {unknown}', { n: 3 }), '3s of {unknown}');
});
