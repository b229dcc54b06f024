// Tests for checking answers to lesson questions.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isCorrect, type Question } from './lesson.ts';

function question(kind: Question['kind'], ...correct: string[]): Question {
  const options = correct.map((id) => ({ id, text: id, why: '', right: true }));
  return { kind, prompt: '', options, order: correct };
}

test('multiple choice needs every correct option, in any order', () => {
  assert.ok(isCorrect(question('multi', 'a', 'b'), 'b,a'));
  assert.ok(!isCorrect(question('multi', 'a', 'b'), 'a'));
});

test('an ordering must match exactly', () => {
  assert.ok(isCorrect(question('order', 'a', 'b'), 'a,b'));
  assert.ok(!isCorrect(question('order', 'a', 'b'), 'b,a'));
});

test('values ignore brackets, spaces and full-width commas', () => {
  assert.ok(isCorrect(question('value', '[0,1]'), '{0， 1}'));
});
