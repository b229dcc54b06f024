// Tests which steps playback only passes. site/render/pace_test.go checks the durations of real runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isPassing } from './pace.ts';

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
