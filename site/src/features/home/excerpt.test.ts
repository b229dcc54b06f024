// Tests the caption of an outcome that the clock has left behind.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { NarratedStep } from '../../gen/api.ts';
import { excerpt } from './excerpt.ts';

function step(kind: NarratedStep['kind'], title: string): NarratedStep {
  const problems = [{ severity: 'critical' as const, title, text: '' }];
  const position = { from: 0, to: 0, mainEvent: 0, timeMs: 0, slot: { timeMs: 0, spans: [] } };
  return { ...position, kind, title: '', text: [], problems, show: {} };
}

test('a problem that continues has its latest duration', () => {
  const [caption] = excerpt([step('outcome', 'down for 18 s'), step('state', 'down for 40 s')]);
  assert.equal(caption!.title, 'down for 40 s');
});
