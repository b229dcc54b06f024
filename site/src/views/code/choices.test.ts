import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Code } from '../../gen/code.ts';
import type { EventName, TraceEvent } from '../../gen/trace.ts';
import { type Choice, choicesFor, commandsFor, kafkaMethods, withFixes } from './choices.ts';

function goFunction(mirrors?: string): Code['functions'][string] {
  const source = { file: 'a.go', line: 1, html: [] };
  return mirrors ? { ...source, mirrors: [{ name: mirrors, url: '' }] } : source;
}

const code: Code = {
  decisions: [
    { event: 'LeaderChosen', when: { strategy: 'offline' }, listings: [{ function: 'offline' }] },
    { event: 'LeaderChosen', listings: [{ function: 'other' }] },
    { event: 'BrokersChanged', listings: [{ function: 'compare' }, { function: 'helper' }] },
    { event: 'RecordsAppended', routine: true, listings: [{ function: 'helper' }] },
  ],
  functions: {
    offline: goFunction('Election.offline'),
    other: goFunction('Election.other'),
    compare: goFunction(),
    helper: goFunction(),
    onFailure: goFunction('Controller.onFailure'),
  },
  events: { BrokersChanged: { name: 'Controller.processChange', url: '' } },
};

function event(name: EventName, args = {}): TraceEvent {
  return { name, args, index: 0, id: '', timeMs: 0, thread: '', hash: '' };
}

const offline = event('LeaderChosen', { strategy: 'offline' });
const events = [
  event('WatchFired'),
  event('BrokersChanged'),
  offline,
  event('LeaderChosen', { strategy: 'preferred' }),
  offline,
];

function label(choice: Choice | undefined): string {
  return `${choice?.listings[0]?.function} ${choice?.events.length}`;
}

test('groups events by decision, in time order, and opens the most important', () => {
  const { choices, initial } = choicesFor(code, events, undefined);
  assert.deepEqual(choices.map(label), ['compare 1', 'offline 2', 'other 1']);
  assert.equal(label(initial), 'offline 2');
});

test('opens the decision that the lesson cites', () => {
  const { choices, initial } = choicesFor(code, events, 'Controller.processChange');
  assert.equal(choices.length, 3);
  assert.equal(label(initial), 'compare 1');
  assert.deepEqual(kafkaMethods(code, initial!), [[code.events.BrokersChanged], []]);
});

test('lists cited code that made none of the decisions after them, and opens it', () => {
  const { choices, initial } = choicesFor(code, events, 'Controller.onFailure');
  assert.equal(label(choices.at(-1)), 'onFailure 0');
  assert.equal(label(initial), 'onFailure 0');
  assert.equal(label(choicesFor(code, [], 'Controller.onFailure').initial), 'onFailure 0');
});

test('puts routine decisions last', () => {
  const append = event('RecordsAppended');
  const { choices } = choicesFor(code, [append, offline], 'Controller.onFailure');
  assert.deepEqual(choices.map(label), ['offline 1', 'onFailure 0', 'helper 1']);
  assert.equal(label(choicesFor(code, [append], 'Controller.onFailure').initial), 'onFailure 0');
  assert.equal(label(choicesFor(code, [append], undefined).initial), 'helper 1');
});

test('offers nothing for a step without decisions', () => {
  assert.deepEqual(choicesFor(code, [event('WatchFired')], 'Controller.unknown'), {
    choices: [],
    initial: undefined,
  });
});

const fix = { first: 2, last: 2, fixes: ['a', 'b'], function: 'fix' };
const guard = { first: 3, last: 5, guard: 'c' };
const withSwitches: Code = {
  ...code,
  functions: {
    compare: { ...goFunction(), switches: [fix, guard] },
    fix: { ...goFunction(), isFix: true },
  },
};

test('a switch acts only if the run has changed it', () => {
  assert.deepEqual(commandsFor(fix, { fix: { other: true } }), []);
  assert.deepEqual(commandsFor(fix, { fix: { b: true } }), ['fix.b on']);
  assert.deepEqual(commandsFor(guard, {}), []);
  assert.deepEqual(commandsFor(guard, { guard: { c: false } }), ['guard.c off']);
});

test('adds the code of a fix that is on', () => {
  const listings = [{ function: 'compare' }];
  assert.deepEqual(withFixes(withSwitches, listings, { guard: { c: false } }), listings);
  assert.deepEqual(withFixes(withSwitches, listings, { fix: { a: true, b: true } }), [
    ...listings,
    { function: 'fix' },
  ]);
});

test('credits no Kafka method with a fix', () => {
  const choice = { listings: [{ function: 'fix' }], events: [event('BrokersChanged')] };
  assert.deepEqual(kafkaMethods(withSwitches, choice), [[]]);
});
