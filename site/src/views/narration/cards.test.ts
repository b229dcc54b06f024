// Tests the order of an outcome's cards, their headings, and which of them fold.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Problem } from '../../gen/diagram.ts';
import { arrangeCards, type Card } from './cards.ts';

function problem(severity: Problem['severity'], cause?: string): Problem {
  return { severity, title: '', text: '', ...(cause && { cause }) };
}

/** Returns a field of the cards before the result, and of those after it. */
function arranged(problems: Problem[], field: keyof Card, foldsWarnings = true): unknown[][] {
  const { continuing, finished } = arrangeCards(problems, foldsWarnings);
  return [continuing, finished].map((cards) => cards.map((card) => card[field]));
}

const [critical, warning, ended] = ['critical', 'warning', 'ended'] as const;

test('critical problems precede warnings, and finished ones follow the result', () => {
  const problems = [ended, warning, critical, ended, warning, critical].map((s) => problem(s));
  assert.deepEqual(arranged(problems, 'rank'), [
    [2, 5, 1, 4],
    [0, 3],
  ]);
});

test('a shared cause heads each run of its cards in the new order', () => {
  const problems = [
    problem(ended, 'crash'),
    problem(critical, 'crash'),
    problem(warning, 'crash'),
    problem(critical),
    problem(ended, 'pause'),
    problem(ended, 'pause'),
  ];
  assert.deepEqual(arranged(problems, 'heading'), [
    ['crash', '', 'crash'],
    ['', 'pause', ''],
  ]);
});

test('of three or more continuing problems, the warnings after the first card fold', () => {
  const folded = (severities: Problem['severity'][], foldsWarnings = true): unknown[] => {
    const problems = severities.map((severity) => problem(severity));
    return arranged(problems, 'isFolded', foldsWarnings).flat();
  };
  assert.deepEqual(folded([warning, warning, warning, ended]), [false, true, true, false]);
  assert.deepEqual(folded([warning, critical, critical]), [false, false, true]);
  assert.deepEqual(folded([ended, warning, warning]), [false, false, false]);
  assert.deepEqual(folded([warning, warning, warning], false), [false, false, false]);
});
