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

/** The distance between buttons and their part, or the edge of the picture. */
const GAP = 6;

export function drawAnnotations(annotations: Annotations | undefined): Content {
  if (!annotations) return nothing;
  const { buttons, highlight } = annotations;
  const targets = [...new Set(buttons.map(({ target }) => target))];
  const group = (id: string): TemplateResult =>
    html`<div class="cluster-buttons" data-target=${id}>
      ${buttons.filter(({ target }) => target === id).map(({ button }) => button)}
    </div>`;
  return html`${targets.map(group)}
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

/** Returns the place at the edge of `part`, and inside `area`, that covers the least of `taken`. */
function freePlace(size: DOMRect, part: DOMRect, area: DOMRect, taken: DOMRect[]): DOMRect {
  const { width, height } = size;
  const [center, middle] = [part.x + (part.width - width) / 2, part.y + (part.height - height) / 2];
  const rows = [
    part.bottom - 2 * GAP,
    part.top - height + GAP,
    part.bottom + GAP,
    part.top - height - GAP,
  ];
  const places = [
    ...[center, part.left, part.right - width].flatMap((x) => rows.map((y) => ({ x, y }))),
    { x: part.right + GAP, y: middle },
    { x: part.left - width - GAP, y: middle },
    { x: center, y: middle },
  ].map(({ x, y }) => {
    const left = Math.max(area.left + GAP, Math.min(x, area.right - width - GAP));
    const top = Math.max(area.top + GAP, Math.min(y, area.bottom - height - GAP));
    return new DOMRect(left, top, width, height);
  });
  const covered = places.map((place) => taken.reduce((sum, box) => sum + overlap(place, box), 0));
  return places[covered.indexOf(Math.min(...covered))]!;
}

/** Moves what drawAnnotations has rendered into `diagram` to its parts. */
export function placeAnnotations(diagram: HTMLElement): void {
  const annotations = diagram.querySelectorAll<HTMLElement>(':scope > [data-target]');
  if (!annotations.length) return;
  const area = diagram.querySelector('svg')!.getBoundingClientRect();
  const taken = [...diagram.querySelectorAll('text')].map((text) => text.getBoundingClientRect());
  const origin = diagram.getBoundingClientRect();
  for (const element of annotations) {
    let place = boundsOf(diagram, element.dataset.target!);
    element.hidden = !place;
    if (!place) continue;
    if (element.matches('.cluster-buttons')) {
      place = freePlace(element.getBoundingClientRect(), place, area, taken);
      taken.push(place);
    }
    element.style.setProperty('--x', `${place.x - origin.x + diagram.scrollLeft}px`);
    element.style.setProperty('--y', `${place.y - origin.y + diagram.scrollTop}px`);
    element.style.setProperty('--width', `${place.width}px`);
    element.style.setProperty('--height', `${place.height}px`);
  }
}
