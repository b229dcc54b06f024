import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { variantOf } from '../../../testing/attempts.ts';
import { useBrowser } from '../../../testing/storage.ts';
import type { Assignment } from '../catalog.ts';
import { saveAttemptLimit, saveClassCode } from './assignments.ts';
import { saveEdit } from './attempts.ts';
import { saveCorrection } from './corrections.ts';
import { savedAttemptLimit, savedClassCode, saveSettings } from './settings.ts';
import { forgetUnusedName, namesWithHomework, removeNames } from './student.ts';

const week: Assignment = {
  id: 'week',
  title: '',
  class: '',
  exercises: ['sample'],
  checking: true,
  attempts: 3,
};
const next: Assignment = { ...week, id: 'next', exercises: ['other'] };

beforeEach(() => void useBrowser());

function work(name: string, code: string): void {
  saveEdit(variantOf(name, code), 'one', { code: 'x' });
}

function openLink(target: Assignment, name: string, code: string, limit: number): void {
  saveClassCode(target, code);
  saveAttemptLimit(target, code, limit);
  saveSettings(target, name, code, limit);
}

function settings(name: string, target = week): string {
  const code = savedClassCode(target, name, [week, next]);
  return `${code} ${savedAttemptLimit(target, name, code)}`;
}

test("a returning student gets their own settings, and a new one the browser's last", () => {
  openLink(week, 'Ada', 'Fall', 2);
  openLink(week, 'Bob', 'Fall', 5);
  openLink(week, 'Eve', 'Spring', 1);
  assert.deepEqual(
    ['ADA', 'Bob', 'Eve', 'Joe'].map((name) => settings(name)),
    ['Fall 2', 'Fall 5', 'Spring 1', 'Spring 1'],
  );
});

test('a student takes their own code to the next assignment', () => {
  openLink(week, 'Ada', 'Fall', 2);
  openLink(next, 'Bob', 'Spring', 1);
  assert.equal(settings('Ada', next), 'Fall undefined');
});

test("a new term's code in the course supersedes the student's", () => {
  openLink({ ...week, class: 'fall' }, 'Ada', 'fall', 2);
  work('Ada', 'fall');
  assert.equal(settings('Ada', { ...week, class: 'spring' }), 'spring undefined');
});

test('work from before students had their own settings keeps its code and limit', () => {
  Object.assign(localStorage, {
    'controllerscope.exercise.class:["week",""]': '["Spring"]',
    'controllerscope.exercise.attempts:["week","fall",3]': '["2"]',
    'controllerscope.exercise.attempts:["week","spring",3]': '["1"]',
  });
  work('Ada', 'Fall');
  work('Bob', 'Spring');
  assert.deepEqual([settings('Ada'), settings('Bob')], ['fall 2', 'Spring 1']);
  assert.deepEqual(namesWithHomework(), ['ada', 'bob']);
});

test('the settings follow the work to a corrected name', () => {
  openLink(week, 'Adda', 'fall', 2);
  work('Adda', 'fall');
  openLink(week, 'Bob', 'fall', 5);
  saveCorrection({ assignment: 'week', class: 'fall', name: 'Ada', original: 'Adda' });
  assert.equal(settings('Ada'), 'fall 2');
});

test('settings leave no name behind after a removal or a typo', () => {
  for (const name of ['Ada', 'Bbo', 'Bob']) openLink(week, name, 'fall', 2);
  work('Bob', 'fall');
  removeNames(['ada']);
  for (const name of ['Bbo', 'Bob']) forgetUnusedName(name);
  assert.doesNotMatch(Object.keys(localStorage).join(), /ada|bbo/);
  openLink(week, 'Eve', 'spring', 1);
  assert.equal(settings('Bob'), 'fall 2');
});
