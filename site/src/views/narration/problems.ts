// The problems of an outcome, as lists of cards. "Why?" opens a problem's chain of causes,
// whose links replay their moments on the diagram.

import { html, nothing, type TemplateResult } from 'lit-html';
import type { Moment } from '../../engine/player.ts';
import type { Link, Problem } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { player } from '../../state/player.ts';
import { icon } from '../../ui/icons.ts';
import type { Content } from '../../ui/template.ts';
import type { Card } from './cards.ts';
import { withCode } from './prose.ts';

/** Returns the scene around a trace event, or undefined if the player's steps don't reach it. */
export type SceneAt = (event: number) => Moment['scene'] | undefined;

function severityName({ severity }: Problem): string {
  return t(`player.severity.${severity}`);
}

/** Returns what the cards say, including the folded ones, while their chains are closed. */
export function problemsText(cards: Card[]): string[] {
  return cards.map(({ problem, heading }) => {
    const { title, text } = problem;
    const card = t('player.problem', { severity: severityName(problem), title, text });
    return `${heading} ${card}`.trim();
  });
}

function handleToggle(e: Event): void {
  const details = e.target as HTMLDetailsElement;
  // The next step would take the chain away, except in a log.
  if (details.open && !player.beats) player.pause();
  if (details.open) details.scrollIntoView({ block: 'nearest' });
  else if (details.querySelector('[aria-current]')) player.endRecall();
}

/** Ends the replay of a cause, and returns the focus to its "Why?". */
export function carryOn(): void {
  const why = document.querySelector<HTMLElement>('summary:has(~ .causes [aria-current])');
  why?.focus();
  player.endRecall();
  // On a phone, the cards above it return with the next frame.
  requestAnimationFrame(() => why?.parentElement?.scrollIntoView({ block: 'nearest' }));
}

function chain(links: Link[], rank: number, sceneAt?: SceneAt): Content {
  const idOf = (position: number): string => `${rank}.${position}`;
  const current = links.findIndex((_, i) => idOf(i) === player.recalled.value?.id);
  const item = ({ text, event }: Link, i: number): TemplateResult => {
    const scene = sceneAt?.(event);
    if (!scene) return html`<li><span class="cause">${withCode(text)}</span></li>`;
    return html`<li>
      <button
        class="cause"
        aria-current=${i === current ? 'step' : nothing}
        @click=${() => player.recall({ id: idOf(i), event, scene })}
      >
        ${icon('run')} <span class="sr-only">${t('player.replay')}</span> ${withCode(text)}
      </button>
    </li>`;
  };
  const carryOnButton = html`<button class="text-button" data-action="carry-on" @click=${carryOn}>
    ${t('player.endRecall')}
  </button>`;
  return html`<details @toggle=${handleToggle}>
    <summary>${t('sandbox.why')}</summary>
    <ol class="causes">
      ${links.map(item)}
    </ol>
    ${current < 0 ? nothing : carryOnButton}
  </details>`;
}

/** Links to a bug's page. It opens in a new tab, because not every page can restore its run. */
function bugLink(id: string | undefined): Content {
  if (!id) return nothing;
  return html`<p class="problem-text">
    <a href="${pageConfig.home}bugs/${id}/" target="_blank" rel="noopener"
      >${t('player.openBug')}</a
    >
  </p>`;
}

function cardContent(
  { problem, rank, isFolded }: Card,
  marked: Set<string>,
  sceneAt?: SceneAt,
): TemplateResult {
  const { severity, text, bug, hasMore, why = [] } = problem;
  const name = severityName(problem);
  const title = html`<span role="img" aria-label=${name} title=${name}>${icon(severity)}</span>
    <b>${withCode(problem.title)}</b>`;
  // A mention that is out of sight must not count as a broker's first.
  const explanation = withCode(text, isFolded ? new Set(marked) : marked);
  const rest = html`${text ? html`<p class="problem-text">${explanation}</p>` : nothing}
  ${bugLink(bug)} ${hasMore ? chain(why, rank, sceneAt) : nothing}`;
  if (isFolded && (text || bug || hasMore)) {
    return html`<details class="problem-fold" @toggle=${handleToggle}>
      <summary class="problem-title">${title} ${icon('chevron')}</summary>
      ${rest}
    </details>`;
  }
  return html`<p class="problem-title">${title}</p>
    ${rest}`;
}

/** Renders cards in the given order. `marked` is as in `withCode`. */
export function problemCards(cards: Card[], marked: Set<string>, sceneAt?: SceneAt): Content {
  if (cards.length === 0) return nothing;
  const items = (card: Card): TemplateResult => {
    const { heading, problem } = card;
    return html`${heading ? html`<li class="problem-cause">${withCode(heading, marked)}</li>` : nothing}
      <li class="problem-card" data-severity=${problem.severity} ?data-effect=${!!problem.cause}>
        ${cardContent(card, marked, sceneAt)}
      </li>`;
  };
  return html`<ol class="problems">
    ${cards.map(items)}
  </ol>`;
}
