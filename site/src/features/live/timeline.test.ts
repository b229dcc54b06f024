// Tests following, pausing, catching up and the bounded history.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { Player } from '../../engine/player.ts';
import { maxHistory, type NumberedStep, skipBacklog, skipLagMs, Timeline } from './timeline.ts';

function steps(first: number, last: number, timeMs = 0): NumberedStep[] {
  const common = { text: '', body: () => '', scene: { start: {} }, from: 0, to: 0 };
  return Array.from({ length: last - first + 1 }, (_, i) => ({
    ...common,
    sequence: first + i,
    timeMs,
    title: String(first + i),
  }));
}

/** Joins a cluster that has had three steps. `elapse` ends the wait on the current step. */
function join(t: TestContext) {
  let pending: (() => void) | undefined;
  t.mock.method(globalThis, 'setTimeout', (callback: () => void) => {
    pending = callback;
  });
  t.mock.method(globalThis, 'clearTimeout', () => {
    pending = undefined;
  });
  const player = new Player();
  let nowMs = 3_600_000; // An hour ahead of the cluster's clock.
  const timeline = new Timeline(player, () => nowMs);
  timeline.add(steps(1, 3));
  return {
    player,
    timeline,
    shown: () => Number(player.step.value?.title),
    elapse: () => pending?.(),
    wait: (ms: number) => {
      nowMs += ms;
      timeline.tick();
    },
  };
}

test('a late viewer starts at the latest step and then sees each new one in turn', (t) => {
  const { timeline, shown, elapse } = join(t);
  assert.equal(shown(), 3);
  timeline.add(steps(4, 4));
  timeline.add(steps(5, 5));
  assert.equal(shown(), 4);
  elapse();
  elapse();
  assert.equal(shown(), 5);
  timeline.add(steps(6, 6));
  assert.equal(shown(), 6);
  assert.ok(timeline.following.value);
});

test('a viewer who is following skips a long backlog', (t) => {
  const { timeline, shown } = join(t);
  timeline.add(steps(4, 4 + skipBacklog));
  timeline.add(steps(4, 5 + skipBacklog));
  assert.equal(shown(), 4 + skipBacklog);
  assert.equal(timeline.lastSkip.value?.count, skipBacklog);
  assert.ok(timeline.following.value);
});

test('a viewer who is following is told the lag, and catches up', (t) => {
  const { timeline, shown, elapse, wait } = join(t);
  wait(60_000);
  assert.equal(timeline.behindMs.value, 0);
  elapse();
  timeline.add(steps(4, 9, 60_000));
  wait(skipLagMs);
  assert.deepEqual([shown(), timeline.behindMs.value], [4, skipLagMs]);
  wait(1000);
  assert.deepEqual([shown(), timeline.behindMs.value, timeline.lastSkip.value?.count], [9, 0, 4]);
  assert.ok(timeline.following.value);
});

test('a viewer who has paused is left behind', (t) => {
  const { player, shown, wait } = join(t);
  player.goTo(0);
  wait(2 * skipLagMs);
  assert.equal(shown(), 1);
});

test('a viewer who is replaying skips nothing', (t) => {
  const { player, timeline, shown } = join(t);
  player.goTo(0);
  player.play();
  timeline.add(steps(4, 103));
  assert.deepEqual([shown(), timeline.unseen.value, timeline.following.value], [2, 100, false]);
  timeline.returnToLive();
  assert.deepEqual([shown(), timeline.unseen.value, timeline.following.value], [103, 0, true]);
});

test('the history is trimmed around a paused step', (t) => {
  const { player, timeline, shown } = join(t);
  player.back();
  assert.equal(timeline.gap(), undefined);
  timeline.add(steps(4, maxHistory + 10));
  assert.equal(player.steps.value.length, maxHistory + 1);
  assert.deepEqual([shown(), timeline.gap()], [2, 'after']);
  player.next();
  assert.deepEqual([shown(), timeline.gap()], [11, 'before']);
});

test('steps that are sent again are ignored, except after a restart', (t) => {
  const { player, timeline, shown } = join(t);
  timeline.add(steps(1, 4));
  assert.equal(player.steps.value.length, 4);
  timeline.clear();
  timeline.add(steps(1, 2));
  assert.deepEqual([shown(), timeline.unseen.value], [2, 0]);
});
