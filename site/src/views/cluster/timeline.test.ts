// Tests the reading of a schedule.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Frame, Message, Motion, Scene } from '../../gen/diagram.ts';
import { momentAt, openingElection, progressAt, statusAt } from './timeline.ts';

test('a frame appears at its time, after the wait and before its panels change', () => {
  const [start, frame] = [{ caption: 'start' }, { caption: 'later' }];
  const scene: Scene = {
    start,
    stages: [{ startMs: 200, atMs: 1000, moveMs: 1000, endMs: 1400, frame }],
  };
  assert.deepEqual(momentAt(scene, 600), {
    frame: start,
    previous: start,
    change: 1,
    travel: 1,
    next: frame,
    waited: 0.5,
    caption: 'start',
  });
  assert.equal(momentAt(scene, 999).frame, start);
  assert.deepEqual(momentAt(scene, 1100), {
    frame,
    previous: start,
    change: 0.25,
    travel: 1,
    next: frame,
    waited: 0,
    caption: 'later',
  });
});

test('the caption keeps up with a countdown', () => {
  const stage = {
    startMs: 0,
    atMs: 900,
    moveMs: 900,
    endMs: 900,
    frame: {},
    ticks: ['1 s', '2 s', '3 s'],
  };
  const captions = [0, 300, 600, 899].map(
    (ms) => momentAt({ start: {}, stages: [stage] }, ms).caption,
  );
  assert.deepEqual(captions, [undefined, '1 s', '2 s', '3 s']);
});

test('a message waits between its legs', () => {
  const motion: Motion = {
    legs: [
      { startMs: 100, endMs: 500, from: 'sender', to: 'midway' },
      { startMs: 1000, endMs: 1400, from: 'midway', to: 'receiver' },
    ],
  };
  const at = (time: number) => [statusAt(motion, time), progressAt(motion, time, 0.8).toFixed(2)];
  assert.deepEqual([-500, 300, 700, 1200, Infinity].map(at), [
    ['unsent', '0.00'],
    ['moving', '0.40'],
    ['waiting', '0.80'],
    ['moving', '0.90'],
    ['ended', '1.00'],
  ]);
});

test('a message from the previous scene is midway from the start', () => {
  const motion: Motion = { legs: [{ startMs: 300, endMs: 800, from: 'midway', to: 'receiver' }] };
  assert.deepEqual([statusAt(motion, -500), progressAt(motion, -500, 0.8)], ['waiting', 0.8]);
});

test('an election opens a scene only if nothing else happens during it', () => {
  const start = { inside: { parts: [{}] } } as Frame;
  const chosen = { inside: { caption: 'Chooses 3', parts: [{ table: {} }] } } as Frame;
  const opening = (frame: Frame, sentMs: number) =>
    openingElection({
      start,
      stages: [{ startMs: 0, atMs: 400, moveMs: 400, endMs: 2000, frame }],
      messages: [{ legs: [{ startMs: sentMs }] } as Message],
    });
  assert.deepEqual(opening(chosen, 2000), { fromMs: 400, toMs: 2000 });
  assert.equal(opening(chosen, 0), undefined);
  assert.equal(opening({ ...chosen, caption: '18 s later' }, 2000), undefined);
});
