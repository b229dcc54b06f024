// Tests the mapping between a scene's time and the bar that scrubs it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Scene } from '../../gen/diagram.ts';
import { momentsOf, positionAt, stopsOf, timeAt } from './stops.ts';

const scene: Scene = {
  start: {},
  durationMs: 5000,
  moments: [
    { startMs: 0, endMs: 1001, stop: 'read', parts: ['replica:2:orders-0'] },
    { startMs: 1001, endMs: 2000, parts: ['replica:20:orders-0'] },
    { startMs: 2000, endMs: 4000, stop: 'write' },
  ],
};

test('each stop has an equal share of the bar, and the last one is the end', () => {
  const stops = stopsOf(scene);
  assert.deepEqual(stops, [
    { startMs: 0, timeMs: 1000, label: 'read' },
    { startMs: 1000, timeMs: 5000, label: 'write' },
  ]);
  const times = [0, 500, 1000, 3000, 5000];
  const positions = [0, 0.5, 1, 1.5, 2];
  assert.deepEqual(
    times.map((time) => positionAt(stops, time)),
    positions,
  );
  assert.deepEqual(
    positions.map((position) => timeAt(stops, position)),
    times,
  );
  assert.deepEqual([positionAt(stops, -600), positionAt(stops, Infinity)], [0, 2]);
  assert.deepEqual([timeAt(stops, -1), timeAt(stops, 3)], [0, 5000]);
});

test('a skipped opening has no share of the bar', () => {
  const stops = stopsOf(scene, 1001);
  assert.deepEqual(stops, [{ startMs: 1001, timeMs: 5000, label: 'write' }]);
  assert.deepEqual([positionAt(stops, 500), timeAt(stops, 0)], [0, 1001]);
});

test('a scene without labels can still be dragged through, unless nothing moves', () => {
  assert.deepEqual(stopsOf({ start: {}, durationMs: 400 }), [
    { startMs: 0, timeMs: 400, label: '' },
  ]);
  assert.deepEqual(stopsOf({ start: {} }), []);
});

test('a prefix names whole segments of an ID', () => {
  assert.deepEqual(momentsOf(scene, 'replica:2'), [scene.moments![0]]);
  assert.equal(momentsOf(scene, 'replica').length, 2);
});
