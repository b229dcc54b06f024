import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser, useTab } from '../../../testing/storage.ts';
import { fieldsOf, nameToConfirm, saveName } from './student.ts';
import { isTooLong, joinID, joinMaskedID, splitID } from './student-id.ts';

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

test('the limit counts characters, as the grader does', () => {
  assert.deepEqual(['𠮷'.repeat(80), 'a'.repeat(81)].map(isTooLong), [false, true]);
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
