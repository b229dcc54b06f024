// Tests for the wording and the selection of what the Details view shows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { addCatalog } from '../../lib/i18n.ts';
import { fieldChanges } from './changes.ts';
import { pathName, valueText } from './labels.ts';
import { relevantRows } from './table.ts';
import { listZnodes } from './zookeeper-tables.ts';

for (const topic of ['common', 'ui']) {
  addCatalog(JSON.parse(readFileSync(`../core/locale/catalogs/${topic}.en.json`, 'utf8')));
}

test('broker epochs are decimal and other zxids are hexadecimal', () => {
  assert.equal(valueText('zxid:0x19', ['context', '0', 'liveBrokerEpochs', '1']), '25');
  assert.equal(valueText({ brokerEpoch: 'zxid:0x19' }), 'brokerEpoch: 25');
  assert.equal(valueText('zxid:0x19', ['zk', '/controller_epoch', 'czxid']), '0x19');
});

test('paths are spelled out', () => {
  assert.equal(pathName(['request', '0>1', 'r4']), 'Broker 0 → Broker 1 › request › #4');
  assert.equal(
    pathName(['context', '0', 'replicaStates', 'orders-0@1']),
    'Broker 0 › controller cache › replicaStates › orders-0 on broker 1',
  );
});

test('a change to JSON data lists only the fields that differ', () => {
  const change = {
    path: ['data'],
    before: '{"leader":1,"isr":[2]}',
    after: '{"leader":2,"isr":[2]}',
  };
  assert.deepEqual(fieldChanges(change), [{ path: ['data', 'leader'], before: 1, after: 2 }]);
  const malformed = { ...change, after: '{half' };
  assert.deepEqual(fieldChanges(malformed), [malformed]);
});

test('a collapsed table keeps warnings and changes', () => {
  const rows = Array.from({ length: 200 }, (_, i) => ({
    cells: [i, { text: '', path: [`${i}`], warning: i === 199 ? 'differs' : undefined }],
  }));
  const shown = relevantRows(rows, new Set(['150'])).map((row) => row.cells[0]);
  assert.deepEqual(shown.slice(-3), [27, 150, 199]);
});

test('missing znodes are listed while watched or cached, and minor ones come last', () => {
  const state = {
    zk: { '/admin': {}, '/brokers/ids/10': {} },
    watch: { '/controller': {} },
    handler: { 0: { 'data:/admin/reassign_partitions': true } },
  };
  const cache = { '/brokers/ids/2': { source: [], stale: true } };
  assert.deepEqual(listZnodes(state, { controllers: { 0: { role: 'active', cache } } }), [
    { path: '/controller', minor: false },
    { path: '/brokers/ids/2', minor: false },
    { path: '/brokers/ids/10', minor: false },
    { path: '/admin/reassign_partitions', minor: false },
    { path: '/admin', minor: true },
  ]);
});
