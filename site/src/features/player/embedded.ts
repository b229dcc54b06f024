// A small player for static pages: a diagram, its narration and the step buttons. A page may have
// several.

import { effect } from '@preact/signals-core';
import { html, render, type TemplateResult } from 'lit-html';
import { Player, type PlayerStep } from '../../engine/player.ts';
import type { Scene, Slot } from '../../gen/diagram.ts';
import type { LogLine } from '../../gen/logs.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { addCatalog, type Catalog, t } from '../../lib/i18n.ts';
import { Diagram } from '../../views/cluster/diagram.ts';
import { authoredText, plainText } from './authored.ts';
import { positionLabel, stepButtons } from './controls.ts';
import { logNote } from './notes.ts';
import { timeline } from './timeline.ts';

/** A step that site/render has rendered. */
interface PrebuiltStep {
  title: string;
  html: string;
  scene: Scene;
  slot?: Slot;
  log?: LogLine[];
  run?: number;
}

/** A player, and the URL of the steps that it was last asked to show. */
interface Embedding {
  player: Player;
  element: HTMLElement;
  url?: string;
}

const embeddings = new WeakMap<HTMLElement, Embedding>();

function toPlayerStep({ title, html: markup, scene, slot, log, run }: PrebuiltStep): PlayerStep {
  const body = (): TemplateResult => authoredText(markup);
  return { title, text: plainText(markup), body, scene, slot, log, run, from: -1, to: -1 };
}

function handleArrowKey(player: Player, e: KeyboardEvent): void {
  if (e.target instanceof HTMLInputElement || e.altKey || e.ctrlKey || e.metaKey) return;
  if (e.key === 'ArrowRight') player.next();
  else if (e.key === 'ArrowLeft') player.back();
}

/** The controls come first, so that they stay under the pointer when the height changes. */
function layout(player: Player, diagram: Diagram): TemplateResult {
  const step = player.step.value;
  return html`<div
    class="embedded-player"
    @keydown=${(e: KeyboardEvent) => handleArrowKey(player, e)}
  >
    <div class="player-controls" role="group" aria-label=${t('player.controls')}>
      ${stepButtons(player)} ${timeline(player)}
    </div>
    <div class="player-stage">${diagram.element}</div>
    <div class="narration-content" aria-live="polite">
      <p class="step-position">${positionLabel(player)}</p>
      <p class="step-title">${step?.title}</p>
      ${step?.body()} ${logNote(step?.log)}
    </div>
  </div>`;
}

function newEmbedding(): Embedding {
  const [player, diagram] = [new Player(), new Diagram()];
  diagram.sizing = 'content';
  player.display = diagram;
  const element = document.createElement('div');
  effect(() => {
    if (player.step.value) render(layout(player, diagram), element);
  });
  return { player, element };
}

/**
 * Downloads steps and shows the first one in a player inside `parent`, or the text of its data-error
 * attribute if that fails. Calling it again replaces the steps.
 */
export async function embedPlayer(parent: HTMLElement, url: string): Promise<void> {
  const embedding = embeddings.get(parent) ?? newEmbedding();
  embeddings.set(parent, embedding);
  embedding.url = url;
  parent.setAttribute('aria-busy', 'true');
  const downloads = await Promise.all([
    fetchJSON<PrebuiltStep[]>(url),
    fetchJSON<Catalog>(document.body.dataset.strings!),
  ]).catch(() => undefined);
  if (embedding.url !== url) return;
  parent.setAttribute('aria-busy', 'false');
  if (!downloads) {
    render(html`<p role="alert">${parent.dataset.error}</p>`, parent);
    return;
  }
  const [steps, strings] = downloads;
  addCatalog(strings);
  render(embedding.element, parent);
  embedding.player.load(steps.map(toPlayerStep));
}

/** Shows the example in an element that has data-steps and contains the template "example". */
export function embedExample(entry: HTMLElement): Promise<void> {
  return embedPlayer(entry.querySelector('[data-slot="player"]')!, entry.dataset.steps!);
}
