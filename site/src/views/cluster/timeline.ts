// Reads a scene's schedule: which frame is on the screen at a given time, and how far each message has
// got. The Go package core/explain/diagram has decided all times.

import type { Frame, Motion, Scene } from '../../gen/diagram.ts';
import { clamp, ease } from './geometry.ts';

export interface Moment {
  frame: Frame;
  /** The frame before, and how far the panels have changed from it, from 0 to 1. */
  previous: Frame;
  change: number;
  /** Before that, how far the controller's event has traveled. */
  travel: number;
  /** The frame after, and how much of the wait for it has passed, from 0 to 1. */
  next: Frame;
  waited: number;
  /** The frame's caption or, while sessions count down, one that keeps up with them. */
  caption: string | undefined;
}

function share(time: number, start: number, end: number): number {
  return time >= end ? 1 : clamp((time - start) / (end - start), 0, 1);
}

/** `time` is in milliseconds from the start of the scene. */
export function momentAt({ start, stages = [] }: Scene, time: number): Moment {
  const index = stages.findLastIndex(({ atMs }) => atMs <= time);
  const [current, next] = [stages[index], stages[index + 1]];
  const frame = current?.frame ?? start;
  const waited = next ? share(time, next.startMs, next.atMs) : 0;
  const captions = [frame.caption, ...(next?.ticks ?? [])];
  return {
    frame,
    previous: stages[index - 1]?.frame ?? start,
    change: current ? share(time, current.moveMs, current.endMs) : 1,
    travel: current ? share(time, current.atMs, current.moveMs) : 1,
    next: next?.frame ?? frame,
    waited,
    caption: captions[Math.round(waited * (captions.length - 1))],
  };
}

/** A part of a scene's time. */
export interface Interval {
  fromMs: number;
  toMs: number;
}

/** Returns the time at the start of a scene in which nothing happens but an election, if there is any. */
export function openingElection({
  start,
  stages = [],
  messages = [],
}: Scene): Interval | undefined {
  const [first] = stages;
  const rest = (frame: Frame): string =>
    JSON.stringify({ ...frame, inside: { ...frame.inside, caption: undefined } }, (key, value) =>
      key === 'table' ? undefined : value,
    );
  if (!first || rest(first.frame) !== rest(start)) return undefined;
  const isAlone = messages.every(({ legs }) => legs[0]!.startMs >= first.endMs);
  return isAlone ? { fromMs: first.atMs, toMs: first.endMs } : undefined;
}

export type Status = 'unsent' | 'moving' | 'waiting' | 'ended';

export function statusAt({ legs }: Motion, time: number): Status {
  if (time >= legs.at(-1)!.endMs) return 'ended';
  if (legs.some(({ startMs, endMs }) => startMs < time && time < endMs)) return 'moving';
  return legs[0]!.from === 'sender' && time <= legs[0]!.startMs ? 'unsent' : 'waiting';
}

/** Returns the part of its way that a message has covered. It waits at the part `midway`. */
export function progressAt({ legs }: Motion, time: number, midway = 0.75): number {
  const places = { sender: 0, midway, receiver: 1 };
  const { from, to, startMs, endMs } = legs.findLast((leg) => leg.startMs <= time) ?? legs[0]!;
  return places[from] + (places[to] - places[from]) * ease(share(time, startMs, endMs));
}
