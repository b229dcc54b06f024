// Draws the model checker's counterexample as a sequence diagram, above the state of the cluster after
// the selected row. ZooKeeper's column is the second, so that two brokers race from opposite sides.

import { computed, effect, signal } from '@preact/signals-core';
import { html, nothing, type TemplateResult } from 'lit-html';
import { readingTimeMs } from '../../engine/player.ts';
import type { BrokerCell, Row } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { screenReaderText } from '../../ui/controls.ts';
import { icon } from '../../ui/icons.ts';
import { scrollCue } from '../../ui/scroll-cue.ts';
import { afterRender, type Content, classNames, cssVars } from '../../ui/template.ts';
import { withCode } from '../../views/narration/prose.ts';
import { checking } from './assignment.ts';
import type { LineMark } from './editor.ts';
import { view } from './state.ts';

/** With more rows than this, each gets only one line, so that a laptop still shows them all. */
const maxRoomyRows = 16;

/** The height, in pixels, that the scroll cue covers; see ui/scroll-cue.css. */
const cueHeight = 24;

const election = computed(() => view.value?.screen.program?.election);

/** The first row is the initial cluster, which is shown only if there is no counterexample. */
const rows = computed(() => election.value?.rows.slice(0, checking ? undefined : 1) ?? []);

export const violation = computed(() => rows.value.find(({ kind }) => kind === 'violation'));

const choice = signal<{ row: Row; isPlaying: boolean } | undefined>(undefined);

/** The reader's choice ends with its counterexample. A new one opens at its violation. */
const selection = computed(() => {
  const index = choice.value ? rows.value.indexOf(choice.value.row) : -1;
  return index < 0
    ? { index: rows.value.length - 1, isPlaying: false }
    : { index, isPlaying: choice.value!.isPlaying };
});

function select(index: number, play = false): void {
  const last = rows.value.length - 1;
  const row = rows.value[Math.min(Math.max(1, index), last)];
  choice.value = row && { row, isPlaying: play && index < last };
}

export function playRows(from: number): void {
  select(from, true);
}

export function pauseRows(): void {
  select(selection.value.index);
}

effect(() => {
  const { index, isPlaying } = selection.value;
  if (!isPlaying) return undefined;
  const timer = setTimeout(() => playRows(index + 1), readingTimeMs(rows.value[index]!.text));
  return () => clearTimeout(timer);
});

// Only the list scrolls to the selected row. On a phone, scrollIntoView would move the page as well.
let revealed: Row | undefined;
afterRender.push(() => {
  const row = rows.value[selection.value.index];
  const option = document.querySelector<HTMLElement>('.run-rows [aria-selected=true]');
  if (option && row !== revealed) {
    const list = option.closest('.run-scroller')!;
    const lowest = option.offsetTop + option.offsetHeight + cueHeight - list.clientHeight;
    list.scrollTop = Math.min(Math.max(list.scrollTop, lowest), option.offsetTop);
  }
  revealed = row;
});

/** Returns the line that the selected row has run, and the line at which each broker then is. */
export function rowMarks(): LineMark[] {
  const { index } = selection.value;
  const row = rows.value[index];
  if (!row) return [];
  const marks = row.brokers.flatMap(({ name, line }): LineMark[] =>
    line ? [{ line, kind: 'position', label: t('exercise.election.here', { broker: name }) }] : [],
  );
  const label = t('exercise.election.step', { n: index });
  return row.line ? [{ line: row.line, kind: 'step', label }, ...marks] : marks;
}

/** Returns a broker's grid column, the grid lines between it and ZooKeeper, and the column beyond that. */
function place(broker: number): ReturnType<typeof cssVars> {
  const column = broker === 0 ? 2 : 4 + 2 * broker;
  const [from, to] = broker === 0 ? [3, 4] : [5, column];
  return cssVars({
    '--column': column,
    '--from': from,
    '--to': to,
    '--opposite': broker === 0 ? 5 : 3,
  });
}

/** An echo is an event that a broker causes with its own call, so their arrows share a place. */
function arrow(kind: 'call' | 'event' | 'echo', broker: number, label: string): TemplateResult {
  const pointsRight = (broker === 0) === (kind === 'call');
  return html`<span class="run-arrow run-${kind}" ?data-right=${pointsRight} ${place(broker)}>
    <span>${label}</span>
  </span>`;
}

function actions({ actor, notes, call, response }: Row): Content {
  if (actor < 0) return nothing;
  const list = notes?.map((note) => html`<span>${note}</span>`);
  return html`${list ? html`<span class="run-notes" ${place(actor)}>${list}</span>` : nothing}
  ${call ? arrow('call', actor, call) : nothing}
  ${response ? html`<span class="run-response" ${place(actor)}>${response}</span>` : nothing}`;
}

function rowOption(row: Row, index: number): TemplateResult {
  const { kind, title, line, actor, call, outcome, brokers } = row;
  const lifeline = ({ state }: BrokerCell, i: number): TemplateResult =>
    html`<span class="run-lifeline" data-state=${state} ${place(i)}></span>`;
  const notified = ({ events }: BrokerCell, i: number): Content =>
    events ? arrow(call && i === actor ? 'echo' : 'event', i, events.join(', ')) : nothing;
  return html`<li
    id="run-row-${index}"
    class="run-grid"
    role="option"
    aria-selected=${index === selection.value.index}
    data-kind=${kind}
    data-outcome=${outcome ?? nothing}
    @click=${() => select(index)}
  >
    ${brokers.map(lifeline)}
    <span class="run-lifeline run-zookeeper"></span>
    <span class="run-number">${index}</span>
    ${line ? html`<span class="run-line">${t('exercise.election.line', { n: line })}</span>` : nothing}
    ${kind === 'step' ? screenReaderText(`${brokers[actor]!.name}:`) : html`<b class="run-banner">${title}</b>`}
    ${actions(row)} ${brokers.map(notified)}
  </li>`;
}

function onKeyDown(e: KeyboardEvent): void {
  const { index } = selection.value;
  const [before, after] = [index - 1, index + 1];
  const target = {
    ArrowUp: before,
    ArrowLeft: before,
    ArrowDown: after,
    ArrowRight: after,
    Home: 1,
    End: Infinity,
  }[e.key];
  if (target === undefined || e.altKey || e.metaKey) return;
  e.preventDefault();
  select(target);
}

function controls(): TemplateResult {
  const { index, isPlaying } = selection.value;
  const isLast = index === rows.value.length - 1;
  const toggle = (): void => (isPlaying ? pauseRows() : playRows(isLast ? 1 : index + 1));
  return html`<div class="run-controls">
    <button class="box" aria-disabled=${index === 1} @click=${() => select(index - 1)}>
      ${t('player.back')}
    </button>
    <button class="box" aria-disabled=${isLast} @click=${() => select(index + 1)}>
      ${t('player.next')}
    </button>
    <button class="box" data-action="play-rows" @click=${toggle}>
      ${icon(isPlaying ? 'pause' : 'run')} ${t(isPlaying ? 'player.pause' : 'player.play')}
    </button>
  </div>`;
}

function diagram({ title, brokers }: Row): TemplateResult {
  return html`<header>
      <h2>${title}</h2>
      <span class="run-legend">${t('exercise.election.believes')}</span>
      ${controls()}
    </header>
    <div class="run-grid run-names" aria-hidden="true">
      ${brokers.map(({ name }, i) => html`<b ${place(i)}>${name}</b>`)}
      <b class="run-zookeeper">${t('scene.title.zookeeper')}</b>
    </div>
    <div class="run-scroller">
      <ol
        class="run-rows"
        role="listbox"
        tabindex="0"
        aria-label=${t('exercise.election.rows')}
        aria-activedescendant="run-row-${selection.value.index}"
        @keydown=${onKeyDown}
      >
        ${rows.value.slice(1).map((row, i) => rowOption(row, i + 1))}
      </ol>
      ${scrollCue()}
    </div>`;
}

function brokerState({ name, state, role, position, source, facts }: BrokerCell): TemplateResult {
  const code = source ? html`<code>${source}</code>` : nothing;
  return html`<div class="run-broker" data-state=${state}>
    <p><b>${name}</b> ${role}</p>
    ${position ? html`<p>${position} ${code}</p>` : nothing}
    ${facts?.map((fact) => html`<p>${fact}</p>`)}
  </div>`;
}

function clusterState({ kind, title, text, znodes, brokers }: Row): TemplateResult {
  const [first, ...others] = brokers.map(brokerState);
  const heading =
    kind === 'start' ? title : t('exercise.election.step', { n: selection.value.index });
  return html`<section class="run-state" tabindex="0" aria-label=${t('exercise.election.state')}>
    <p class="run-text" aria-live="polite"><b>${heading}</b> ${withCode(text)}</p>
    <div class="run-cluster">
      ${first}
      <ul class="run-znodes" aria-label=${t('scene.title.zookeeper')}>
        ${znodes.map(
          ({ path, value, isChanged }) =>
            html`<li class=${classNames({ 'is-changed': isChanged })}><b>${path}</b> ${value}</li>`,
        )}
      </ul>
      ${others}
    </div>
    ${scrollCue()}
  </section>`;
}

export function counterexample(): TemplateResult {
  const row = rows.value[selection.value.index]!;
  const count = rows.value.length - 1;
  return html`<div
    class=${classNames({ counterexample: true, 'is-long': count > maxRoomyRows })}
    data-brokers=${row.brokers.length}
    ${cssVars({ '--rows': count })}
  >
    ${violation.value ? diagram(violation.value) : nothing} ${clusterState(row)}
  </div>`;
}
