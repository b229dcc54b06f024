// Schedules a scene's animation. In each stage the messages travel, then the receivers change.

import type { Frame, Scene, Stage } from '../../gen/diagram.ts';
import { clamp } from './geometry.ts';
import { framesOf, type Layout } from './layout.ts';
import { countdown } from './sessions.ts';

/** The pause before the first stage, in which the reader sees the starting state. */
export const LEAD_IN_MS = 450;
const TRAVEL_MS = 1300;
const FLOW_MS = 450;
/** The time in which a whole session timeout passes. */
const COUNTDOWN_MS = 2200;
const CHANGE_MS = 600;
/** The pause after a stage in which only records have moved. */
const ROUTINE_CHANGE_MS = 100;

/** The times of one stage, in milliseconds from the start of the scene. */
export interface StageTiming {
  start: number;
  arrival: number;
  end: number;
}

function travelTime(before: Frame, { messages, flows, frame }: Stage): number {
  const drained = (before.nodes ?? []).map(({ session }, i) => {
    const seconds = countdown(session, frame.nodes?.[i]?.session);
    return seconds > 0 ? seconds / (session?.timeout ?? seconds) : 0;
  });
  return Math.max(
    COUNTDOWN_MS * Math.max(0, ...drained),
    messages?.length ? TRAVEL_MS : 0,
    flows?.length ? FLOW_MS : 0,
  );
}

function changeTime(before: Frame, { messages, frame: after }: Stage, layout: Layout): number {
  const times = layout.panels.map(({ id, layout }) => {
    const [from, to] = [before, after].map((frame) => frame.panels?.find((p) => p.id === id));
    return to ? layout.duration(from, to) : 0;
  });
  const isRoutine = after.producers && !messages?.length && after.caption === before.caption;
  return Math.max(isRoutine ? ROUTINE_CHANGE_MS : CHANGE_MS, ...times);
}

export function scheduleStages(scene: Scene, layout: Layout): StageTiming[] {
  const frames = framesOf(scene);
  let end = LEAD_IN_MS;
  return (scene.stages ?? []).map((stage, i) => {
    const start = end;
    const arrival = start + travelTime(frames[i]!, stage);
    end = arrival + changeTime(frames[i]!, stage, layout);
    return { start, arrival, end };
  });
}

/** A point in an animation. `travel` and `change` run from 0 to 1, one after the other. */
export interface Moment {
  /** The index of the current stage, or -1 before the first. */
  stage: number;
  travel: number;
  change: number;
}

export function momentAt(timings: StageTiming[], time: number): Moment {
  const stage = timings.findLastIndex(({ start }) => start <= time);
  if (stage < 0) return { stage, travel: 1, change: 1 };
  const { start, arrival, end } = timings[stage]!;
  return {
    stage,
    travel: time >= arrival ? 1 : (time - start) / (arrival - start),
    change: clamp((time - arrival) / (end - arrival), 0, 1),
  };
}
