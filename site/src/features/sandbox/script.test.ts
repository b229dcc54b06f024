// Tests how script text is split into commands.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseCommands, scriptLines, withTick } from './script.ts';

function followUps(text: string, autoRun: boolean): string[] {
  return parseCommands(text, autoRun).map((command) => command.followUp);
}

test('a shell command keeps all of its lines', () => {
  const commands = [
    "$ bin/kafka-reassign-partitions.sh --execute \\\n  --file '{\n  1 }\n' # it's",
    "hold zk.0'1",
    "cat <<-'END' > a\n# it's\n\nrun\n\tEND",
    '> cat plan.json\n{"a": {"b": "}"}\n}',
    'echo "a\\"\nb" > c',
    'kafka-topics.bat ^\n --list',
    'run',
  ];
  const pasted = `# a 'comment\n${commands.join('\n\n')}\n`.replaceAll('\n', '\r\n');
  assert.deepEqual(scriptLines(pasted), commands);
});

test('a command of the ZooKeeper shell keeps its pasted output', () => {
  const commands = [
    '$ zookeeper-shell.sh zk\nConnecting to zk\n\nWATCHER::\n\nWatchedEvent state:SyncConnected',
    'ls /brokers/ids\n[0, 1]',
    '[zk: zk(CONNECTED) 0] get -s /a\nhello\ncZxid = 0x2',
    '[zk: zk(CONNECTED) 1] create /b\nCreated /b',
    'zkCli.sh <<EOF\nls /\nEOF',
    'run',
  ];
  assert.deepEqual(scriptLines(commands.join('\n')), commands);
});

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
