// The Code view, which replaces the cluster diagram with the Go functions that made the decisions
// of the player's current step. site/build/code.go generates its data.

import { batch, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { keyed } from 'lit-html/directives/keyed.js';
import { ref } from 'lit-html/directives/ref.js';
import type { PlayerStep } from '../../engine/player.ts';
import type { Code } from '../../gen/code.ts';
import type { TraceEvent } from '../../gen/trace.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import { describeEvent } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { lazy } from '../../state/lazy.ts';
import { player, type Snapshot } from '../../state/player.ts';
import { threadName } from '../details/labels.ts';
import { type Choice, choicesFor, kafkaMethods, type Switches, withFixes } from './choices.ts';
import styles from './code.css' with { type: 'text' };
import { listingView } from './listing.ts';

// The styles come with the script, so that a page's first paint does not wait for them.
const styleSheet = new CSSStyleSheet();
styleSheet.replaceSync(styles);
document.adoptedStyleSheets.push(styleSheet);

export const goSource = lazy(() => fetchJSON<Code>(pageConfig.code));

/** The reader's choice, which holds for one step. Without an event, it is the cited code. */
const selection = signal<{ step?: PlayerStep | undefined; event?: TraceEvent | undefined }>({});

function select(event: TraceEvent | undefined): void {
  selection.value = { step: player.step.value, event };
}

/** Switches to the Code view of an event. */
export function showDecision(event: TraceEvent): void {
  batch(() => {
    select(event);
    player.setView('code');
  });
  document.getElementById('stage')?.focus(); // the control that had the focus is about to disappear
}

/** Returns undefined until the code has been downloaded. */
export function codeView({ recording, state }: Snapshot): TemplateResult | undefined {
  const [code, step] = [goSource(), player.step.value];
  if (!code || !step) return undefined;
  const selected = selection.value.step === step ? selection.value : undefined;
  let events = recording.trace.events.slice(step.from + 1, step.to + 1);
  // Details can inspect an event that no step covers.
  if (selected?.event && !events.includes(selected.event)) events = [selected.event];
  const { choices, initial } = choicesFor(code, events, step.kafkaMethod);
  if (!initial) {
    return html`<div class="code code-empty">
      <p><b>${t('code.none')}</b></p>
      <p>${t('code.noneHint')}</p>
    </div>`;
  }
  const isSelected = (choice: Choice): boolean =>
    selected?.event ? choice.events.includes(selected.event) : choice.events.length === 0;
  const current = (selected && choices.find(isSelected)) ?? initial;
  const key = JSON.stringify(current.listings);
  return html`<div class="code">
    ${
      choices.every((choice) => choice.events.length === 0)
        ? html`<p class="code-none">${t('code.noneCited')}</p>`
        : keyed(step, chooser(choices, current, selected?.event))
    }
    ${keyed(key, listings(code, current, state))}
  </div>`;
}

function chooser(choices: Choice[], current: Choice, chosen?: TraceEvent): TemplateResult {
  const option = (choice: Choice): TemplateResult => {
    const event = choice.events.find((other) => other === chosen) ?? choice.events[0];
    const others = choice.events.length - 1;
    const method = player.step.value?.kafkaMethod ?? '';
    return html`<label>
      <input
        type="radio"
        name="decision"
        .checked=${choice === current}
        @change=${() => select(event)}
      />
      <span>
        ${event ? describeEvent(event) : t('code.cited', { method })}
        ${event ? html`<small>· ${threadName(event.thread)}</small>` : nothing}
        ${others > 0 ? html`<small>${t('code.similar', { n: others })}</small>` : nothing}
      </span>
    </label>`;
  };
  return html`<h2 id="code-decisions">${t('code.decisions')}</h2>
    <div
      class="code-choices"
      role="radiogroup"
      aria-labelledby="code-decisions"
      ${ref(revealChoice)}
    >
      ${choices.map(option)}
    </div>`;
}

function listings(code: Code, choice: Choice, state: Switches): TemplateResult {
  const methods = kafkaMethods(code, choice);
  const shown = withFixes(code, choice.listings, state);
  return html`<div class="code-listings" tabindex="0" ${ref(revealMarkedLines)}>
    ${shown.map((listing, i) => listingView(code, listing, methods[i] ?? [], state))}
    <p class="code-legend">${t('code.legend')}</p>
  </div>`;
}

function revealChoice(panel: Element | undefined): void {
  queueMicrotask(() => reveal(panel, 'label:has(:checked)'));
}

function revealMarkedLines(panel: Element | undefined): void {
  queueMicrotask(() => reveal(panel, '.code-listing:first-of-type .marked'));
}

/** Scrolls a panel, but not the page, until the matches are in view or the first is near the top. */
function reveal(panel: Element | undefined, selector: string): void {
  const boxes = [...(panel?.querySelectorAll(selector) ?? [])].map((e) =>
    e.getBoundingClientRect(),
  );
  if (!panel || boxes.length === 0) return;
  const { top, bottom, height } = panel.getBoundingClientRect();
  const margin = height / 10;
  const visibleTop = top + (panel.querySelector('header')?.clientHeight ?? 0);
  panel.scrollTop += Math.min(
    boxes.at(-1)!.bottom - bottom + margin,
    boxes[0]!.top - visibleTop - margin,
  );
}
