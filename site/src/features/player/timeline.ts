// The timeline, which also picks a step: a mark for each and, up to the playhead, who was the
// controller and what happened to writes. The Go package core/explain/timeline supplies the contents.

import { html, nothing, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import type { Player, PlayerStep } from '../../engine/player.ts';
import type { Span, Status } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { moveBy } from '../../state/move.ts';
import { isPhone } from '../../state/viewport.ts';
import { dragListener } from '../../ui/drag.ts';
import { classNames, cssVars, inputValue } from '../../ui/template.ts';
import { positionLabel } from './controls.ts';

/** The width of a step that takes no time. */
const stepWidth = 100;
/** The timeline of a run that keeps growing changes its scale only at multiples of this. */
const growthWidth = 8 * stepWidth;

/** Up to this share of the track, a label fits after the playhead. */
const lastRoomAhead = { phone: 0.6, wider: 0.8 };

type Row = 'controller' | 'writes';

/** Formats a virtual time as in "1:05". */
export function clockTime(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

function spansOf({ slot, to }: PlayerStep): Span[] {
  return slot?.spans ?? [{ to, width: stepWidth }];
}

function widthOf(spans: Span[]): number {
  return spans.reduce((sum, { width }) => sum + width, 0);
}

/** Returns the spans up to the playhead, which continuous playback can put in the middle of one. */
function elapsedSpans(player: Player): Span[] {
  const [steps, cursor] = [player.steps.value, player.cursor.value];
  if (!player.beats || cursor === player.step.value?.to) {
    return steps.slice(0, player.index.value + 1).flatMap(spansOf);
  }
  const spans = steps.flatMap(spansOf);
  const i = spans.findIndex(({ to }) => to > cursor);
  if (i < 0) return spans;
  const [from, span] = [spans[i - 1]?.to ?? cursor, spans[i]!];
  const part = { ...span, width: (span.width * (cursor - from)) / (span.to - from) };
  return [...spans.slice(0, i), ...(part.width > 0 ? [part] : [])];
}

function row(name: Row, spans: Span[], total: number): TemplateResult {
  const segments: { status: Status | undefined; width: number }[] = [];
  for (const { [name]: status, width } of spans) {
    const last = segments.at(-1);
    if (last && last.status?.text === status?.text) last.width += width;
    else segments.push({ status, width });
  }
  const segment = ({ status, width }: (typeof segments)[number]): TemplateResult =>
    html`<span
      class=${classNames({ known: status, problem: status?.problem })}
      ${cssVars({ '--share': width / total })}
      data-label=${status?.text ?? ''}
    ></span>`;
  return html`<div class="timeline-row" data-row=${name}>${segments.map(segment)}</div>`;
}

/** Describes the end of a step, for screen readers and the tooltip. */
function describe(step: PlayerStep | undefined, rows: Row[]): string {
  const span = step?.slot?.spans.at(-1);
  const statuses = rows.flatMap((name) => {
    const status = span?.[name]?.text;
    return status ? t('player.timeline.status', { row: t(`player.timeline.${name}`), status }) : [];
  });
  return [step?.title, ...statuses].join('. ');
}

/** The pointer picks a step by its position. A hidden native slider serves the keyboard. */
export function timeline(player: Player): TemplateResult {
  const [steps, index, timeMs] = [player.steps.value, player.index.value, player.timeMs.value];
  const widths = steps.map((step) => widthOf(spansOf(step)));
  const used = widths.reduce((sum, width) => sum + width, 0);
  const total = player.beats ? Math.ceil(used / growthWidth) * growthWidth : used;
  const elapsed = elapsedSpans(player);
  const playhead = widthOf(elapsed) / (total || 1);
  const rows = (['controller', 'writes'] as const).filter((name) =>
    steps.some(({ slot }) => slot?.spans.some((span) => span[name])),
  );

  const stepAt = (e: MouseEvent): number => {
    const { left, width } = (e.currentTarget as Element).getBoundingClientRect();
    let rest = ((e.clientX - left) / width) * total;
    const found = widths.findIndex((width) => {
      rest -= width;
      return rest < 0;
    });
    return found < 0 ? steps.length - 1 : found;
  };
  const drag = dragListener((e) => {
    const i = stepAt(e);
    if (e.type !== 'pointermove') player.goTo(i);
    else if (i !== player.index.value) moveBy('drag', () => player.goTo(i));
  });
  const move = (e: PointerEvent): void => {
    const [track, i] = [e.currentTarget as HTMLElement, stepAt(e)];
    // The rows of a later step would give away what happens.
    track.title = describe(steps[i], i <= index ? rows : []);
    drag(e);
  };
  const mark = ({ marker, isRead }: PlayerStep, i: number): TemplateResult => {
    const read = isRead?.();
    const classes = {
      reached: i <= index,
      current: i === index,
      optional: marker === 'optional',
      read,
      unread: read === false,
    };
    return html`<i class=${classNames(classes)} ${cssVars({ '--share': widths[i]! / total })}></i>`;
  };

  return html`<div class="timeline" ?data-empty=${steps.length < 2 && !player.beats}>
    <div class="timeline-names" aria-hidden="true">
      ${rows.map((name) => html`<span>${t(`player.timeline.${name}`)}</span>`)}
    </div>
    <div
      class="timeline-track"
      ?data-room-ahead=${playhead < lastRoomAhead[isPhone() ? 'phone' : 'wider']}
      ${cssVars({ '--playhead': playhead })}
      @pointerdown=${drag}
      @pointermove=${move}
      @click=${drag}
      @mousedown=${(e: Event) => e.preventDefault()}
    >
      <div class="timeline-rows" aria-hidden="true">
        ${rows.map((name) => row(name, elapsed, total))}
      </div>
      <div class="timeline-steps">${steps.map(mark)}</div>
      <input
        type="range"
        min="1"
        max=${Math.max(1, steps.length)}
        .value=${live(String(index + 1))}
        aria-label=${t('player.steps')}
        aria-valuetext="${positionLabel(player)}: ${describe(steps[index], rows)}"
        @input=${(e: Event) => player.goTo(Number(inputValue(e)) - 1)}
      />
    </div>
    ${timeMs === undefined ? nothing : html`<span class="timeline-time">${clockTime(timeMs)}</span>`}
  </div>`;
}
