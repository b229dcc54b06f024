// Tests which steps playback only passes, and its pace around an outcome. site/render/pace_test.go
// checks the durations of real runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isPassing, Pace } from './pace.ts';

test('the last step stays, and so does an outcome that only events follow', () => {
  const kinds = ['command', 'outcome', 'command', 'outcome', 'event', 'event', 'state'] as const;
  const steps = kinds.map((kind, event) => ({
    title: '',
    kind,
    main: kind === 'state' ? undefined : { event, timeMs: 0 },
  }));
  assert.deepEqual(
    steps.map((_, i) => isPassing(steps, i)),
    [true, true, true, false, true, false, false],
  );
});

test('the step before an outcome gets its reading time, and so does an outcome that another follows', () => {
  const paced = (silenceMs: number, nextMs: number): unknown[] => {
    const steps = [
      { title: 'x'.repeat(40), kind: 'event', main: { event: 5, timeMs: 0 } }, // 1,800 ms to read
      { title: 'x'.repeat(100), kind: 'outcome', main: { event: 8, timeMs: 0 } }, // 4,500 ms
      { title: '', kind: 'event', main: { event: 9, timeMs: nextMs } },
    ] as const;
    const beat = { scene: { start: {}, durationMs: 1000 }, to: 8, timeMs: 0, silenceMs };
    const { scene, outcome } = new Pace(({ title }) => title).apply(beat, 0, steps);
    return [scene.durationMs, outcome?.delayMs, outcome?.holdMs];
  };
  assert.deepEqual(paced(0, 60_000), [1800, 0, 0]);
  assert.deepEqual(paced(18_000, 60_000), [1000, 1800, 0]);
  assert.deepEqual(paced(0, 10), [1800, 0, 4500]);
});
