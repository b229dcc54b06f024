// Tests which state machines the open controller shows at each width, and how large.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Inside, Machine, Message, Table } from '../../../gen/diagram.ts';
import { PARTITION_STATES, REPLICA_STATES } from '../ids.ts';
import { narrow } from '../metrics.ts';
import { summaryScene } from '../still.ts';
import { routeLanes } from './lanes.ts';
import { layoutMachines } from './machines.ts';
import { makesWay, placeBetween } from './make-way.ts';

const [laptop, phone] = [912, 366];

/** A state's ID is its label here. */
function machineOf(kind: Machine['kind'], path: string, more: Partial<Machine> = {}): Machine {
  const ids = path.split(' ');
  const styles: Record<string, object> = { Online: { style: 'ok' }, Offline: { style: 'problem' } };
  return {
    kind,
    title: kind,
    countText: '{count}',
    edges: ids.slice(1).map((to, i) => `${ids[i]}>${to}`),
    states: [...new Set(ids)].map((id) => ({ id, label: id, ...styles[id] })),
    tokens: [{ id: '1', label: '1', state: 'Online' }],
    ...more,
  };
}

const LIFE = 'NonExistent New Online Offline Online';
const DELETION = `${LIFE} Offline DeletionStarted DeletionSuccessful NonExistent`;

function frameOf(partition: Machine, replica: Machine, table?: Table): Inside {
  const titles = { title: '', shortTitle: '', about: '' };
  const parts = [
    { ...titles, id: PARTITION_STATES, machine: partition, table },
    { ...titles, id: REPLICA_STATES, machine: replica },
  ];
  return { id: 'controller:0', node: 'broker:0', title: '', parts };
}

const partition = machineOf('partition', LIFE);
const early = frameOf(partition, machineOf('replica', LIFE, { partial: true }));
const late = frameOf(partition, machineOf('replica', DELETION));
const placed = (frame: Inside) => layoutMachines([frame], PARTITION_STATES, laptop).machines!;
const election: Table = { title: 'Who should lead?', rows: ['Assignment'] };

/** Returns all the values in a drawing, which include its text and the IDs of its edges. */
function valuesOf(drawing: unknown): unknown[] {
  if (Array.isArray(drawing)) return drawing.flatMap(valuesOf);
  const { values } = Object(drawing) as { values?: unknown[] };
  return values ? valuesOf(values) : [drawing];
}

function drawn(frame: Inside, width: number, subjects?: string[]): unknown[] {
  const { draw } = layoutMachines([frame], PARTITION_STATES, width, subjects);
  return valuesOf(draw(frame, frame, 1, { subjects: [] }));
}

test('the machines have 18 px type only while the deletion states are still to come', () => {
  const sizes = (frame: Inside) => placed(frame).map(({ scale }) => Math.round(14 * scale));
  assert.deepEqual(sizes(early), [18, 18]);
  assert.deepEqual(sizes(late), [14, 14]);
  assert.deepEqual(sizes(frameOf(partition, machineOf('replica', LIFE))), [14, 14]);
});

test('an enlarged machine stays put when a table stands beside it', () => {
  const [alone] = placed(frameOf(partition, early.parts[1]!.machine!, election));
  assert.deepEqual(alone!.arrangement, placed(early)[0]!.arrangement);
});

test('the machines make way once, from exactly where they were to where they will be', () => {
  const [from, to] = [placed(early), placed(late)];
  assert.deepEqual(
    [makesWay(from, from), makesWay(from, to), makesWay(to, to), makesWay(from, undefined)],
    [false, true, false, false],
  );
  for (const [share, end] of [from[1]!, to[1]!].entries()) {
    const { at, scale, arrangement } = placeBetween(from[1]!, to[1]!, share);
    assert.deepEqual([at, scale], [end.at, end.scale]);
    assert.deepEqual(arrangement.states.get('Offline'), end.arrangement.states.get('Offline'));
  }
});

test('a phone shows an election as a table, unless the machine is the subject', () => {
  const frame = frameOf(partition, machineOf('replica', LIFE), election);
  const shown = (width: number, subjects?: string[]) =>
    [election.title, 'Offline>Online'].filter((v) => drawn(frame, width, subjects).includes(v));
  assert.deepEqual(shown(phone), [election.title]);
  assert.deepEqual(shown(phone, [PARTITION_STATES]), ['Offline>Online']);
  assert.deepEqual(shown(laptop, [PARTITION_STATES]), [election.title, 'Offline>Online']);
});

test('a phone shows both machines whole while they have no tokens', () => {
  const frame = frameOf({ ...partition, tokens: [] }, machineOf('replica', LIFE, { tokens: [] }));
  const panels = [...layoutMachines([frame], PARTITION_STATES, phone).panels!.values()];
  assert.deepEqual(
    panels.map(({ x }) => x),
    [0, phone / 2],
  );
  assert.equal(drawn(frame, phone).filter((value) => value === 'NonExistent>New').length, 2);
});

test('a phone keeps the earlier causes of the arrows that it draws', () => {
  const labels = { 'Online>Offline': ['leader died'], 'New>Online': ['first leader'] };
  const values = drawn(frameOf({ ...partition, labels }, machineOf('replica', LIFE)), phone);
  assert.ok(values.includes('leader died'));
  assert.ok(!values.map(String).join().includes('first leader'));
});

test('a summary has the causes of the earlier steps and of the last one', () => {
  const move = (from: string, to: string, cause: string) => ({ from, to, cause, tokens: ['1'] });
  const replica = machineOf('replica', DELETION, {
    labels: { 'Online>Offline': ['died, or deleted', 'deleted'], 'Offline>Online': ['joined'] },
    transitions: [
      move('Offline', 'Online', 'bounced'),
      move('Online', 'Offline', 'deleted'),
      move('Offline', 'DeletionStarted', 'sent'),
    ],
  });
  const { start } = summaryScene({ start: { inside: frameOf(partition, replica) } });
  const { labels, transitions } = start.inside!.parts[1]!.machine!;
  assert.equal(transitions, undefined, 'their causes would replace the labels');
  assert.deepEqual(labels, {
    'Online>Offline': ['died, or deleted'],
    'Offline>Online': ['joined · bounced'],
    'Offline>DeletionStarted': ['sent'],
  });
});

test('the messages that carry one request share a label', () => {
  const request = (text: string, ...to: string[]): Message => {
    const id = `${text} ${to}`;
    return { id, kind: 'request', from: 'controller:0', to, text, event: 0, legs: [] };
  };
  const messages = [
    request('UpdateMetadata', 'broker:0'),
    request('LeaderAndIsr', 'broker:1'),
    request('UpdateMetadata', 'broker:1'),
  ];
  const endOf = (_: Message, id: string) => {
    return { x: id === 'broker:1' ? 600 : 100, y: 0, width: 100, height: 50 };
  };
  const lanes = routeLanes(messages, endOf, { x: 0, width: 0 }, { x: 0, width: laptop }, narrow);
  const routed = lanes.place({ x: 0, y: 0 }, 0, lanes.height, 0);
  assert.deepEqual(
    routed.map(({ message, routes, sharesLabel }) => [
      message.id,
      routes.map((route) => route.at(-1)!.x > 600),
      sharesLabel,
    ]),
    [
      ['UpdateMetadata broker:0', [false], false],
      ['UpdateMetadata broker:1', [true], true],
      ['LeaderAndIsr broker:1', [true], false],
    ],
  );
});
