// The narration of a running sandbox: a list of the steps so far. The current one is shown in full,
// unless playback is only passing it. Choosing an entry replays it, and Next goes on from there.
// The entries are in the order of time. An outcome gets a section of its own while it is the current
// step, and stays open in the list for as long as it holds after that.

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { keyed } from 'lit-html/directives/keyed.js';
import { isPassing } from '../../engine/pace.ts';
import type { PlayerStep } from '../../engine/player.ts';
import { t } from '../../lib/i18n.ts';
import { player } from '../../state/player.ts';
import { afterRender, type Content } from '../../ui/template.ts';
import { logNote } from '../player/notes.ts';
import { clockTime } from '../player/timeline.ts';

function time({ main, slot }: PlayerStep): TemplateResult {
  return html`<span class="log-time">${clockTime(main?.timeMs ?? slot?.timeMs ?? 0)}</span>`;
}

function replay(index: number): void {
  player.goTo(index);
  player.replay();
}

/** The furthest step that the reader has reached. Going back does not take entries out of the log. */
let furthest: PlayerStep | undefined;

/** Whether a step will go by too quickly to read more than its title. */
function passes(index: number): boolean {
  return player.playing.value && isPassing(player.steps.value, index);
}

/**
 * Returns the outcome that still holds at a step: the latest one, unless a command has followed it.
 * The description of the cluster at the end of the run counts as one.
 */
function standingOutcome(index: number): PlayerStep | undefined {
  const steps = player.steps.value;
  const latest = steps.findLastIndex(({ kind }, i) => 0 < i && i <= index && kind !== 'event');
  return steps[latest]?.kind === 'command' || passes(latest) ? undefined : steps[latest];
}

function titleButton(step: PlayerStep, index: number): TemplateResult {
  return html`<button @click=${() => replay(index)}>
    ${time(step)} <span>${step.title}</span>
  </button>`;
}

function headline({ title }: PlayerStep): TemplateResult {
  return html`<h1 id="headline" tabindex="-1">${title}</h1>`;
}

/** The key keeps a chain open while the outcome is brought up to date, but not for the next one. */
function outcomeSection(step: PlayerStep, echo: Content): unknown {
  return keyed(
    step.from,
    html`<section class="log-outcome">
      ${time(step)} ${headline(step)} ${step.body()} ${echo}
    </section>`,
  );
}

/** `echo` renders the script line that led to an event. */
export function log(echo: (event: number) => Content): TemplateResult {
  const [steps, index] = [player.steps.value, player.index.value];
  const last = Math.max(index, furthest ? steps.indexOf(furthest) : -1);
  furthest = steps[last];
  const outcome = standingOutcome(index);
  const entry = (step: PlayerStep, i: number): unknown => {
    if (step === outcome && i === last) return nothing;
    if (step === outcome && i < index)
      return html`<li class="standing">${titleButton(step, i)} ${step.body()}</li>`;
    if (i === index && step !== outcome) {
      const command = step.kind === 'event' || outcome ? nothing : echo(step.to);
      if (passes(i)) {
        return html`<li class="passing" aria-current="step">
          <h1 id="headline" tabindex="-1">${titleButton(step, i)}</h1>
          ${command}
        </li>`;
      }
      return html`<li class="open" aria-current="step">
        ${time(step)} ${headline(step)} ${step.body()} ${logNote(step.log)} ${command}
      </li>`;
    }
    if (!step.main) return nothing;
    const current = i === index ? 'step' : nothing;
    return guard(
      [step, current],
      () => html`<li aria-current=${current}>${titleButton(step, i)}</li>`,
    );
  };
  const entries = steps.slice(0, last + 1).map(entry);
  const hasSection = outcome !== undefined && outcome === steps[index];
  const later = hasSection && steps.slice(index + 1, last + 1).some(({ main }) => main);
  const list = (items: unknown[]): TemplateResult =>
    html`<ol class="log" tabindex="0" aria-labelledby="log-title">
      ${items}
    </ol>`;
  return html`<div class="log-title">
      <h2 id="log-title">${t('sandbox.log')}</h2>
      ${last > 0 ? html`<p>${t('sandbox.logHint')}</p>` : nothing}
    </div>
    ${list(later ? entries.slice(0, index + 1) : entries)}
    ${hasSection ? outcomeSection(outcome, echo(outcome.to)) : nothing}
    ${later ? list(entries.slice(index + 1)) : nothing}`;
}

/** How much of the earlier entries stays in view above a long one. */
const contextPx = 48;
const minVisiblePx = 64;
/** What the log was last scrolled for. Until that changes, the reader may scroll freely. */
let scrolledFor = '';

afterRender.push(() => {
  const current =
    document.querySelector<HTMLElement>('.log > [aria-current]') ??
    document.querySelector<HTMLElement>('.log > :last-child');
  const list = current?.parentElement;
  const state = `${player.index.value} ${player.playing.value} ${list?.clientHeight}`;
  if (!current || !list || state === scrolledFor) return;
  scrolledFor = state;
  const hasOutcome = list.matches(':has(~ .log-outcome)');
  // On a phone, only the top of the list may be on the screen.
  const fold = list.closest('.player')!.getBoundingClientRect().bottom;
  const aboveFold = Math.max(minVisiblePx, fold - list.getBoundingClientRect().top);
  const visible = hasOutcome ? list.clientHeight : Math.min(list.clientHeight, aboveFold);
  const context = hasOutcome || visible < list.clientHeight ? 0 : contextPx;
  // Unlike scrollIntoView, this leaves the page alone.
  const bottomAligned = current.offsetTop + current.offsetHeight - visible;
  list.scrollTop = Math.min(current.offsetTop - context, Math.max(list.scrollTop, bottomAligned));
});
