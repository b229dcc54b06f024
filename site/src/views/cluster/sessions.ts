// Draws a ZooKeeper session as a line with heartbeats, and a ring that drains once they have stopped.
// Heartbeats are not in the trace. They only illustrate that a session is connected.

import { nothing, svg } from 'lit-html';
import type { Session } from '../../gen/diagram.ts';
import { center, type Point, type Rect } from './geometry.ts';
import { idOf } from './ids.ts';
import type { Label } from './messages.ts';
import { type DrawOptions, part } from './part.ts';
import { box, text } from './shapes.ts';
import { wrap } from './text.ts';
import { minBox } from './widths.ts';

export interface PlacedSession {
  nodeID: string;
  x: number;
  top: number;
  bottom: number;
  /** Room for the longest label of any frame. */
  label: Rect | undefined;
}

const HEARTBEAT_MS = 1600;
/** Brokers do not send their heartbeats in unison. The golden ratio scatters them over this share of a beat. */
const [PHASE_SPREAD, GOLDEN_RATIO] = [0.15, 0.618];
const NAME_GAP = 14;
const RING_RADIUS = 9;
const RING_ROOM = 2 * RING_RADIUS + 8;
/** Between two frames, a countdown passes numbers with wider digits. They may use half the padding. */
const DIGIT_ROOM = 8;

export function sessionLabel(session: Session, maxWidth: number): Label & { hasRing: boolean } {
  const content = (session.text ?? '').replace(
    '{seconds}',
    String(Math.round(session.seconds ?? 0)),
  );
  const hasRing = Boolean(session.timeout) && maxWidth >= minBox.sessionRing;
  const frame = 16 + (hasRing ? RING_ROOM : 0);
  const block = wrap(content, { size: 14, bold: session.state !== 'connected' }, maxWidth - frame);
  return { block, hasRing, width: block.width + frame, height: block.height + (hasRing ? 12 : 8) };
}

/** Returns the seconds by which a session's countdown drops between two frames. */
export function countdown(before: Session | undefined, after: Session | undefined): number {
  if (before?.state !== 'silent' || after?.state === 'connected') return 0;
  return (before.seconds ?? 0) - (after?.seconds ?? 0);
}

/**
 * `clock` is the time in ms for which the diagram has been playing. A line that a message
 * covers has no heartbeat.
 */
export function drawSessionLine(
  { x, top, bottom }: PlacedSession,
  session: Session,
  clock: number,
  isCovered: boolean,
): unknown {
  const phase = (clock / HEARTBEAT_MS + PHASE_SPREAD + ((x * GOLDEN_RATIO) % PHASE_SPREAD)) % 1;
  const heartbeat = svg`<circle class="cluster-heartbeat" cx=${x} cy=${bottom + (top - bottom) * phase} r="4" />`;
  return svg`<path class="cluster-session is-${session.state}" d="M${x} ${top}V${bottom}" />
    ${session.state === 'connected' && !isCovered ? heartbeat : nothing}`;
}

/** Names the heartbeats beside the last connected session, unless labels need the room. */
export function drawHeartbeatName(
  sessions: { placed: PlacedSession; session: Session }[],
  name: string | undefined,
): unknown {
  const line = sessions.findLast(({ session }) => session.state === 'connected')?.placed;
  if (!name || !line || sessions.some(({ placed }) => placed.label)) return nothing;
  const block = wrap(name, { size: 14 });
  const left = line.x - NAME_GAP - block.width;
  const y = (line.top + line.bottom - block.height) / 2;
  const at = { x: left > 0 ? left : line.x + NAME_GAP, y };
  return svg`<g aria-hidden="true">${text(block, at, 'start', 'cluster-secondary')}</g>`;
}

function drawRing({ x, y }: Point, remaining: number): unknown {
  return svg`<g class="cluster-ring" transform="translate(${x} ${y}) rotate(-90)">
    <circle r=${RING_RADIUS} opacity="0.2" />
    <circle r=${RING_RADIUS} pathLength="1" stroke-dasharray="${remaining} 1" />
  </g>`;
}

export function drawSessionLabel(
  { nodeID, label }: PlacedSession,
  session: Session,
  options: DrawOptions,
): unknown {
  if (!label || !session.text) return nothing;
  const { block, hasRing } = sessionLabel(session, label.width + DIGIT_ROOM);
  const { x, y } = center(label);
  const { seconds = 0, timeout = 0 } = session;
  const className = `cluster-session-label is-${session.state}`;
  return part({ id: idOf('session', nodeID), className }, options, [
    box(label, 13, 'cluster-box'),
    hasRing ? drawRing({ x: label.x + 7 + RING_RADIUS, y }, seconds / timeout) : nothing,
    text(block, { x: x + (hasRing ? RING_ROOM / 2 : 0), y: y - block.height / 2 }, 'middle'),
  ]);
}
