// Tests the layout of a scene in which three brokers race to create /controller.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Frame, Message, Scene } from '../../gen/diagram.ts';
import { layoutScene, roomFor } from './layout.ts';
import type { Room } from './room.ts';

const laptop = { width: 976, height: 650 };
const phone = { width: 390, height: 0 };
const brokers = ['broker:0', 'broker:1', 'broker:2'];
const frame: Frame = {
  zookeeper: {},
  nodes: brokers.map((id) => ({ id, title: id, state: 'up' })),
};

function message(from: string, to: string, text: string): Message {
  return { id: `${from}>${to}`, kind: 'request', from, to: [to], text, event: 0, legs: [] };
}

const race: Scene = {
  start: frame,
  messages: [
    ...brokers.map((id) => message(id, 'zookeeper', 'create /controller')),
    ...brokers.map((id) => message('zookeeper', id, 'NodeExists')),
  ],
};

test('brokers keep their places when a step adds messages', () => {
  const [idle, busy] = [layoutScene({ start: frame }, laptop), layoutScene(race, laptop)];
  assert.equal(busy.nodesTop, idle.nodesTop);
  assert.deepEqual(busy.nodes.endpoints, idle.nodes.endpoints);
});

test('arrows run from the sender to the receiver', () => {
  const { upperMessages, header, zookeeper, nodesTop } = layoutScene(race, laptop);
  const up = [nodesTop, header.height + zookeeper.height];
  const down = [...up].reverse();
  const heights = upperMessages.map(({ routes }) => routes[0]!.map(({ y }) => y));
  assert.deepEqual(heights, [up, up, up, down, down, down]);
});

test('a producer’s line passes beside a message between brokers', () => {
  const producer = { id: 'producer:app', title: '', acks: '', status: '', counts: '' };
  const start: Frame = {
    ...frame,
    producers: [{ ...producer, state: 'writing', node: 'broker:1' }],
  };
  const messages = [message('broker:0', 'broker:2', 'LeaderAndIsr')];
  const { brokerMessages, producers } = layoutScene({ start, messages }, laptop);
  const { label } = brokerMessages[0]!;
  const route = producers.link('producer:app', 'broker:1')!;
  assert.ok(label.x + label.width < route.at(-1)!.x);
  assert.ok(route.slice(0, -1).every(({ y }) => y >= label.y + label.height));
});

test('labels stay apart and on the screen of a phone', () => {
  const labels = layoutScene(race, phone)
    .upperMessages.filter(({ sharesLabel }) => !sharesLabel)
    .map(({ label }) => label);
  for (const [i, a] of labels.entries()) {
    assert.ok(a.x >= 0 && a.x + a.width <= phone.width);
    for (const b of labels.slice(i + 1)) {
      assert.ok(a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y);
    }
  }
});

test('a request with its response beside it keeps clear of the next', () => {
  const messages = brokers.flatMap((id, i) => {
    const request = { ...message(id, 'zookeeper', 'create /controller'), number: i + 1 };
    const response = message('zookeeper', id, 'NodeExists');
    return [request, { ...response, kind: 'response' as const, request: request.id }];
  });
  for (let width = 700; width <= 1100; width += 5) {
    const placed = layoutScene({ start: frame, messages }, { ...laptop, width }).upperMessages;
    for (const [i, { label }] of placed.slice(1).entries()) {
      const before = placed[i]!.label;
      const gap = label.x - before.x - before.width;
      assert.ok(label.y !== before.y || gap >= 8, `${gap} px at a width of ${width}`);
    }
  }
});

test('identical messages share one long label across their arrows on a phone', () => {
  const messages = brokers.map((id) => message(id, 'zookeeper', 'read /config/topics/orders'));
  const scene = { start: frame, messages };
  assert.ok(layoutScene(scene, laptop).upperMessages.every(({ sharesLabel }) => !sharesLabel));
  const placed = layoutScene(scene, phone).upperMessages;
  assert.deepEqual(
    placed.map(({ sharesLabel }) => sharesLabel),
    [false, true, true],
  );
  const { x, width } = placed[0]!.label;
  assert.ok(placed.every(({ routes }) => x < routes[0]![0]!.x && routes[0]![0]!.x < x + width));
});

function raceOf(count: number): Scene {
  const ids = Array.from({ length: count }, (_, id) => `broker:${id}`);
  const start: Frame = { ...frame, nodes: ids.map((id) => ({ id, title: id, state: 'up' })) };
  const messages = ids.map((id) => message(id, 'zookeeper', 'create /controller'));
  return { start, messages };
}

test('five brokers fit the width of a phone', () => {
  assert.equal(layoutScene(raceOf(5), phone).width, phone.width);
});

test('the labels of ten racing brokers share rows', () => {
  const rows = new Set(layoutScene(raceOf(10), laptop).upperMessages.map(({ label }) => label.y));
  assert.ok(rows.size <= 3, `${rows.size} rows`);
});

test('the scenes of a run agree on where the brokers are', () => {
  const messages = Array.from({ length: 9 }, (_, i) =>
    message('broker:0', 'zookeeper', `read ${i}`),
  );
  const scenes = [{ start: frame }, { start: frame, messages }];
  const tops = (room?: Room) => scenes.map((scene) => layoutScene(scene, laptop, room).nodesTop);
  assert.equal(new Set(tops()).size, 2);
  assert.equal(new Set(tops(roomFor(scenes, laptop))).size, 1);
});

test('an arrow ends at the znode that it concerns', () => {
  const znode = { id: 'znode:/controller', label: '/controller', value: 'broker 0' };
  const start = { ...frame, zookeeper: { znodes: [znode] } };
  const messages = [{ ...message('broker:2', 'zookeeper', 'read'), znode: znode.id }];
  const layout = layoutScene({ start, messages }, laptop);
  const [card, tip] = [
    layout.zookeeper.slots.get(znode.id)!,
    layout.upperMessages[0]!.routes[0]!.at(-1)!,
  ];
  assert.ok(card.x < tip.x && tip.x < card.x + card.width);
  assert.equal(tip.y, layout.header.height + card.y + card.height);
});
