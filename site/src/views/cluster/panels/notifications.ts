// Draws the config change notifications as bars that grow toward the age at which they expire.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { Notification, Notifications } from '../../../gen/diagram.ts';
import { clamp, ease, type Rect } from '../geometry.ts';
import { box, text } from '../shapes.ts';
import { textWidth, wrap } from '../text.ts';
import { type Body, bottom, flow, largest, PADDING, REGULAR } from './body.ts';

/** The layout that all rows share, relative to the top of a row. */
interface Columns {
  height: number;
  labelWidth: number;
  noteWidth: number;
  noteRight: number;
  track: Rect;
  /** Converts an age in ms to a length along the track. */
  scale(age: number): number;
}

const AXIS_HEIGHT = 23;
const LINE_HEIGHT = 18;
const AGE_WIDTH = 100;
const GAP = 8;

export function layoutNotifications(versions: Notifications[], width: number): Body<Notifications> {
  const columns = layoutColumns(versions, width);
  const rowTop = (index: number) => AXIS_HEIGHT + index * columns.height;
  const footerTop = rowTop(largest(versions.map(({ rows = [] }) => rows.length)));
  const footer = (chart: Notifications) => placeFooter(chart, footerTop, width);
  return {
    height: Math.max(footerTop, bottom(versions.flatMap(footer))) + 4,
    draw: (before, after, progress) => svg`
      ${after.rows ? drawLimitLabel(after, columns) : nothing}
      ${after.rows?.map(
        (row, i) => svg`<g transform="translate(0 ${rowTop(i)})">
          ${drawRow(findRow(before, row), row, after, columns, ease(progress))}
        </g>`,
      )}
      ${footer(after).map((note) => text(note, note, 'start', note.className))}`,
  };
}

function findRow(chart: Notifications, { path }: Notification): Notification | undefined {
  return chart.rows?.find((row) => row.path === path);
}

/** Puts the bar between a row's label and its note or, for lack of room, below them. */
function layoutColumns(versions: Notifications[], width: number): Columns {
  const rows = versions.flatMap((chart) => chart.rows ?? []);
  const inner = width - 2 * PADDING;
  const longestLabel = largest(rows.map((row) => textWidth(row.label, REGULAR)));
  const labelWidth = Math.min(longestLabel, inner / 2);
  const noteWidth = Math.min(190, inner - labelWidth - GAP);
  const textHeight = largest(
    rows.flatMap((row) => [
      wrap(row.label, REGULAR, labelWidth).height,
      wrap(row.note ?? '', REGULAR, noteWidth).height,
    ]),
  );
  const remaining = inner - labelWidth - GAP - AGE_WIDTH - noteWidth;
  const inline = remaining >= 120;
  const track = inline
    ? { x: PADDING + labelWidth + GAP, y: 1, width: remaining, height: 16 }
    : { x: PADDING, y: textHeight + 4, width: inner - AGE_WIDTH, height: 10 };
  const offsetMs = largest([
    0,
    ...versions.flatMap(({ skews = [] }) => skews.map((s) => s.offsetMs)),
  ]);
  const maxAge = largest([
    ...versions.map(({ limitMs }) => (limitMs * 5) / 3),
    ...rows.map((row) => row.ageMs + offsetMs),
  ]);
  return {
    height: textHeight + (inline ? GAP : LINE_HEIGHT + 1),
    labelWidth,
    noteWidth,
    noteRight: width - PADDING,
    track,
    scale: (age) => (track.width * age) / maxAge,
  };
}

function placeFooter({ notes = [], skews = [] }: Notifications, y: number, width: number) {
  const area = { x: PADDING, y, width: width - 2 * PADDING };
  const block = (note: string, className: string) => ({
    ...wrap(note, REGULAR, area.width),
    className,
  });
  const blocks = [
    ...skews.map((skew) => block(`◆ ${skew.text}`, 'panel-skew')),
    ...notes.map((note) => block(note, 'panel-muted')),
  ];
  return flow(blocks, area, 24, 0);
}

function drawLimitLabel(chart: Notifications, { track, scale, noteRight }: Columns) {
  const label = wrap(chart.limitText, REGULAR);
  const x = clamp(
    track.x + scale(chart.limitMs) - label.width / 2,
    PADDING,
    noteRight - label.width,
  );
  return text(label, { x, y: 1 });
}

function drawRow(
  before: Notification | undefined,
  after: Notification,
  chart: Notifications,
  columns: Columns,
  progress: number,
): SVGTemplateResult {
  const { track, labelWidth, noteWidth, noteRight } = columns;
  const start = before ?? after;
  const mix = (from: number, to: number) => from + (to - from) * progress;
  const filled = mix(start.deleted ? 0 : 1, after.deleted ? 0 : 1);
  const row = progress < 0.5 ? start : after;
  // Text that changes fades out and back in.
  const opacity = (field: 'ageText' | 'note') =>
    start[field] === after[field] ? 1 : Math.abs(2 * progress - 1);
  const ageAt = { x: track.x + track.width + GAP, y: track.y + (track.height - LINE_HEIGHT) / 2 };
  return svg`<g class=${row.deleted ? 'panel-rejected' : ''} data-path=${after.path}
    opacity=${before ? 1 : progress}>
    ${text(wrap(row.label, REGULAR, labelWidth), { x: PADDING, y: 0 }, 'start', 'panel-name')}
    ${drawBar(mix(start.ageMs, after.ageMs), filled, chart, columns)}
    <g opacity=${opacity('ageText')}>${text(wrap(row.ageText, REGULAR), ageAt)}</g>
    <g class=${row.deleted ? '' : 'panel-position'} opacity=${opacity('note')}>
      ${text(wrap(row.note ?? '', REGULAR, noteWidth), { x: noteRight, y: 0 }, 'end')}
    </g>
  </g>`;
}

/** Draws an age, the limit, and the age by each wrong clock. A deletion drains the bar, and leaves its outline. */
function drawBar(age: number, filled: number, chart: Notifications, { track, scale }: Columns) {
  const width = Math.max(4, scale(age));
  const limit = { x: track.x + scale(chart.limitMs) - 1, y: track.y - 4 };
  const middle = track.y + track.height / 2;
  const skewed = (chart.skews ?? []).map(({ offsetMs }) => scale(Math.max(0, age + offsetMs)));
  return svg`
    ${box(track, 4, 'panel-track')}
    ${skewed.map((length) => box({ ...track, width: length }, 4, 'panel-skew-age'))}
    ${filled < 1 ? box({ ...track, width }, 4, 'panel-outline') : nothing}
    ${box({ ...track, width: width * filled }, 4, 'panel-age')}
    ${box({ ...limit, width: 2, height: track.height + 8 }, 0, 'panel-limit-line')}
    ${skewed.map(
      (length) => svg`<polygon class="panel-skew-mark" points="0,-8 7,0 0,8 -7,0"
        transform="translate(${track.x + length} ${middle})" />`,
    )}`;
}
