// Maps the time in a scene to a position on the bar that scrubs it. Each of the scene's stops gets an
// equal share of the bar, so that its label has room. Position 0 is the start, and n is the nth stop.

import type { Moment, Scene } from '../../gen/diagram.ts';
import { clamp } from '../../views/cluster/geometry.ts';

export interface Stop {
  /** The time at which its share of the bar begins. */
  startMs: number;
  timeMs: number;
  label: string;
}

/** The picture at a moment's `endMs` may already be the next one's. */
export function lastFrameOf({ endMs }: Moment): number {
  return endMs - 1;
}

/** Returns the stops after `fromMs`, or none if nothing moves. The last one is the end of the scene. */
export function stopsOf({ moments = [], durationMs = 0 }: Scene, fromMs = 0): Stop[] {
  if (durationMs === 0) return [];
  const main = moments.filter(({ stop, endMs }) => stop && endMs > fromMs);
  const times = [fromMs, ...main.slice(0, -1).map(lastFrameOf), durationMs];
  return times
    .slice(1)
    .map((timeMs, i) => ({ startMs: times[i]!, timeMs, label: main[i]?.stop ?? '' }));
}

export function positionAt(stops: Stop[], timeMs: number): number {
  const i = stops.findIndex((stop) => timeMs < stop.timeMs);
  if (i < 0) return stops.length;
  const { startMs } = stops[i]!;
  return i + Math.max(0, timeMs - startMs) / (stops[i]!.timeMs - startMs);
}

export function timeAt(stops: Stop[], position: number): number {
  const i = clamp(Math.floor(position), 0, stops.length - 1);
  const { startMs } = stops[i]!;
  return startMs + clamp(position - i, 0, 1) * (stops[i]!.timeMs - startMs);
}

/** Returns the moments in which a part acts. A prefix such as "replica:2" stands for several. */
export function momentsOf({ moments = [] }: Scene, part: string): Moment[] {
  return moments.filter(({ parts }) => parts?.some((id) => `${id}:`.startsWith(`${part}:`)));
}
