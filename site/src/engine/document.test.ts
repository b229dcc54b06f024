// Tests for the tree that holds the simulated cluster's state: applying and undoing changes,
// copying, and key order.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setVersion } from '../testing/fixtures.ts';
import { StateDocument, sortedKeys } from './document.ts';

test('reverting a diff prunes the nodes that it created', () => {
  const doc = new StateDocument();
  const { diff } = setVersion('/a', undefined, 0);
  doc.apply(diff);
  assert.equal(doc.state.zk?.['/a']?.version, 0);
  doc.revert(diff);
  assert.equal(doc.state.zk, undefined);
});

test('a copy is independent of the original', () => {
  const doc = new StateDocument();
  doc.set(['clockSkew', '0'], 1);
  const copy = doc.copy();
  assert.equal(doc.set(['clockSkew', '0'], 2), 1);
  assert.equal(copy.state.clockSkew?.['0'], 1);
});

test('keys named like Object properties are ordinary keys', () => {
  const doc = new StateDocument();
  doc.set(['__proto__', 'polluted'], true);
  assert.equal(doc.get(['__proto__', 'polluted']), true);
  assert.equal(doc.get(['constructor']), undefined);
  assert.equal('polluted' in {}, false);
});

test('keys sort numerically', () => {
  assert.deepEqual(sortedKeys({ e10: 0, e2: 0 }), ['e2', 'e10']);
});
