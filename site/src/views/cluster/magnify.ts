// Finds how far a run's pictures can be magnified for a projector. Larger type leaves a layout less room, and a
// layout that is short of room abbreviates, omits or wraps things. It does so in many places, so this compares
// what is drawn instead of predicting it.

import type { Size } from './geometry.ts';
import { leastHeights } from './layout.ts';
import { roomy } from './metrics.ts';
import { type Fitted, renderScene } from './render.ts';
import type { Scene } from './room.ts';

/** The least room to lay a scene out in. A narrower picture would be arranged as on a phone. */
const LEAST_SIZE: Size = { width: 660, height: 380 };
/** The ratio between one scale that is tried and the next. */
const STEP = 1.04;

/** Separators come and go with line breaks, so they do not count as text. */
const SEPARATORS = /[\s·]/g;

/** Returns a function that fits any scene of a run into a size, in the room that they share. */
export type FitInto = (size: Size) => (scene: Scene) => Fitted;

interface Drawing {
  /** The number of characters in each part. Unlike a list of words, it allows for a longer wording. */
  lengths: Map<string, number>;
  /** The y coordinates of the boxes of each kind, such as replicas or records. */
  rows: Map<string, Set<string | null>>;
}

/** Returns the ID of the part that an element belongs to, or else the class of its group. */
function ownerOf(element: Element): string {
  const id = element.closest('[data-id]')?.getAttribute('data-id');
  return id ?? element.parentElement!.classList[0] ?? '';
}

/** Draws a scene on a `sheet` outside the page, which the browser does not have to style or paint. */
function drawingOf(fitted: Fitted, sheet: HTMLElement): Drawing {
  const { lengths, rows }: Drawing = { lengths: new Map(), rows: new Map() };
  // A cluster's layout holds for all its frames, but a time view chooses its words in each.
  const stages = (fitted.time && fitted.scene.stages) || [];
  for (const timeMs of [...stages.map(({ startMs }) => startMs), Infinity]) {
    renderScene(fitted, { timeMs, clockMs: 0, ageSeconds: 0, previous: undefined }, sheet);
    for (const text of sheet.querySelectorAll('text')) {
      const [owner, { length }] = [ownerOf(text), text.textContent.replace(SEPARATORS, '')];
      lengths.set(owner, (lengths.get(owner) ?? 0) + length);
    }
  }
  // The labels of messages are staggered wherever they would touch, so their rows mean nothing.
  for (const box of sheet.querySelectorAll('.cluster-box:not(.cluster-message *)')) {
    const kind = ownerOf(box).split(':')[0]!;
    rows.set(kind, (rows.get(kind) ?? new Set()).add(box.getAttribute('y')));
  }
  return { lengths, rows };
}

/** Reports whether a drawing has all the text of another, and keeps level what is level there. */
function keepsAll({ lengths, rows }: Drawing, of: Drawing): boolean {
  return (
    [...of.lengths].every(([owner, length]) => (lengths.get(owner) ?? 0) >= length) &&
    [...of.rows].every(([kind, { size }]) => (rows.get(kind)?.size ?? 0) <= size)
  );
}

/**
 * Returns a test for whether scenes may fit in a size with their brokers in one place. It is much quicker than
 * fitting them, because it starts with those that have ruled out other sizes.
 */
function heightCheck(scenes: Scene[]): (size: Size) => boolean {
  const order = scenes.filter(({ start }) => !start.time);
  return ({ width, height }) => {
    let [above, below] = [0, 0];
    for (const [i, scene] of order.entries()) {
      const least = leastHeights(scene, width);
      if (least.above > above || least.below > below) order.unshift(...order.splice(i, 1));
      [above, below] = [Math.max(above, least.above), Math.max(below, least.below)];
      if (above + below > height) return false;
    }
    return true;
  };
}

/** Returns the room that an area has for a picture that is drawn at a scale. */
export function roomAt({ width, height }: Size, scale: number): Size {
  return { width: width / scale, height: height / scale };
}

/** Returns the scales above `usual` that leave an area at least `minWidth` wide, the largest first. */
export function scalesAbove(usual: number, area: Size, minWidth = LEAST_SIZE.width): number[] {
  const most = Math.min(area.width / minWidth, area.height / LEAST_SIZE.height);
  const scales: number[] = [];
  for (let scale = most; scale > usual; scale /= STEP) scales.push(scale);
  return scales;
}

/**
 * Returns the largest scale at which all scenes fit in an area, and lose nothing that they have at the size of a
 * `laptop`. It is the `usual` one if no larger one does.
 */
export function largestScale(
  scenes: Scene[],
  area: Size,
  usual: number,
  laptop: Size,
  fitInto: FitInto,
): number {
  const sheet = document.createElement('div');
  const onLaptop = fitInto(laptop);
  const originals: Drawing[] = [];
  const losesNothing = (fitted: Fitted, i: number): boolean => {
    originals[i] ??= drawingOf(onLaptop(scenes[i]!), sheet);
    return keepsAll(drawingOf(fitted, sheet), originals[i]);
  };
  // A cluster that is short of room changes to smaller type, which can undo a small magnification.
  const hasLargerType = ({ cluster }: Fitted, scale: number): boolean => {
    if (!cluster || scale * cluster.metrics.text > usual * roomy.text) return true;
    const { metrics } = fitInto(roomAt(area, usual))(scenes[0]!).cluster!;
    return scale * cluster.metrics.text > usual * metrics.text;
  };
  const mayFit = heightCheck(scenes);
  const suits = (scale: number): boolean => {
    const size = roomAt(area, scale);
    if (!mayFit(size)) return false;
    const run = scenes.map(fitInto(size));
    const staysPut = (fitted: Fitted): boolean =>
      fitted.scale === 1 && fitted.cluster?.nodesTop === run[0]!.cluster?.nodesTop;
    return run.every(staysPut) && hasLargerType(run[0]!, scale) && run.every(losesNothing);
  };
  // A loss can disappear at a larger scale, with the change to smaller type, so bisection would not do.
  return scalesAbove(usual, area).find(suits) ?? usual;
}
