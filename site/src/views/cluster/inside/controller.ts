// Lays out and draws the open controller: a strip with its five parts, the contents of the expanded one, and
// the neck that joins it to its broker.

import { nothing, svg } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { ChevronRight, Crown, Pin } from 'lucide';
import type { Inside, Part } from '../../../gen/diagram.ts';
import { center, type Rect, type Span } from '../geometry.ts';
import { ICON_ROOM, icon } from '../icons.ts';
import { centeredText, largest, REGULAR } from '../panels/body.ts';
import { type DrawOptions, part } from '../part.ts';
import { box, roundedPath, text } from '../shapes.ts';
import { type TextBlock, textWidth, wrap } from '../text.ts';
import { layoutContents } from './contents.ts';

/** In a narrower controller, the parts have short names and no summaries. */
const MIN_WIDTH_FOR_SUMMARIES = 640;
const BAND_HEIGHT = 25;
const NECK_WIDTH = 26;
const NECK_DEPTH = 31;
/** A narrower broker has no icon for the neck to cover. */
const MIN_WIDTH_FOR_ICON = 160;
const MIN_WIDTH_FOR_NECK = 104;

export interface ControllerLayout {
  rect: Rect;
  /** The height that the tallest contents need. */
  contentsHeight: number;
  /** The column of each part, by ID. It is as tall as the controller. */
  columns: Map<string, Rect>;
  /** `neck` is the end of the neck, in its broker. */
  draw(before: Inside, after: Inside, progress: number, neck: Rect, options: DrawOptions): unknown;
}

/** Returns the end of the neck, inside the broker, where it covers none of the text. */
export function neckIn(host: Rect, hasStatus: boolean): Rect {
  const isWide = host.width >= MIN_WIDTH_FOR_ICON;
  const x = isWide && hasStatus ? host.x + 4 : host.x + host.width - NECK_WIDTH - (isWide ? 20 : 3);
  return {
    x,
    y: host.y,
    width: NECK_WIDTH,
    height: host.width >= MIN_WIDTH_FOR_NECK ? NECK_DEPTH : 5,
  };
}

/** Returns the outline of a box with a tab, which extends to the height `end`, above or below it. */
function withTab({ x, y, width, height }: Rect, tab: Span, end: number): string {
  const [right, isBelow] = [x + width, end > y];
  const [near, far] = isBelow ? [y + height, y] : [y, y + height];
  // A tab near a corner continues the box's side.
  const [from, to] = [
    tab.x - x < 14 ? x : tab.x,
    right - tab.x - tab.width < 14 ? right : tab.x + tab.width,
  ];
  const points = [
    [x + width / 2, far],
    [x, far],
    ...(from > x
      ? [
          [x, near],
          [from, near],
        ]
      : []),
    [from, end],
    [to, end],
    ...(to < right
      ? [
          [to, near],
          [right, near],
        ]
      : []),
    [right, far],
    [x + width / 2, far],
  ];
  return `${roundedPath(points.map(([px, py]) => ({ x: px!, y: py! })))}Z`;
}

function hasContents(versions: Inside[], id: string): boolean {
  return versions.some(({ parts, expanded }) => {
    const { queue, table, items, machine, channels } = parts.find((other) => other.id === id)!;
    return expanded === id || Boolean(queue ?? table ?? items ?? machine ?? channels);
  });
}

function oneLine(content: string, maxWidth: number): TextBlock {
  let line = content;
  while (textWidth(line, REGULAR) > maxWidth) line = `${line.replace(/…$/, '').slice(0, -1)}…`;
  return wrap(line, REGULAR);
}

export function layoutController(
  versions: Inside[],
  span: Span,
  y: number,
  minContentsHeight: number,
): ControllerLayout {
  const isWide = span.width >= MIN_WIDTH_FOR_SUMMARIES;
  const margin = isWide ? 8 : 4;
  const stripHeight = isWide ? 42 : 32;
  const inner = { x: span.x + margin, width: span.width - 2 * margin };
  const { parts } = versions[0]!;
  const contents = new Map(
    parts
      .filter(({ id }) => hasContents(versions, id))
      .map(({ id }) => {
        const partVersions = versions.map((inside) =>
          inside.parts.find((other) => other.id === id)!,
        );
        return [id, layoutContents(partVersions, inner.width)];
      }),
  );
  const contentsHeight = largest([...contents.values()].map(({ height }) => height));
  const card = {
    ...inner,
    y: y + margin + stripHeight,
    height: Math.max(contentsHeight, minContentsHeight),
  };
  const rect = { ...span, y, height: card.y + card.height + BAND_HEIGHT - y };

  const titleOf = (of: Part): string => (isWide ? of.title : of.shortTitle);
  const name = (of: Part) => wrap(titleOf(of), { size: isWide ? 16 : 14, bold: true });
  // On a phone, each name gets what it needs, and the rest is shared.
  const needed = parts.map((of) => (isWide ? 0 : name(of).width));
  const spare = (inner.width - needed.reduce((a, b) => a + b)) / parts.length;
  const columns = new Map<string, Rect>();
  let x = inner.x;
  for (const [i, { id }] of parts.entries()) {
    columns.set(id, { ...rect, x, width: needed[i]! + spare });
    x += needed[i]! + spare;
  }
  const tabOf = (id: string): Rect => {
    const column = columns.get(id)!;
    const [left, right] = [parts[0], parts.at(-1)].map((end) => (isWide && end!.id !== id ? 9 : 0));
    return {
      x: column.x + left!,
      y: y + margin,
      width: column.width - left! - right!,
      height: stripHeight,
    };
  };

  const drawTab = (of: Part, index: number, expanded: string, options: DrawOptions) => {
    const tab = tabOf(of.id);
    const summary = oneLine(isWide && of.id !== expanded ? (of.summary ?? '') : '', tab.width + 10);
    const top = tab.y + (isWide ? 2 : (stripHeight - name(of).height) / 2);
    const className = `inside-tab ${of.id === expanded ? 'is-expanded' : ''}`;
    const isPinned = options.pinsParts && of.id === expanded && of.id === options.selectedPart;
    return [
      isWide && index > 0
        ? icon(ChevronRight, { x: columns.get(of.id)!.x - 9, y: top + 11 }, 'panel-muted')
        : nothing,
      part(
        { id: of.id, className, selection: { kind: 'part', part: { ...of, title: titleOf(of) } } },
        options,
        [
          box(tab, 9),
          text(name(of), { x: center(tab).x, y: top }, 'middle'),
          text(summary, { x: center(tab).x, y: top + 20 }, 'middle', 'panel-muted'),
          isWide && isPinned ? icon(Pin, { x: center(tab).x - 9, y: top + 31 }) : nothing,
        ],
      ),
    ];
  };

  const drawShell = (inside: Inside, neck: Rect, options: DrawOptions) => {
    const title = wrap(inside.title, { size: isWide ? 15 : 14, bold: true });
    const band = { x: inner.x + 4, y: card.y + card.height + BAND_HEIGHT / 2 };
    const status = wrap(inside.status ? `· ${inside.status}` : '', { size: 14, bold: true });
    const className = `cluster-controller ${inside.stale ? 'is-stale' : ''}`;
    const crownY = neck.y + neck.height - NECK_DEPTH / 2 + 2;
    return svg`
      ${part({ id: inside.id, className }, options, [
        svg`<path class="cluster-box" d=${withTab(rect, neck, neck.y + neck.height)} />`,
        icon(Crown, { x: neck.x + (NECK_WIDTH - 18) / 2, y: crownY }),
        icon(Crown, band),
        text(title, { x: band.x + ICON_ROOM, y: band.y - title.height / 2 }),
        text(status, { x: band.x + ICON_ROOM + title.width + 5, y: band.y - status.height / 2 }),
      ])}
      <path class="inside-card" d=${withTab(card, tabOf(inside.expanded), y + margin)} />
      ${inside.parts.map((of, i) => drawTab(of, i, inside.expanded, options))}`;
  };

  const drawAbout = (about: string) => {
    const block = wrap(about, { size: 15 }, inner.width - 40);
    const note = {
      x: inner.x + 8,
      y: card.y + 4,
      width: inner.width - 16,
      height: block.height + 16,
    };
    return svg`<g class="inside-about">${box(note, 8)}${centeredText(block, note)}</g>`;
  };

  return {
    rect,
    contentsHeight,
    columns,
    draw(before, current, progress, neck, options) {
      const selected = options.selectedPart ?? '';
      const after = contents.has(selected) ? { ...current, expanded: selected } : current;
      const [from, to] = [before, after].map((inside) =>
        inside.parts.find(({ id }) => id === after.expanded)!,
      );
      const { height, draw } = contents.get(after.expanded)!;
      const still = progress <= 0 ? from! : to!;
      const content = () =>
        0 < progress && progress < 1
          ? draw(from!, to!, progress, options)
          : draw(still, still, 1, options);
      const isExplained =
        !contents.has(selected) || (selected === current.expanded && !options.pinsParts);
      const about = isExplained && after.parts.find(({ id }) => id === selected)?.about;
      return svg`<g class="cluster-inside">
        ${guard([current, selected, neck.y, rect, options.onPart], () => drawShell(after, neck, options))}
        <g class="inside-contents" aria-hidden=${options.onSelect && to!.items ? nothing : 'true'}
          transform="translate(${card.x} ${card.y + (card.height - height) / 2})">
          ${guard([to, rect, progress, options.onSelect], content)}
        </g>
        ${about ? drawAbout(about) : nothing}
      </g>`;
    },
  };
}
