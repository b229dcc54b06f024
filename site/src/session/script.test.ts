// Tests how the lines of a script are grouped into commands.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupCommands, isWholeRun, linesAfter, withoutPosition, withTick } from './script.ts';

function followUps(text: string, autoRun: boolean): string[] {
  return groupCommands(text.split('\n'), autoRun).map((command) => command.followUp);
}

test('each command plays out unless the script paces itself', () => {
  assert.deepEqual(followUps('hold 0\nclock 1s\nhold 1', true), ['until idle', '', 'until idle']);
  const race = 'start 0\nstart 1\nuntil idle\nhold 0';
  assert.deepEqual(followUps(race, true), ['', 'until idle', 'until idle']);
  assert.deepEqual(followUps(race, false), ['', 'until idle', '']);
});

test('the lines after some commands leave out the follow-ups of those commands', () => {
  const lines = ['hold 0', 'until idle', 'hold 1', 'hold x', 'until idle'];
  assert.deepEqual(linesAfter(lines, 0), lines);
  assert.deepEqual(linesAfter(lines, 1), ['hold 1', 'hold x', 'until idle']);
  assert.deepEqual(linesAfter(lines, 2), ['hold x', 'until idle']);
  assert.deepEqual(linesAfter(lines, 3), []);
});

test('a cluster line, a directive or a trace makes a whole run', () => {
  const whole = [
    '# a\n cluster\r\n',
    'cluster brokers=0',
    'hold 0\n#@end-setup',
    '#@seed 2',
    ' {"',
  ];
  for (const text of whole) assert.ok(isWholeRun(text), text);
  for (const text of ['', 'clusters', '# cluster\nhold 0', 'zk set /a {}'])
    assert.ok(!isWholeRun(text), text);
});

test('an error loses its position, and nothing else', () => {
  assert.equal(withoutPosition('script:12:8: unknown command'), 'unknown command');
  assert.equal(withoutPosition('script:3: echo script:4: x'), 'echo script:4: x');
});

test('the seconds of the running clock merge into one line', () => {
  assert.equal(withTick(''), 'play 1s');
  assert.equal(withTick('play 59s'), 'play 60s');
  assert.equal(withTick('play 2s\nuntil idle'), 'play 2s\nuntil idle\nplay 1s');
  assert.equal(withTick('play 2s\nuntil idle\nplay 1s'), 'play 2s\nuntil idle\nplay 2s');
});
