// Buttons and a highlight on top of the diagram. They are HTML, and find their parts by ID once the
// picture has been drawn, so they work for every kind of part.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Content } from '../../ui/template.ts';

export interface PartButton {
  /** The ID of the part that the button belongs to. */
  target: string;
  button: TemplateResult;
}

export interface Annotations {
  buttons: PartButton[];
  /** The ID of the part to highlight. A prefix such as "replica:2" stands for several. */
  highlight: string | undefined;
}

/** The room that a button leaves around itself. */
const GAP = 6;

/** How many square pixels of text it is worth covering to move a button one pixel closer. */
const DISTANCE_COST = 2;

/** The distance between the points at which an arrow is kept clear. */
const LINE_SAMPLE = 12;

export function drawAnnotations(annotations: Annotations | undefined): Content {
  if (!annotations) return nothing;
  const { buttons, highlight } = annotations;
  // The buttons of one part stay together.
  const group = (target: string): TemplateResult =>
    html`<div class="cluster-button" data-target=${target}>
      ${buttons.filter((other) => other.target === target).map(({ button }) => button)}
    </div>`;
  return html`${[...new Set(buttons.map(({ target }) => target))].map(group)}
  ${highlight ? html`<div class="cluster-highlight" data-target=${highlight}></div>` : nothing}`;
}

/** Returns the rectangle around the parts that an ID names, or undefined if none is drawn. */
function boundsOf(diagram: HTMLElement, id: string): DOMRect | undefined {
  const parts = [...diagram.querySelectorAll<SVGElement>('[data-id]')];
  const exact = parts.filter(({ dataset }) => dataset.id === id);
  const named = exact.length
    ? exact
    : parts.filter(({ dataset }) => dataset.id!.startsWith(`${id}:`));
  if (!named.length) return undefined;
  const boxes = named.map((part) => part.getBoundingClientRect());
  const [left, top] = [Math.min(...boxes.map((b) => b.left)), Math.min(...boxes.map((b) => b.top))];
  const right = Math.max(...boxes.map((b) => b.right));
  return new DOMRect(left, top, right - left, Math.max(...boxes.map((b) => b.bottom)) - top);
}

function overlap(a: DOMRect, b: DOMRect): number {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return Math.max(0, width) * Math.max(0, height);
}

function withGap({ x, y, width, height }: DOMRect): DOMRect {
  return new DOMRect(x - GAP, y - GAP, width + 2 * GAP, height + 2 * GAP);
}

/** Returns what a button should not cover: text, and a small square every few pixels along each arrow. */
function obstacles(diagram: HTMLElement): DOMRect[] {
  const texts = [...diagram.querySelectorAll('text')].map((text) => text.getBoundingClientRect());
  const lines = [...diagram.querySelectorAll<SVGPathElement>('.cluster-arrow path')].flatMap(
    (path) =>
      Array.from({ length: path.getTotalLength() / LINE_SAMPLE }, (_, i) => {
        const { x, y } = path
          .getPointAtLength(i * LINE_SAMPLE)
          .matrixTransform(path.getScreenCTM()!);
        return new DOMRect(x - GAP, y - GAP, 2 * GAP, 2 * GAP);
      }),
  );
  return [...texts, ...lines];
}

/** Returns the place within `area` with the lowest cost, ideally on the lower edge of `part`. */
function bestPlace(
  { width, height }: DOMRect,
  part: DOMRect,
  area: DOMRect,
  costOf: (place: DOMRect) => number,
): DOMRect {
  const ideal = { x: part.x + (part.width - width) / 2, y: part.bottom - 2 * GAP };
  // Ideally far enough to clear an arrow in the middle, but not so far that it seems to be the neighbor's.
  const clearance = Math.min(width / 2 + 3 * GAP, part.width / 3);
  const reach = Math.max(Math.abs(part.width - width) / 2, clearance);
  let best = { place: new DOMRect(), cost: Infinity };
  for (const shift of [0, -0.5, 0.5, -1, 1]) {
    for (let top = part.top - height - GAP; top <= part.bottom + 2 * height; top += GAP) {
      const x = Math.max(
        area.left + GAP,
        Math.min(ideal.x + shift * reach, area.right - width - GAP),
      );
      const y = Math.max(area.top + GAP, Math.min(top, area.bottom - height - GAP));
      const place = new DOMRect(x, y, width, height);
      const cost = costOf(withGap(place)) + DISTANCE_COST * Math.hypot(x - ideal.x, y - ideal.y);
      if (cost < best.cost) best = { place, cost };
    }
  }
  return best.place;
}

/** Moves what drawAnnotations has rendered into `diagram` to its parts. */
export function placeAnnotations(diagram: HTMLElement): void {
  // Buttons are invisible during an animation, and placing them is too slow for every frame.
  const annotations = diagram.querySelectorAll<HTMLElement>(
    diagram.hasAttribute('data-playing')
      ? '.cluster-highlight'
      : '.cluster-highlight, .cluster-button',
  );
  if (!annotations.length) return;
  const picture = diagram.querySelector('svg')!.getBoundingClientRect();
  const origin = diagram.getBoundingClientRect();
  const area = new DOMRect(
    picture.x,
    picture.y,
    picture.width,
    Math.max(picture.height, origin.height),
  );
  const avoided = [...annotations].some((element) => element.matches('.cluster-button'))
    ? obstacles(diagram)
    : [];
  const buttons: DOMRect[] = [];
  const costOf = (place: DOMRect): number =>
    buttons.some((button) => overlap(place, button))
      ? Number.MAX_SAFE_INTEGER
      : avoided.reduce((sum, obstacle) => sum + overlap(place, obstacle), 0);
  for (const element of annotations) {
    let place = boundsOf(diagram, element.dataset.target!);
    element.hidden = !place;
    if (!place) continue;
    if (element.matches('.cluster-button')) {
      place = bestPlace(element.getBoundingClientRect(), place, area, costOf);
      buttons.push(place);
    }
    element.style.setProperty('--x', `${place.x - origin.x + diagram.scrollLeft}px`);
    element.style.setProperty('--y', `${place.y - origin.y + diagram.scrollTop}px`);
    element.style.setProperty('--width', `${place.width}px`);
    element.style.setProperty('--height', `${place.height}px`);
  }
}
