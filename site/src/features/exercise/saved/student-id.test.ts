import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser, useTab } from '../../../testing/storage.ts';
import { saveCorrection } from './corrections.ts';
import {
  confirmName,
  fieldsOf,
  nameToConfirm,
  resumeOwnWork,
  saveName,
  studentName,
} from './student.ts';
import { joinID, joinMaskedID, splitID } from './student-id.ts';

for (const [name, id, want] of [
  ['Ada Lovelace', '20270108', 'Ada Lovelace 20270108'],
  [' Ada Lovelace ', ' 2027 0108', 'Ada Lovelace 20270108'],
  ['李娜', '２０２７０１０８', '李娜 20270108'],
  ['Ada Lovelace 20270108', '20270108', 'Ada Lovelace 20270108'],
  ['Ada Lovelace', '', 'Ada Lovelace'],
  ['', '20270108', ''],
] as const) {
  test(`the fields "${name}" and "${id}" make "${want}"`, () =>
    assert.equal(joinID({ name, id }), want));
}

for (const [name, id, want] of [
  ['Wei Zhang', '20270111', 'Wei Zhang …11'],
  ['Wei Zhang 20270111', '2027 011１ ', 'Wei Zhang …11'],
  ['Wei Zhang', 'wzhang42@x.edu', 'Wei Zhang …42'],
  ['Group', '12', 'Group 12'],
  ['Wei Zhang', '', 'Wei Zhang'],
] as const) {
  test(`a classmate sees "${name}" and "${id}" as "${want}"`, () =>
    assert.equal(joinMaskedID({ name, id }), want));
}

test('only a last word with a digit or an @ is taken for an ID', () => {
  assert.deepEqual(['Ada King s1815', 'Ada a@x.edu', 'Ada King', '1815'].map(splitID), [
    { name: 'Ada King', id: 's1815' },
    { name: 'Ada', id: 'a@x.edu' },
    { name: 'Ada King', id: '' },
    { name: '1815', id: '' },
  ]);
});

test('a username stays apart from the name in a new tab, and after it is confirmed', () => {
  useBrowser();
  const fields = { name: 'Ada King', id: 'aking' };
  saveName(joinID(fields), fields);
  useTab();
  assert.deepEqual(fieldsOf(nameToConfirm()), fields);
  saveName(nameToConfirm());
  assert.deepEqual(fieldsOf('ada king aking'), fields);
  saveName('Bob');
  assert.deepEqual([fieldsOf('Bob'), fieldsOf('Ada King aking')], [undefined, undefined]);
});

/** Returns the name that a new visit goes on with, in an assignment where some names have work. */
function resumedAmong(...started: string[]): string {
  useTab();
  confirmName(nameToConfirm());
  resumeOwnWork((name) => started.includes(name));
  return studentName();
}

test('an ID that was added to a name is left out only where the work was started without it', () => {
  useBrowser();
  saveName('Tom 42', { name: 'Tom', id: '42' });
  assert.equal(resumedAmong('Tom'), 'Tom');
  assert.equal(resumedAmong(), 'Tom 42');
  assert.equal(resumedAmong('Tom', 'Tom 42'), 'Tom 42');
});

test('a namesake keeps their ID, until they correct the name without it to their own', () => {
  useBrowser();
  saveName('Tom 42', { name: 'Tom', id: '42', mayHaveNamesake: true });
  resumeOwnWork((name) => name === 'Tom');
  assert.equal(studentName(), 'Tom 42');
  saveCorrection({ assignment: 'other', class: '', name: 'Tom 77', original: 'Tom' });
  assert.equal(resumedAmong('Tom'), 'Tom 42');
  saveCorrection({ assignment: 'other', class: '', name: 'Tom 42', original: 'Tom' });
  assert.equal(resumedAmong('Tom'), 'Tom');
});

test('a student who confirms a name without an ID is not taken for a namesake', () => {
  useBrowser();
  saveName('Tom', { name: 'Tom', id: '', mayHaveNamesake: true });
  assert.equal(resumedAmong('Tom'), 'Tom');
  assert.deepEqual(fieldsOf('Tom'), { name: 'Tom', id: '' });
});
