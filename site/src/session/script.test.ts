// Tests how the lines of a script are grouped into commands.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { groupCommands, withTick } from './script.ts';

function followUps(text: string, autoRun: boolean): string[] {
  return groupCommands(text.split('\n'), autoRun).map((command) => command.followUp);
}

test('each command plays out unless the script paces itself', () => {
  assert.deepEqual(followUps('hold 0\nclock 1s\nhold 1', true), ['until idle', '', 'until idle']);
  const race = 'start 0\nstart 1\nuntil idle\nhold 0';
  assert.deepEqual(followUps(race, true), ['', 'until idle', 'until idle']);
  assert.deepEqual(followUps(race, false), ['', 'until idle', '']);
});

test('the seconds of the running clock merge into one line', () => {
  assert.equal(withTick(''), 'play 1s');
  assert.equal(withTick('play 59s'), 'play 60s');
  assert.equal(withTick('play 2s\nuntil idle'), 'play 2s\nuntil idle\nplay 1s');
  assert.equal(withTick('play 2s\nuntil idle\nplay 1s'), 'play 2s\nuntil idle\nplay 2s');
});
