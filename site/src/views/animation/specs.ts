// Maps each kind of trace event to the animations that illustrate it.

import { ANY, affects, changesTo, type TraceEvent } from '../../engine/event.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Kind } from '../../gen/trace.ts';
import { stateStyles } from '../details/states.ts';
import { processOf } from '../queries.ts';
import type { Target } from './targets.ts';

const maxDeletedZnodes = 8;
const maxCacheUpdates = 6;

export type AnimationStyle =
  | 'packet'
  | 'card'
  | 'chip'
  | 'star'
  | 'token'
  | 'ring'
  | 'grow'
  | 'ghost'
  | 'out'
  | 'flip'
  | 'pop'
  | 'drop'
  | 'error'
  | 'bracket'
  | 'stub'
  | 'clock';

/**
 * An animation that travels between `from` and `to`, or plays `at` one target. `ms` is at 1×
 * speed.
 */
export interface AnimationSpec {
  style: AnimationStyle;
  ms: number;
  easing: string;
  from?: Target;
  to?: Target;
  at?: Target;
  text?: string;
  /** 'back' makes it a round trip, and 'refused' turns it back early. */
  route?: 'back' | 'refused';
  /** An element to hide until the animation ends. */
  hide?: Target;
}

const easeInOut = 'ease-in-out';
const standardEasing = 'cubic-bezier(.4,0,.2,1)';
const arg = (event: TraceEvent, name: string): string => String(event.msg?.args?.[name] ?? '');
const client = (event: TraceEvent): string => arg(event, 'client') || processOf(event.lane);
const highlight = (target: Target, ms = 240): AnimationSpec[] => [
  { style: 'ring', ms, easing: 'ease-out', at: target },
];
const path = (event: TraceEvent): string => arg(event, 'path') || (event.entity ?? '');

function highlightEntity(event: TraceEvent): AnimationSpec[] {
  const [, kind, name] = /^(broker|session) (\S+)/.exec(event.entity ?? '') ?? [];
  if (kind && name) return highlight([kind === 'session' ? 'session' : 'card', name]);
  if (event.entity?.startsWith('/')) return highlight(['row', event.entity]);
  return highlight(['controller', processOf(event.lane)]);
}

function deletedZnodes(event: TraceEvent, ms: number): AnimationSpec[] {
  const gone = (event.diff ?? []).filter(
    (change) => affects(change, 'view', 'row', ANY, 'value') && change.after === undefined,
  );
  return gone
    .slice(0, maxDeletedZnodes)
    .map((change) => ({ style: 'ghost', ms, easing: 'ease-in', at: ['row', change.path[2]!] }));
}

function cacheUpdates(event: TraceEvent): AnimationSpec[] {
  const cells = (event.diff ?? []).filter((change) => affects(change, 'view', 'belief'));
  return cells.slice(0, maxCacheUpdates).map((change) => ({
    style: 'flip',
    ms: 240,
    easing: 'ease-out',
    at: ['cache', change.path[3]!, change.path[2]!],
  }));
}

function multiPaths(event: TraceEvent): string[] {
  const operations = event.msg?.args?.ops;
  return (Array.isArray(operations) ? operations : [])
    .map((value) => String(value).split(' ')[1] ?? '')
    .filter((znode) => znode.startsWith('/'));
}

/** Returns a request's sender and recipient. Channels are named like "0>2". */
function endpoints(event: TraceEvent): { sender: string; recipient: string; code: string } {
  const [sender = '', recipient = ''] = event.lane.includes('>')
    ? event.lane.split('>')
    : [processOf(event.lane), arg(event, 'broker') || arg(event, 'to')];
  return { sender, recipient, code: requestCode(event) };
}

/** Returns the abbreviation of a request, such as "LI" for LeaderAndIsr. */
function requestCode(event: TraceEvent): string {
  const [change] = changesTo(event, 'view', 'lane', ANY, ANY);
  const request = change?.after ?? change?.before;
  if (request) return request.code;
  const name = arg(event, 'kind') || arg(event, 'request') || event.entity || '';
  return name.replace(/[^A-Z]/g, '').slice(0, 3);
}

/** ControlledShutdown and AlterIsr are sent by a broker to the controller. */
const isToController = (code: string): boolean => code === 'CS' || code === 'AI';

const stateAbbreviation = (name: string): string => stateStyles[name]?.code ?? '';

function stateTransition(event: TraceEvent, route?: 'refused'): AnimationSpec[] {
  const machine = (event.entity ?? '').includes('·') ? 'replica' : 'partition';
  const [from, to] = [arg(event, 'from'), arg(event, 'to')];
  const [partition = '', broker = ''] = (event.entity ?? '').split('·');
  const specs: AnimationSpec[] = [
    {
      style: 'token',
      ms: route ? 480 : 520,
      easing: standardEasing,
      at: ['edge', machine, stateAbbreviation(from), stateAbbreviation(to)],
      text: `${stateStyles[to]?.glyph ?? ''} ${event.entity ?? ''}`,
      ...(route ? { route } : {}),
    },
  ];
  if (broker && !route) {
    specs.push({
      style: 'pop',
      ms: 520,
      easing: standardEasing,
      at: ['replica', broker, partition],
    });
  }
  return specs;
}

const specsByKind: Record<Kind, (event: TraceEvent) => AnimationSpec[]> = {
  'zk.read': (event) => [
    {
      style: 'packet',
      ms: 320,
      easing: easeInOut,
      from: ['controller', client(event)],
      to: ['row', path(event)],
      route: 'back',
    },
  ],
  'zk.create': (event) => [
    {
      style: 'grow',
      ms: 180,
      easing: 'ease-out',
      at: ['row', arg(event, 'created') || path(event)],
    },
  ],
  'zk.set': (event) => [
    { style: 'ghost', ms: 240, easing: 'linear', at: ['value', path(event)] },
    { style: 'flip', ms: 240, easing: 'linear', at: ['value', path(event)] },
  ],
  'zk.delete': (event) => [
    { style: 'ghost', ms: 180, easing: 'ease-in', at: ['row', path(event)] },
  ],
  'zk.multi': (event) => [
    { style: 'bracket', ms: 420, easing: easeInOut, at: ['rows', ...multiPaths(event)] },
  ],
  'zk.check': (event) => highlight(['row', path(event)]),
  'zk.error': (event) => [
    ...(multiPaths(event).length > 1
      ? [
          {
            style: 'bracket',
            ms: 420,
            easing: easeInOut,
            at: ['rows', ...multiPaths(event)],
            route: 'refused',
          } as AnimationSpec,
        ]
      : []),
    {
      style: 'error',
      ms: 240,
      easing: 'linear',
      at: ['row', path(event)],
      text: arg(event, 'code'),
    },
  ],
  'watch.arm': (event) => [
    { style: 'pop', ms: 140, easing: easeInOut, at: ['watch', path(event)] },
  ],
  'watch.fire': (event) => [
    {
      style: 'packet',
      ms: 480,
      easing: 'ease-in',
      from: ['watch', path(event)],
      to: ['controller', client(event)],
    },
  ],
  'watch.lost': (event) => [
    { style: 'stub', ms: 300, easing: 'ease-in', at: ['watch', path(event)] },
  ],
  'session.open': (event) => highlight(['session', client(event)]),
  'session.cut': (event) => highlight(['session', client(event)]),
  'session.heal': (event) => highlight(['session', client(event)]),
  'session.learn': (event) => highlight(['card', client(event)]),
  'session.close': (event) => [
    ...highlight(['session', client(event)], 400),
    ...deletedZnodes(event, 400),
  ],
  'session.expire': (event) => [
    ...highlight(['session', client(event)], 400),
    ...deletedZnodes(event, 400),
  ],
  'event.put': (event) => [
    { style: 'drop', ms: 220, easing: 'ease-out', at: ['queueTail', processOf(event.lane)] },
  ],
  'event.take': (event) => [
    {
      style: 'card',
      ms: 260,
      easing: 'ease-out',
      from: ['queueHead', processOf(event.lane)],
      to: ['controller', processOf(event.lane)],
      text: event.entity ?? '',
    },
  ],
  'event.done': (event) => highlight(['controller', processOf(event.lane)]),
  'event.preempt': (event) => [
    { style: 'out', ms: 260, easing: 'ease-out', at: ['queueHead', processOf(event.lane)] },
  ],
  'event.fail': (event) => [
    {
      style: 'error',
      ms: 240,
      easing: 'linear',
      at: ['controller', processOf(event.lane)],
      text: event.entity ?? '',
    },
  ],
  'ctx.set': (event) => {
    const updates = cacheUpdates(event);
    return updates.length > 0 ? updates : highlight(['controller', processOf(event.lane)]);
  },
  'sm.move': (event) => stateTransition(event),
  'sm.refuse': (event) => stateTransition(event, 'refused'),
  'req.batch': (event) => {
    const { sender, recipient, code } = endpoints(event);
    return [
      {
        style: 'chip',
        ms: 160,
        easing: easeInOut,
        from: ['controller', sender],
        to: ['batch', recipient],
        text: code,
      },
    ];
  },
  'req.send': (event) => {
    const { sender, recipient, code } = endpoints(event);
    const up = isToController(code);
    return [
      {
        style: 'chip',
        ms: 260,
        easing: easeInOut,
        from: up ? ['card', sender] : ['batch', recipient],
        to: ['inFlight', up ? sender : recipient],
        text: code,
        hide: ['inFlight', up ? sender : recipient],
      },
    ];
  },
  'req.deliver': (event) => {
    const { sender, recipient, code } = endpoints(event);
    return [
      {
        style: 'chip',
        ms: 460,
        easing: easeInOut,
        from: isToController(code) ? ['card', sender] : ['inFlight', recipient],
        to: [isToController(code) ? 'controller' : 'card', recipient],
        text: code,
      },
    ];
  },
  'req.fenced': (event) => {
    const recipient = processOf(event.lane);
    return [
      {
        style: 'chip',
        ms: 420,
        easing: 'ease-out',
        from: ['batch', recipient],
        to: ['epochCheck', recipient],
        text: '✕',
      },
      {
        style: 'error',
        ms: 420,
        easing: 'ease-out',
        at: ['epochCheck', recipient],
        text: arg(event, 'error'),
      },
    ];
  },
  'req.drop': (event) => {
    const { recipient } = endpoints(event);
    return [{ style: 'out', ms: 260, easing: 'ease-out', at: ['inFlight', recipient] }];
  },
  resp: (event) => {
    const { sender, recipient, code } = endpoints(event);
    return [
      {
        style: 'chip',
        ms: 340,
        easing: easeInOut,
        from: ['card', recipient],
        to: ['controller', sender],
        text: `←${code}`,
      },
    ];
  },
  'broker.state': (event) => highlight(['card', processOf(event.lane)]),
  'config.apply': (event) => highlight(['card', processOf(event.lane)]),
  'notice.skip': (event) => highlight(['card', processOf(event.lane)]),
  'notice.purge': (event) => highlight(['notice', path(event)]),
  'timer.set': (event) => highlight(['controller', processOf(event.lane)]),
  'timer.fire': (event) => highlight(['controller', processOf(event.lane)]),
  hold: (event) => [
    { style: 'pop', ms: 240, easing: easeInOut, at: ['controller', processOf(event.entity ?? '')] },
  ],
  release: (event) => [
    { style: 'pop', ms: 240, easing: easeInOut, at: ['controller', processOf(event.entity ?? '')] },
  ],
  admin: highlightEntity,
  fault: highlightEntity,
  'clock.warp': () => [{ style: 'clock', ms: 600, easing: easeInOut, at: ['time'] }],
};

const maxLeaderChanges = 8;

/** Returns the replicas that became leaders in an event. */
function newLeaders(event: TraceEvent): { broker: string; partition: string }[] {
  return changesTo(event, 'view', 'chip', ANY, ANY)
    .filter(({ before, after }) => after?.role === 'leader' && before?.role !== 'leader')
    .map((change) => ({ broker: change.path[2]!, partition: change.path[3]! }));
}

/** Moves the leader's star from the previous leader to the new one. */
function leaderChanges(event: TraceEvent, recording: Recording): AnimationSpec[] {
  const specs: AnimationSpec[] = [];
  for (const { broker, partition } of newLeaders(event)) {
    if (specs.length === maxLeaderChanges) break;
    const formerLeader = (earlier: TraceEvent | undefined): string | undefined =>
      changesTo(earlier, 'view', 'chip', ANY, partition).find(
        (change) => change.before?.role === 'leader' && change.path[2] !== broker,
      )?.path[2];
    const from = formerLeader(
      recording.findLast(event.i, 0, (earlier) => formerLeader(earlier) !== undefined),
    );
    if (from === undefined) continue;
    specs.push({
      style: 'star',
      ms: 420,
      easing: easeInOut,
      from: ['replica', from, partition],
      to: ['star', partition],
      hide: ['star', partition],
      text: '★',
    });
  }
  return specs;
}

function baseSpecs(event: TraceEvent): AnimationSpec[] {
  return [
    ...specsByKind[event.kind](event),
    ...(event.kind === 'ctx.set' ? [] : cacheUpdates(event)),
  ];
}

export function animationsFor(event: TraceEvent, recording: Recording): AnimationSpec[] {
  return [...baseSpecs(event), ...leaderChanges(event, recording)];
}

/** Reports whether an event gets more than a highlight. Others are skipped in long transitions. */
export function isSignificant(event: TraceEvent): boolean {
  return baseSpecs(event).some((spec) => spec.style !== 'ring') || newLeaders(event).length > 0;
}
