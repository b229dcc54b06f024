// Entry point of "The controller on one page". The guide below the step chooses the example that the
// picture plays, and the part that it expands. The URL's fragment names an entry of the guide.

import './map.css';
import { signal } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import { fetchSteps, pageText, startPlayer } from '../app/prebuilt.ts';
import { showStartupError } from '../app/start.ts';
import { initPrintButtons } from '../app/static-page.ts';
import { diagram, type PlayerSlots } from '../features/player/layout.ts';
import { replaceFragment } from '../lib/fragment.ts';
import { linkedFragment } from '../lib/link-text.ts';
import { notice, showError } from '../state/notice.ts';
import { player } from '../state/player.ts';
import { isStacked } from '../state/viewport.ts';
import { prefersReducedMotion } from '../ui/reduced-motion.ts';
import { slot } from '../ui/slot.ts';

/** How far from an edge a click may land, in pixels. Edges are too thin to hit exactly. */
const REACH = 14;
const SAMPLE_SPACING = 4;

const featured = slot(pageText, 'featured');
const guide = slot(pageText, 'guide');
const parts = [...guide.querySelectorAll<HTMLDetailsElement>('[data-part]')];
const links = [...pageText.querySelectorAll<HTMLAnchorElement>('a[href^="#"]')];
const firstEvent = entryOf(links[0]!.hash)!;
const figure = entryOf('#state-machines')!;

/** The entry whose example was asked for last, and the facts about the one in the player. */
let chosen: HTMLElement | undefined;
const facts = signal<Node | undefined>(undefined);

function entryOf(fragment: string): HTMLElement | undefined {
  return [...guide.querySelectorAll<HTMLElement>('[id]')].find(({ id }) => `#${id}` === fragment);
}

function describePart(id: string): void {
  for (const part of parts) part.open = part.dataset.part === id;
}

function expandPart(id: string): void {
  diagram.expand(id);
  describePart(id);
}

/** Shows the first step of an entry's example. Reports whether it did. */
async function load(entry: HTMLElement): Promise<boolean> {
  chosen = entry;
  const steps = await fetchSteps(entry.dataset.steps!).catch(showError);
  if (!steps || chosen !== entry) return false;
  notice.value = '';
  facts.value = entry.querySelector('.map-facts')?.cloneNode(true);
  for (const link of links) link.ariaCurrent = link.hash === `#${entry.id}` ? 'true' : null;
  guide.classList.toggle('shows-figure', entry === figure);
  player.load(steps);
  return true;
}

/** Plays an event in the overview, or a transition in its machine. */
async function play(entry: HTMLElement): Promise<void> {
  if (!(await load(entry))) return;
  expandPart(entry.closest<HTMLElement>('[data-part]')?.dataset.part ?? '');
  player.replay();
  if (!prefersReducedMotion()) player.play();
}

async function open(entry: HTMLElement): Promise<void> {
  if (entry.dataset.steps) return play(entry);
  const listsTransitions = entry.querySelector('[data-steps]') && entry.dataset.part;
  if (!player.step.value || (chosen === figure && !listsTransitions)) await load(firstEvent);
  const { part } = entry.dataset;
  if (part) expandPart(part);
  // The first step of a controller election leaves the controller closed.
  if (part && !diagram.shownScene.value?.start.inside) player.goTo(Infinity);
  entry.closest('details')!.open = true;
  await new Promise(requestAnimationFrame); // A new step scrolls to its title.
  if (!(part && isStacked())) entry.scrollIntoView({ block: part ? 'nearest' : 'start' });
}

function choose(fragment: string): void {
  replaceFragment(fragment);
  void open(entryOf(fragment)!);
}

function onGuideClick(e: MouseEvent): void {
  const target = e.target as Element;
  const link = links.find((other) => other.contains(target));
  const part = parts.find((other) => other.firstElementChild!.contains(target));
  if (!(link || part) || e.ctrlKey || e.metaKey || e.shiftKey) return;
  e.preventDefault(); // The browser would scroll to the entry, away from the step.
  if (part?.open) expandPart('');
  else choose(link?.hash ?? `#${part!.id}`);
}

function edges(): SVGGElement[] {
  return [...diagram.element.querySelectorAll<SVGGElement>('[data-edge]')];
}

function nearestEdge(e: MouseEvent): SVGGElement | undefined {
  let nearest = edges().find((edge) => edge.contains(e.target as Node)); // by its label
  if (nearest) return nearest;
  let shortest = REACH;
  for (const edge of edges()) {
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

/** The guide lists the same transitions for keyboards and screen readers. */
function initEdges(): void {
  diagram.element.addEventListener('click', (e) => {
    const edge = (e.target as Element).closest('[role=button]') ? undefined : nearestEdge(e);
    if (edge) choose(`#${edge.dataset.edge!.replace('>', '-')}`);
  });
  diagram.element.addEventListener('mousemove', (e) => {
    const nearest = nearestEdge(e);
    for (const edge of edges()) edge.toggleAttribute('data-pointed', edge === nearest);
  });
}

/** The last step has the outcome of the event. */
function printLastStep(): void {
  const index = player.index.value;
  player.goTo(Infinity);
  addEventListener('afterprint', () => player.goTo(index), { once: true });
}

function openLinkedEntry(): void {
  entryOf('#events')!.removeAttribute('open'); // The browser unfolds the list to reveal a linked event.
  void open(entryOf(`#${linkedFragment()}`) ?? firstEvent);
}

/** The featured events stay put above the step, except where only its opening is in view. */
function slots(): Partial<PlayerSlots> {
  const [above, below] = isStacked() ? [nothing, featured] : [featured, nothing];
  return {
    above: html`${above}`,
    below: html`${facts.value}${below}${guide}`,
    pinsParts: true,
    isListed: true,
  };
}

async function main(): Promise<void> {
  initPrintButtons();
  await startPlayer(slots);
  diagram.annotations = { pinsParts: true }; // The first step would otherwise reset a linked part.
  diagram.onExpand = describePart;
  initEdges();
  for (const list of [featured, guide]) list.addEventListener('click', onGuideClick);
  // Each new step scrolls to its title, which must not interrupt a reader who is looking around.
  for (const type of ['pointerdown', 'wheel', 'focusin']) {
    document
      .querySelector('.player')!
      .addEventListener(type, () => player.pause(), { passive: true });
  }
  addEventListener('beforeprint', printLastStep);
  addEventListener('hashchange', openLinkedEntry);
  openLinkedEntry();
}

main().catch(showStartupError);
