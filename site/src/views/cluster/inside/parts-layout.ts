// Arranges the five parts within the open controller. An expanded part has a card below a strip of titles. The
// overview has miniatures along the event's track: in a row or, on a phone, from top to bottom.

import type { Inside } from '../../../gen/diagram.ts';
import { center, type Rect, type Span, sum } from '../geometry.ts';
import { BOLD, largest, REGULAR } from '../panels/body.ts';
import type { DrawOptions } from '../part.ts';
import { lineHeight, wrap } from '../text.ts';
import { isPhone } from '../widths.ts';
import type { PlacedMachine } from './make-way.ts';
import { type Stops, TOKEN_HEIGHT } from './route.ts';

const MIN_MINIATURE_HEIGHT = 104;
const TITLE_HEIGHT = 23;
const TRACK_HEIGHT = TOKEN_HEIGHT + 4;
const CAPTION_HEIGHT = 24;
export const STRIP_HEIGHT = 32;
const LIST_PITCH = 34;
const GAP = 6;

/** What the card shows of the expanded part. */
export interface Contents<Model = Inside> {
  height: number;
  /** The extent of each queue of requests. */
  queues?: Span[];
  /** The places of the state machines, by the ID of their part, if they have titles of their own. */
  panels?: Map<string, Rect> | undefined;
  /** The machines themselves, if they stand side by side. */
  machines?: PlacedMachine[] | undefined;
  /** Whether they leave no room for the titles of the other parts. */
  isTall?: boolean;
  /** Whether they leave no room for the table of the scene's election. */
  omitsElection?: boolean;
  /** Draws the part at the origin, `progress` (0 to 1) of the way through a change. */
  draw(before: Model, after: Model, progress: number, options: DrawOptions): unknown;
}

export interface PartsLayout {
  /** The least height of the card, in which the expanded part goes. An overview has the same room. */
  minCardHeight: number;
  place(y: number, cardHeight: number): PlacedParts;
}

export interface PlacedParts {
  parts: { box: Rect; title: Rect; miniature?: Rect; notes?: string[] }[];
  card: Rect;
  /** The overview's track, and the room for its caption. */
  route?: { stops: Stops; caption: Rect };
}

function inRow({ parts }: Inside, span: Span): PartsLayout {
  const width = (span.width + GAP) / parts.length - GAP;
  const frame = TRACK_HEIGHT + CAPTION_HEIGHT - STRIP_HEIGHT;
  return {
    minCardHeight: MIN_MINIATURE_HEIGHT + frame,
    place(y, cardHeight) {
      const height = cardHeight - frame;
      const placed = parts.map((_, i) => {
        const box = { x: span.x + i * (width + GAP), y, width, height };
        const inner = { x: box.x + 5, width: width - 10, y: y + TITLE_HEIGHT };
        const miniature = { ...inner, height: height - TITLE_HEIGHT - 4 };
        return { box, title: { ...box, y: y + 1, height: TITLE_HEIGHT }, miniature };
      });
      const trackY = y + height + TRACK_HEIGHT / 2;
      const stops = new Map(
        parts.map(({ id }, i) => [id, { ...center(placed[i]!.box), y: trackY }]),
      );
      const caption = { ...span, y: y + height + TRACK_HEIGHT, height: CAPTION_HEIGHT };
      return { parts: placed, card: cardAt(span, y, cardHeight), route: { stops, caption } };
    },
  };
}

function cardAt(span: Span, top: number, height: number): Rect {
  return { ...span, y: top + STRIP_HEIGHT, height };
}

/** The titles keep the columns of the overview. On a phone each gets what it needs, and the rest is shared. */
function inStrip({ parts }: Inside, span: Span): PartsLayout {
  const isWide = !isPhone(span.width);
  const needed = parts.map(({ shortTitle }) => (isWide ? 0 : wrap(shortTitle, BOLD).width));
  const spare = (span.width - sum(needed)) / parts.length;
  const notes = parts.map(({ notes = [] }) =>
    (isWide ? notes : []).flatMap((note) => wrap(note || ' ', REGULAR, spare).lines),
  );
  const notesHeight = largest(notes.map(({ length }) => length)) * lineHeight(REGULAR);
  return {
    minCardHeight: 0,
    place: (y, cardHeight) => ({
      card: cardAt(span, y + notesHeight, cardHeight),
      parts: needed.map((width, i) => {
        const x = span.x + sum(needed.slice(0, i)) + i * spare;
        const title = { x, y, width: width + spare, height: STRIP_HEIGHT };
        return { box: { ...title, height: STRIP_HEIGHT + notesHeight }, title, notes: notes[i]! };
      }),
    }),
  };
}

function inList({ parts }: Inside, span: Span): PartsLayout {
  const rail = 14;
  const titleWidth = largest(parts.map(({ shortTitle }) => wrap(shortTitle, BOLD).width)) + 10;
  const captionHeight = 40;
  return {
    minCardHeight: captionHeight + parts.length * LIST_PITCH - STRIP_HEIGHT,
    place(top, cardHeight) {
      const placed = parts.map((_, i) => {
        const y = top + captionHeight + i * LIST_PITCH;
        const box = { x: span.x + rail, y, width: span.width - rail, height: LIST_PITCH - 3 };
        const [x, width] = [box.x + titleWidth, box.width - titleWidth - 3];
        const miniature = { x, y: y + 3, width, height: box.height - 6 };
        return { box, title: { ...box, width: titleWidth }, miniature };
      });
      const trackX = span.x + rail / 2 - 1;
      const stops = new Map(
        parts.map(({ id }, i) => [id, { ...center(placed[i]!.box), x: trackX }]),
      );
      const caption = { ...span, y: top, height: captionHeight };
      return { parts: placed, card: cardAt(span, top, cardHeight), route: { stops, caption } };
    },
  };
}

export function layoutParts(inside: Inside, span: Span): PartsLayout {
  if (inside.expanded) return inStrip(inside, span);
  return (isPhone(span.width) ? inList : inRow)(inside, span);
}
