// The caption of the home page's cluster, which is an excerpt from the simulator's narration.

import { computed, untracked } from '@preact/signals-core';
import { html, nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import type { Beat, PlayerStep } from '../../engine/player.ts';
import type { Frame } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { cursor, player } from '../../state/player.ts';
import { engineStatus, panicCard } from '../../ui/engine-status.ts';
import type { Content } from '../../ui/template.ts';
import { momentAt } from '../../views/cluster/timeline.ts';
import { hasPendingClick } from './buttons.ts';

/** How long playback stays on a step that needs its explanation. */
const lingerMs = 5000;

/** The latest such step. */
let explained: PlayerStep | undefined;

/** The virtual time after which the caption says how old it is. */
const datedAfterMs = 5000;

/** Keeps one paragraph. An outcome tells of its worst problem, unless all of them have ended. */
export function shorten({ problems = [], ...step }: engine.NarratedStep): engine.NarratedStep {
  const [worst] = problems;
  if (worst && problems.some(({ severity }) => severity !== 'ended'))
    return { ...step, title: worst.title, text: [worst.text] };
  if (step.kind === 'outcome') return { ...step, title: step.text.join(' '), text: [] };
  return { ...step, text: step.text.slice(0, 1) };
}

function brokersDown({ nodes = [] }: Frame): number {
  return nodes.filter(({ state }) => state === 'down').length;
}

/** Prolongs a beat in which a broker exits by itself. Unexplained, that looks like a broken button. */
export function lingerOnExit(beat: Beat): Beat {
  const { scene, to } = beat;
  const step = player.steps.value.find(({ main }) => main && main.event > cursor.value);
  const exits = brokersDown(momentAt(scene, Infinity).frame) > brokersDown(scene.start);
  if (!exits || step?.kind !== 'event' || step.main!.event > to) return beat;
  explained = step;
  return { ...beat, scene: { ...scene, durationMs: lingerMs * player.speed.value } };
}

/** Whether a step goes by too quickly to read more than its title. */
function isPassing(step: PlayerStep): boolean {
  return step.kind === 'event' && step !== explained && player.playing.value;
}

/** Dates a step that has been the latest for a while, because its numbers are those of its own time. */
function age({ main }: PlayerStep): Content {
  const ms = main ? (player.timeMs.value ?? 0) - main.timeMs : 0;
  if (ms < datedAfterMs || player.index.value === 0) return nothing; // The first is an invitation.
  const format = new Intl.RelativeTimeFormat(document.documentElement.lang);
  const minutes = Math.floor(ms / 60_000);
  const text = minutes
    ? format.format(-minutes, 'minute')
    : format.format(-Math.floor(ms / 1000), 'second');
  return html`<span class="meta">${t('home.asOf', { time: text })}</span>`;
}

export function caption(): Content {
  const [status, step] = [engine.status.value, player.step.value!];
  if (status.phase === 'panic') return panicCard(status.panic);
  const loading = engineStatus(hasPendingClick());
  if (loading !== nothing) return loading;
  if (notice.value) return html`<p class="error" role="alert">${notice.value}</p>`;
  return html`<b data-kind=${step.kind ?? nothing}>${step.title}</b> ${age(step)}
    ${isPassing(step) ? nothing : step.body()}`;
}

/** The caption for screen readers. It changes once per step, even if the step counts seconds. */
export const announcement = computed(() => {
  if (player.index.value === 0) return '';
  return untracked(() => {
    const step = player.step.value!;
    return isPassing(step) ? step.title : `${step.title} ${step.text}`;
  });
});
