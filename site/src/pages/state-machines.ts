// Entry point of the State machines page. A click on an edge, the menu below the drawing or the
// URL's fragment selects a transition. The menu also serves keyboards and screen readers.

import { html, render } from 'lit-html';
import { embedExample } from '../features/player/embedded.ts';
import type { Panel } from '../gen/diagram.ts';
import { initStaticPage, slot } from '../ui/static-page.ts';
import { layoutPanel } from '../views/cluster/panels/panel.ts';

/** How far from an edge a click may land, in pixels. Edges are too thin to hit exactly. */
const REACH = 22;
const SAMPLE_SPACING = 4;

const edgesOf = (root: Element) => [...root.querySelectorAll<SVGGElement>('[data-edge]')];
const transitionId = (edge: SVGGElement) => edge.dataset.edge!.replace('>', '-');

function nearestEdge(map: HTMLElement, e: MouseEvent): SVGGElement | undefined {
  let nearest: SVGGElement | undefined;
  let shortest = REACH;
  for (const edge of edgesOf(map)) {
    const path = edge.querySelector('path')!;
    const pointer = new DOMPoint(e.clientX, e.clientY).matrixTransform(
      path.getScreenCTM()!.inverse(),
    );
    for (let along = path.getTotalLength(); along >= 0; along -= SAMPLE_SPACING) {
      const { x, y } = path.getPointAtLength(along);
      const distance = Math.hypot(x - pointer.x, y - pointer.y);
      if (distance < shortest) [nearest, shortest] = [edge, distance];
    }
  }
  return nearest;
}

function drawMap(map: HTMLElement, panel: Panel): void {
  const width = map.clientWidth;
  const { height, draw } = layoutPanel([panel], width);
  render(
    html`<svg width=${width} height=${height} aria-hidden="true">
      ${draw(undefined, panel, 1)}
    </svg>`,
    map,
  );
}

/** Shows one of a machine's transitions, or none if the ID is empty. */
function show(machine: HTMLElement, id: string): void {
  machine.querySelector('select')!.value = id;
  for (const edge of edgesOf(slot(machine, 'map'))) {
    edge.classList.toggle('panel-taken', transitionId(edge) === id);
  }
  for (const entry of machine.querySelectorAll<HTMLElement>('.transition')) {
    entry.hidden = entry.id !== id;
    if (!entry.hidden) void embedExample(entry);
  }
}

function select(machine: HTMLElement, id: string): void {
  history.replaceState(null, '', `#${id}`);
  show(machine, id);
  document.getElementById(id)!.querySelector('dl')!.scrollIntoView({ block: 'nearest' });
}

function initMachine(machine: HTMLElement): void {
  const panel = JSON.parse(machine.dataset.panel!) as Panel;
  const [map, menu] = [slot(machine, 'map'), machine.querySelector('select')!];
  show(machine, '');
  drawMap(map, panel);
  addEventListener('resize', () => drawMap(map, panel));
  map.addEventListener('click', (e) => {
    const edge = nearestEdge(map, e);
    if (edge) select(machine, transitionId(edge));
  });
  map.addEventListener('mousemove', (e) => {
    const nearest = nearestEdge(map, e);
    for (const edge of edgesOf(map)) edge.classList.toggle('pointed', edge === nearest);
  });
  menu.hidden = false;
  menu.addEventListener('change', () => select(machine, menu.value));
}

function showLinkedTransition(): void {
  const id = location.hash.slice(1);
  const machine = document.getElementById(id)?.closest<HTMLElement>('.machine');
  if (!machine) return;
  show(machine, id);
  machine.scrollIntoView();
}

initStaticPage();
for (const machine of document.querySelectorAll<HTMLElement>('.machine')) initMachine(machine);
showLinkedTransition();
addEventListener('hashchange', showLinkedTransition);
