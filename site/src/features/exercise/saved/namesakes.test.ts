import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import * as storage from '../../../lib/storage.ts';
import { variantOf } from '../../../testing/attempts.ts';
import { useBrowser, useTab } from '../../../testing/storage.ts';
import { exportProgress, parseProgress } from '../../progress-file/format.ts';
import { hasStartedUnder, hasWorkUnder, saveEdit } from './attempts.ts';
import { saveCorrection } from './corrections.ts';
import { loadOwnership, mergeOwnership, saveOwnership } from './namesakes.ts';
import {
  hasNamesakeWithID,
  namesWithHomework,
  nameToConfirm,
  ownNames,
  removeNames,
  resumeOwnWork,
  saveName,
  studentName,
  workWithoutID,
} from './student.ts';

function work(student: string): void {
  saveEdit(variantOf(student, ''), 'one', { code: 'x' });
}

function isAsked(text: string): boolean {
  const work = workWithoutID(text);
  return !!work && work.isOwn === undefined;
}

beforeEach(() => {
  useBrowser();
  work('tom');
  saveName('Tom 42', { name: 'Tom', id: '42' });
});

/** Returns the name that a new visit goes on with, in an assignment where some names have work. */
function resumedAmong(...started: string[]): string {
  useTab();
  saveName(nameToConfirm());
  resumeOwnWork((name) => started.includes(name));
  return studentName();
}

for (const answer of [undefined, false]) {
  test(`with the answer ${answer}, the work is neither resumed nor removed`, () => {
    saveOwnership('Tom 42', answer);
    work('Tom 42');
    assert.equal(isAsked('Tom 42'), answer === undefined);
    assert.equal(resumedAmong('Tom'), 'Tom 42');
    removeNames(ownNames(studentName()));
    assert.deepEqual(namesWithHomework(), ['tom']);
    assert.doesNotMatch(exportProgress(), /42/);
  });
}

test('after a yes, the ID is left out only where the work was started without it', () => {
  saveOwnership('Tom 42', true);
  assert.equal(resumedAmong('Tom'), 'Tom');
  assert.deepEqual(ownNames(studentName()), ['tom 42', 'tom']);
  assert.equal(resumedAmong(), 'Tom 42');
  assert.equal(resumedAmong('Tom', 'Tom 42'), 'Tom 42');
});

test('a yes can be taken back', () => {
  saveOwnership('Tom 42', true);
  resumedAmong('Tom');
  saveOwnership('Tom 42', undefined);
  assert.ok(isAsked(studentName()));
  assert.deepEqual(ownNames(studentName()), ['tom 42']);
  assert.equal(resumedAmong('Tom'), 'Tom 42');
});

test('an answer holds for one ID, in any spelling, even after a classmate has worked', () => {
  saveOwnership('Tom 42', true);
  saveName('Tom 77', { name: 'Tom', id: '77' });
  assert.ok(isAsked(studentName()));
  saveName('TOM  42');
  assert.equal(resumedAmong('TOM'), 'TOM');
});

test('only a correction to the same name and ID counts as a yes', () => {
  saveCorrection({ assignment: 'other', class: '', name: 'Tom 77', original: 'Tom' });
  assert.ok(isAsked('Tom 42'));
  saveCorrection({ assignment: 'other', class: '', name: 'Tom 42', original: 'Tom' });
  assert.equal(resumedAmong('Tom'), 'Tom');
});

test('nobody is asked without an ID, or without work under their name alone', () => {
  saveName('Tom', { name: 'Tom', id: '' });
  assert.ok(!isAsked('Tom'));
  work('Ann 42');
  saveName('Ann 77', { name: 'Ann', id: '77' });
  assert.ok(!isAsked('Ann 77'));
});

test('an answer does not outlast the work that it is about', () => {
  saveOwnership('Tom 42', true);
  removeNames(['tom']);
  assert.equal(loadOwnership('Tom 42'), undefined);
});

test("an answer goes into its student's progress file, and not into a namesake's", () => {
  saveOwnership('Tom 42', true);
  assert.doesNotMatch(exportProgress(['tom 42']), /42/);
  const file = parseProgress(exportProgress());
  assert.ok(typeof file !== 'string');
  useBrowser();
  mergeOwnership(file);
  assert.equal(loadOwnership('Tom 42'), true);
});

test('a name is marked only if the browser also has it with an ID', () => {
  assert.ok(!hasNamesakeWithID('Tom'));
  work('Tom Lee');
  assert.ok(!hasNamesakeWithID('Tom'));
  work('Tom 42');
  assert.deepEqual(['TOM', 'Tom 42', 'Tom Lee', ''].filter(hasNamesakeWithID), ['TOM']);
  work('Tom Lee tlee');
  storage.write('exercise.asksForID:week', 'true');
  assert.ok(hasNamesakeWithID('Tom Lee'));
});

for (const saved of ['["Tom","Tom","42"]', '["Tom 42","Tom","42","true"]']) {
  test(`the student that an earlier release saved as ${saved} is asked`, () => {
    storage.write('exercise.who', saved);
    assert.equal(resumedAmong('Tom'), 'Tom 42');
    assert.ok(isAsked(studentName()));
  });
}

test('a student who has cleared their work has still started', () => {
  const variant = variantOf('tom', '');
  const exercises = [variant.entry.exercise.id];
  saveEdit(variant, 'one', { code: '' });
  assert.ok(!hasWorkUnder(variant.identity, exercises));
  assert.ok(hasStartedUnder(variant.identity, exercises));
});
