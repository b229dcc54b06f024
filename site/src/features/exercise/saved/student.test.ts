import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { variantOf } from '../../../testing/attempts.ts';
import { useBrowser, useTab } from '../../../testing/storage.ts';
import { exportProgress, parseProgress } from '../../progress-file/format.ts';
import type { Assignment } from '../catalog.ts';
import { applyEdit } from '../rules/record.ts';
import {
  loadAsksForID,
  mergeAssignments,
  rememberExercises,
  saveAsksForID,
} from './assignments.ts';
import { savedIdentities, saveEdit, updateAfter } from './attempts.ts';
import {
  claimsOn,
  identityOf,
  latestNames,
  saveCorrection,
  savedCorrections,
  takeOver,
} from './corrections.ts';
import {
  declineName,
  homeworkByAssignment,
  maskID,
  nameToConfirm,
  ownNames,
  removeNames,
  saveName,
  studentName,
} from './student.ts';
import { nameTag } from './values.ts';

beforeEach(() => void useBrowser());

const who = (): string[] => [studentName(), nameToConfirm()];

function work(student: string, code = ''): void {
  saveEdit(variantOf(student, code), 'one', { code: 'x' });
}

function correct(original: string, name: string, assignment = 'week'): void {
  saveCorrection({ assignment, class: '', name, original });
}

test('a new tab asks about the last name instead of working under it', () => {
  assert.deepEqual(who(), ['', '']);
  saveName(' Ada ');
  assert.deepEqual(who(), ['Ada', '']);
  useTab();
  assert.deepEqual(who(), ['', 'Ada']);
});

test('IDs are masked once a link has asked for one, also where a progress file is imported', () => {
  const week = { id: 'week' } as Assignment;
  const shown = (): string[] => ['bob s1815', 'Ada Lovelace', 'Jane jdoe'].map(maskID);
  assert.deepEqual(shown(), ['bob s1815', 'Ada Lovelace', 'Jane jdoe']);
  saveAsksForID(week, true);
  saveName('Jane jdoe', { name: 'Jane', id: 'jdoe' });
  assert.deepEqual(shown(), ['bob …15', 'Ada Lovelace', 'Jane …oe']);
  const file = parseProgress(exportProgress());
  assert.ok(typeof file !== 'string');
  useBrowser();
  mergeAssignments(file);
  assert.ok(loadAsksForID(week));
  assert.equal(maskID('bob s1815'), 'bob …15');
});

test('a tab that has declined a name does not ask again, and others still do', () => {
  saveName('Ada');
  useTab();
  declineName();
  assert.deepEqual(who(), ['', '']);
  useTab();
  assert.deepEqual(who(), ['', 'Ada']);
});

test("a name in one tab does not change another tab's", () => {
  const first = useTab();
  saveName('Ada');
  useTab();
  saveName('Bob');
  useTab(first);
  assert.deepEqual(who(), ['Ada', '']);
});

test('a correction applies to one assignment and class', () => {
  correct('Adda', 'Ada');
  const leadsTo = (assignment: string, code: string): string =>
    identityOf({ assignment, class: code, name: 'ADA' }).student;
  assert.deepEqual(
    [leadsTo('week', ''), leadsTo('week', 'fall'), leadsTo('next', '')],
    ['Adda', 'ADA', 'ADA'],
  );
});

test('a correction claims the original name in every assignment that shares its work', () => {
  rememberExercises({ id: 'week', exercises: ['sample'] });
  rememberExercises({ id: 'overlap', exercises: ['other', 'sample'] });
  rememberExercises({ id: 'apart', exercises: ['other'] });
  correct('Bob', 'Ada');
  const claimants = (assignment: string, name: string, code = ''): string =>
    claimsOn({ assignment, class: code, name })
      .map((claim) => claim.name)
      .join();
  assert.deepEqual(
    [claimants('week', 'BOB'), claimants('overlap', 'Bob'), claimants('apart', 'Bob')],
    ['ada', 'ada', ''],
  );
  assert.deepEqual([claimants('week', 'Ada'), claimants('week', 'Bob', 'fall')], ['', '']);
  correct('Bobb', 'Bob');
  assert.equal(claimants('week', 'Bob'), '', 'the name now leads to other work');
});

test('removal covers the names that were corrected, in every class, and leaves nothing of them', () => {
  for (const name of ['Addda', 'Adda', 'Ada']) work(name);
  work('Ada', 'fall');
  correct('Addda', 'Adda');
  correct('Adda', 'Ada', 'next');
  saveName('Ada');
  assert.deepEqual(ownNames('Ada'), ['ada', 'adda', 'addda']);
  removeNames(ownNames('Ada'));
  assert.deepEqual(
    { ...localStorage },
    { 'controllerscope.exercise.removals': JSON.stringify(['ada', 'adda', 'addda'].map(nameTag)) },
  );
  assert.deepEqual(who(), ['', '']);
});

test('a later correction replaces the earlier ones, until it is undone', () => {
  rememberExercises({ id: 'week', exercises: ['sample'] });
  const as = (name: string) => ({ assignment: 'week', class: '', name });
  const claimants = (): string[] =>
    ['Adda', 'Ada', 'Ada L'].map((name) => latestNames(claimsOn(as(name))).join());
  for (const name of ['Ada', 'Ada L']) takeOver({ ...as(name), original: 'Adda' });
  assert.deepEqual(claimants(), ['ada l', 'ada l', '']);
  assert.deepEqual(ownNames('Ada L'), ['ada l', 'adda', 'ada']);
  correct('Ada L', 'Ada L');
  assert.deepEqual(claimants(), ['ada', '', '']);
  assert.deepEqual(ownNames('Ada L'), ['ada l']);
  for (const name of ['Ada L', 'Ada']) takeOver({ ...as(name), original: 'Adda' });
  assert.deepEqual(claimants(), ['ada', '', 'ada']);
  removeNames(ownNames('Ada'));
  assert.deepEqual(Object.keys(localStorage).sort(), [
    'controllerscope.exercise.exercises:week',
    'controllerscope.exercise.removals',
  ]);
});

test("removal takes the name from the student's other tabs, but not a classmate's", () => {
  const tabs = ['Bob', 'Ada', 'ADA'].map((name) => {
    const tab = useTab();
    saveName(name);
    work(name);
    return tab;
  });
  removeNames(ownNames('Ada'));
  const names = tabs.map((tab) => useTab(tab) && studentName());
  assert.deepEqual(names, ['Bob', '', '']);
  saveName('Ada');
  assert.equal(studentName(), 'Ada');
});

test('removal leaves the tab of a classmate who has no work yet', () => {
  localStorage.setItem('controllerscope.exercise.removals', '2'); // a count, from an earlier release
  const [bob, ada] = ['Bob', 'Ada'].map((name) => {
    const tab = useTab();
    saveName(name);
    return tab;
  });
  work('Ada');
  useTab();
  removeNames(['ada']);
  assert.deepEqual(
    [bob, ada].map((tab) => useTab(tab) && studentName()),
    ['Bob', ''],
  );
});

test('homework is listed by assignment, under the corrected name where a correction covers it', () => {
  rememberExercises({ id: 'week', exercises: ['sample'] });
  rememberExercises({ id: 'untouched', exercises: ['other'] });
  work('Adda');
  correct('Adda', 'Ada');
  const corrected = { name: 'Ada', assignment: 'week', count: 1 };
  assert.deepEqual(homeworkByAssignment('Ada'), [corrected]);
  work('Adda', 'fall');
  assert.deepEqual(homeworkByAssignment('Ada'), [corrected, { ...corrected, name: 'adda' }]);
});

test('a result that arrives after a removal brings no work back', async () => {
  const saveResult = (student: string): Promise<string> =>
    updateAfter(variantOf(student, ''), 'one', Promise.resolve('y'), (record, code) =>
      applyEdit(record, { code }),
    );
  work('Ada');
  const pending = [saveResult('Ada'), saveResult('Bob')];
  removeNames(['ada']);
  await Promise.all(pending);
  assert.deepEqual(savedIdentities(['sample']), [{ student: 'bob', class: '' }]);
});

test('removal leaves practice, and the work of a classmate who has claimed this name', () => {
  for (const name of ['0', 'Bob']) work(name);
  work('0', 'practice');
  correct('0', 'Bob');
  removeNames(ownNames('0'));
  assert.deepEqual(savedIdentities(['sample']), [
    { student: '0', class: 'practice' },
    { student: 'bob', class: '' },
  ]);
  assert.deepEqual(savedCorrections(), []);
});
