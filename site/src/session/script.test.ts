// Tests how the lines of a script are grouped into commands.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  groupCommands,
  isWholeRun,
  linesAfter,
  preferUntilIdle,
  splitSetup,
  withoutPosition,
  withoutRetries,
  withTick,
} from './script.ts';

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

test('only an until idle that was typed is literal', () => {
  const commands = groupCommands(['hold 0', 'until idle', 'until idle', 'hold 1'], true);
  assert.deepEqual(
    commands.map(({ isLiteral }) => isLiteral),
    [true, true, false],
  );
});

test('until quiet stays only where it has made a difference', () => {
  const script = withoutRetries('stop 0\nuntil idle\nzk set /a "until idle"\nuntil idle');
  const endedIdle = [true, false];
  assert.equal(
    preferUntilIdle(script, () => endedIdle.shift()),
    'stop 0\nuntil idle\nzk set /a "until idle"\nuntil quiet',
  );
});

test('a setup is split after its cluster line, unless it says when time passes', () => {
  assert.deepEqual(splitSetup('# a\ncluster brokers=0\nbroker start 0'), {
    cluster: '# a\ncluster brokers=0',
    commands: '\n\nbroker start 0',
  });
  for (const rest of ['', '# b', 'hold 0\nuntil idle', 'play 1s\nhold 0', 'hold 0\n#@end-setup'])
    assert.equal(splitSetup(`cluster brokers=0\n${rest}`), undefined, rest);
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
