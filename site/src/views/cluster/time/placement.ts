// Finds room for text and cards along the axis.

import type { Span } from '../geometry.ts';
import { type Font, type TextBlock, wrap } from '../text.ts';

/** The space between a label and what it names, or its neighbor. */
const GAP = 5;

/** Returns the first of the versions of a text that fits in a width. */
export function fit(texts: string[] | undefined, font: Font, width: number): TextBlock | undefined {
  return texts?.map((text) => wrap(text, font)).find((block) => block.width <= width);
}

/** Keeps track of the parts of a lane that are taken. */
export class Strip {
  readonly #bounds: Span;
  readonly #taken: Span[];

  constructor(bounds: Span, taken: Span[]) {
    this.#bounds = bounds;
    this.#taken = [...taken];
  }

  /** Places the longest text that fits beside a span, on the preferred side if that is as good. */
  placeBeside(of: Span, texts: string[] | undefined, font: Font, prefers: 'left' | 'right') {
    const [left, right] = [of.x, of.x + of.width];
    const ends = this.#taken.map(({ x, width }) => x + width).filter((x) => x <= left + 1);
    const starts = this.#taken.map(({ x }) => x).filter((x) => x >= right - 1);
    const room = {
      left: left - Math.max(this.#bounds.x, ...ends),
      right: Math.min(this.#bounds.x + this.#bounds.width, ...starts) - right,
    };
    const block = fit(texts, font, Math.max(room.left, room.right) - GAP);
    if (!block) return undefined;
    const isLeft =
      prefers === 'left' ? block.width + GAP <= room.left : block.width + GAP > room.right;
    const x = isLeft ? left - GAP - block.width : right + GAP;
    this.#taken.push({ x: x - GAP, width: block.width + 2 * GAP });
    return { block, x };
  }
}

/** Moves spans, which are in order, as little as it takes to keep them apart and within bounds. */
export function spread(spans: Span[], bounds: Span): Span[] {
  const moved = spans.map((span) => ({ ...span }));
  let limit = bounds.x + bounds.width;
  for (const span of [...moved].reverse()) {
    span.x = Math.min(span.x, limit - span.width);
    limit = span.x - 2;
  }
  limit = bounds.x;
  for (const span of moved) {
    span.x = Math.max(span.x, limit);
    limit = span.x + span.width + 2;
  }
  return moved;
}

/** A card of this width still has room for its age. A narrower one has only its number. */
const LEGIBLE_CARD_WIDTH = 47;
const MIN_CARD_WIDTH = 23;

/**
 * Places cards around points, which are in order. They get narrower rather than move, down to a legible width, and
 * narrower still rather than have their middle cross `divider`.
 */
export function spreadCards(xs: number[], divider: number, maxWidth: number, bounds: Span): Span[] {
  const gaps = xs.slice(1).map((x, i) => x - xs[i]! - 2);
  let width = Math.min(maxWidth, Math.max(LEGIBLE_CARD_WIDTH, Math.min(...gaps)));
  width = Math.min(width, bounds.width / xs.length - 2);
  for (; ; width -= 4) {
    const spans = spread(
      xs.map((x) => ({ x: x - width / 2, width })),
      bounds,
    );
    const keepSides = spans.every(({ x }, i) => x + width / 2 < divider === xs[i]! < divider);
    if (keepSides || width <= MIN_CARD_WIDTH) return spans;
  }
}
