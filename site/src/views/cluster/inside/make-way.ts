// Moves the state machines from their enlarged places to those that leave room for the deletion states.

import { nothing, svg } from 'lit-html';
import type { Inside, Machine } from '../../../gen/diagram.ts';
import { between, clamp, ease, type Point, type Rect } from '../geometry.ts';
import type { Arrangement } from '../panels/arrangements.ts';
import { layoutMachine } from '../panels/machine.ts';

/** The share of the time in which the machines move. In the rest, the new states fade in. */
const MOVING_SHARE = 0.7;

/** A machine that is drawn at `scale`, with its origin at `at`. */
export interface PlacedMachine {
  id: string;
  at: Point;
  scale: number;
  shape: Machine;
  arrangement: Arrangement;
}

/** Reports whether a layout's machines have gained the states that those of the previous one still lacked. */
export function makesWay(from: PlacedMachine[] = [], to: PlacedMachine[] = []): boolean {
  const isPartial = (machines: PlacedMachine[]) => machines.some(({ shape }) => shape.partial);
  return from.length === to.length && isPartial(from) && !isPartial(to);
}

/** Returns a machine on its way from one place to another. It has only the states and edges of the first. */
export function placeBetween(from: PlacedMachine, to: PlacedMachine, share: number): PlacedMachine {
  const mix = (a: number, b: number): number => a + (b - a) * share;
  const mixRects = <T extends Rect>(a: T, b: T): T => ({
    ...b,
    ...between(a, b, share),
    width: mix(a.width, b.width),
    height: mix(a.height, b.height),
  });
  const mixAll = <T>(a: Map<string, T>, b: Map<string, T>, mixOne: (a: T, b: T) => T) =>
    new Map([...a].map(([id, value]) => [id, mixOne(value, b.get(id) ?? value)]));
  const [a, b] = [from.arrangement, to.arrangement];
  return {
    id: to.id,
    at: between(from.at, to.at, share),
    scale: mix(from.scale, to.scale),
    shape: { ...from.shape, labels: to.shape.labels },
    arrangement: {
      width: mix(a.width, b.width),
      height: mix(a.height, b.height),
      states: mixAll(a.states, b.states, mixRects),
      slots: mixAll(a.slots, b.slots, mixRects),
      edges: mixAll(a.edges, b.edges, (p, q) => p.map((point, i) => between(point, q[i]!, share))),
    },
  };
}

export function drawAt({ at, scale }: PlacedMachine, content: unknown) {
  return svg`<g transform="translate(${at.x} ${at.y}) scale(${scale})">${content}</g>`;
}

/** Draws the machines of a frame `progress` (0 to 1) of the way to `result`, their drawing in the new places. */
export function drawMakingWay(
  from: PlacedMachine[],
  to: PlacedMachine[],
  { parts }: Inside,
  progress: number,
  result: unknown,
) {
  const opacity = clamp((progress - MOVING_SHARE) / (1 - MOVING_SHARE), 0, 1);
  const moving = to.map((target, i) => {
    const placed = placeBetween(from[i]!, target, ease(progress / MOVING_SHARE));
    const machine = parts.find(({ id }) => id === placed.id)!.machine!;
    return drawAt(
      placed,
      layoutMachine(placed.shape, placed.arrangement).draw(machine, machine, 1),
    );
  });
  return svg`<g class="inside-contents" aria-hidden="true">${moving}</g>
    ${opacity > 0 ? svg`<g opacity=${opacity}>${result}</g>` : nothing}`;
}
