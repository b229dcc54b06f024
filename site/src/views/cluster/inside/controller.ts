// Lays out and draws the open controller: its five parts, the current event, the contents of the expanded part, and
// the neck that joins it to its broker.

import { nothing, svg } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { Crown } from 'lucide';
import type { Decision, Inside, Part } from '../../../gen/diagram.ts';
import { center, type Rect, type Span, sum } from '../geometry.ts';
import { ICON_ROOM, icon } from '../icons.ts';
import { EVENT_QUEUE, idOf } from '../ids.ts';
import { BOLD, bottom, centeredText, largest, REGULAR } from '../panels/body.ts';
import { type DrawOptions, part } from '../part.ts';
import { box, roundedPath, text } from '../shapes.ts';
import { wrap } from '../text.ts';
import { isPhone, minBox } from '../widths.ts';
import { layoutContents } from './contents.ts';
import { drawMakingWay, type PlacedMachine } from './make-way.ts';
import { channelRect, drawMiniature } from './miniatures.ts';
import { type Contents, layoutParts, STRIP_HEIGHT } from './parts-layout.ts';
import { drawCaption, drawToken, drawTrack, tokenAt } from './route.ts';

const BAND_HEIGHT = 24;
const PORT_WIDTH = 170;
const MACHINE_TITLE = { width: 88, height: 28 };
const NECK_WIDTH = 26;
const NECK_DEPTH = 31;

/** Two frames, and how far the event has traveled and then the parts have changed between them, from 0 to 1. */
export interface Change {
  before: Inside;
  after: Inside;
  travel: number;
  progress: number;
  /** Takes the place of the caption, once the scene is at rest. */
  decision: Decision | undefined;
  /** Before the scene, the machines may be on their way from their places in the previous one. */
  way?: { from: PlacedMachine[]; progress: number } | undefined;
}

export interface ControllerLayout {
  rect: Rect;
  /** The height that the tallest contents need. */
  contentsHeight: number;
  /** The place of the expanded part's contents. */
  card: Rect;
  /** The column of each part, by ID. It is as tall as the controller. */
  columns: Map<string, Rect>;
  hasTabs: boolean;
  /** Whether the scene has an election whose table is not drawn. */
  omitsElection: boolean;
  /** The state machines at the start of the scene, if they stand side by side without tabs. */
  machines: PlacedMachine[] | undefined;
  /** Returns the part of the card from which the requests of a state machine leave, if that is drawn there. */
  machinePort(id: string): Rect | undefined;
  /** Returns the column of the queue of requests for a broker, if it is drawn. */
  queueFor(nodeID: string): Rect | undefined;
  /** `neck` is the end of the neck, in its broker. */
  draw(change: Change, neck: Rect, options: DrawOptions): unknown;
}

/** Returns the end of the neck, inside the broker, where it covers none of the text. */
export function neckIn(host: Rect, hasStatus: boolean): Rect {
  const isWide = host.width >= minBox.neckOverIcon;
  const x = isWide && hasStatus ? host.x + 4 : host.x + host.width - NECK_WIDTH - (isWide ? 20 : 3);
  return {
    x,
    y: host.y,
    width: NECK_WIDTH,
    height: host.width >= minBox.controllerNeck ? NECK_DEPTH : 5,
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

export function isBlank({ queue, list, machine, channels }: Part): boolean {
  return !(queue ?? list ?? machine ?? channels);
}

export function layoutController(
  versions: Inside[],
  span: Span,
  y: number,
  minContentsHeight: number,
  {
    promptHeight,
    isBrief,
    subjects,
  }: {
    promptHeight?: ((width: number) => number) | undefined;
    isBrief?: boolean;
    subjects?: string[];
  },
): ControllerLayout {
  const margin = isPhone(span.width - 16) ? 4 : 8;
  const inner = { x: span.x + margin, width: span.width - 2 * margin };
  const isWide = !isPhone(inner.width);
  const ids = versions[0]!.parts.map(({ id }) => id);
  const partVersions = ids.map((_, i) => versions.map(({ parts }) => parts[i]!));
  const contents = new Map<string | undefined, Contents>();
  for (const [i, id] of ids.entries()) {
    if (!versions.some(({ expanded }) => expanded === id)) continue;
    const room = promptHeight && { height: promptHeight(inner.width), draw: () => nothing };
    contents.set(id, room || layoutContents(versions, i, inner.width, subjects));
  }
  const arrangement = layoutParts(versions[0]!, inner);
  // Machines that need the room take that of the tabs, and their own titles lead to the overview.
  const last = contents.get(versions.at(-1)!.expanded);
  const hasTabs =
    !last || [...contents.values()].some(({ panels, isTall }) => !panels || !(isTall || isBrief));
  const lift = hasTabs ? 0 : STRIP_HEIGHT;
  const heights = [...contents.values()].map(({ height }) => height - lift);
  const contentsHeight = largest([arrangement.minCardHeight, ...heights]);
  const placed = arrangement.place(y + margin, Math.max(contentsHeight, minContentsHeight));
  const { route } = placed;
  const card = { ...placed.card, y: placed.card.y - lift, height: placed.card.height + lift };
  // The event is named once: by its token on the track, in the expanded queue, or else below the card.
  const activityOf = ({ activity = '', expanded, event }: Inside): string =>
    (expanded ? expanded === EVENT_QUEUE && event : isWide || !event) ? '' : activity;
  const activityHeight = isWide
    ? 0
    : largest(versions.map((v) => wrap(activityOf(v), BOLD, inner.width - 18).height));
  const bandY = card.y + card.height + activityHeight + BAND_HEIGHT / 2;
  const rect = { ...span, y, height: bandY + BAND_HEIGHT / 2 - y };
  const column = ({ x, width }: Span): Rect => ({ ...rect, x, width });
  // A phone's list has no columns, so the messages keep the order that they have elsewhere.
  const columnOf = (i: number): Span =>
    route && !isWide ? channelRect(i, ids.length, column(inner)) : placed.parts[i]!.box;

  const portOf = (id: string): Span | undefined => {
    const panel = last?.panels?.get(id);
    if (!panel || panel.width === card.width) return undefined;
    // Both are near the middle, clear of the texts below the card.
    return { x: card.x + (panel.x || panel.width - PORT_WIDTH), width: PORT_WIDTH };
  };

  const machines = (hasTabs ? undefined : contents.get(versions[0]!.expanded))?.machines?.map(
    (placed) => ({ ...placed, at: { x: card.x + placed.at.x, y: card.y + placed.at.y } }),
  );

  const drawMachineButton = (of: Part, { expanded }: Inside, options: DrawOptions) => {
    const panel = contents.get(expanded)!.panels!.get(of.id);
    if (!panel) return nothing;
    const at = { x: card.x + panel.x + 3, y: card.y + panel.y + 3 };
    const scale = machines?.[0]?.scale ?? 1;
    const title = { width: MACHINE_TITLE.width * scale, height: MACHINE_TITLE.height * scale };
    const selection = { kind: 'part', part: of, isExpanded: true } as const;
    return part({ id: of.id, className: 'inside-part is-tab is-expanded', selection }, options, [
      svg`<title>${of.about}</title>`,
      box({ ...at, width: panel.width - 6, height: panel.height - 6 }, 9, 'inside-extent'),
      box({ ...at, ...title }, 9, 'inside-part-box'),
    ]);
  };

  const isShown = (id: string, { expanded }: Inside): boolean =>
    id === expanded || Boolean(contents.get(expanded)?.panels?.has(id));

  const drawPart = ({ before, after, progress }: Change, i: number, options: DrawOptions) => {
    const [of, place] = [after.parts[i]!, placed.parts[i]!];
    if (!hasTabs) return [drawMachineButton(of, after, options)]; // in the place of its tab, which may have the focus
    const title = isWide ? of.title : of.shortTitle;
    const isExpanded = isShown(of.id, after);
    const miniature = (area: Rect) =>
      drawMiniature(partVersions[i]!, [before.parts[i]!, of], progress, area, Boolean(after.event));
    const below = { x: center(place.title).x, y: bottom([place.title]) - 4 };
    const notes = text(
      { lines: place.notes ?? [], font: REGULAR },
      below,
      'middle',
      'inside-caption',
    );
    const flags = `${isExpanded ? 'is-expanded' : ''} ${route && after.event && of.id === after.working ? 'is-working' : ''}`;
    const selection = { kind: 'part', part: { ...of, title }, isExpanded } as const;
    const className = `inside-part ${place.miniature ? '' : 'is-tab'} ${flags}`;
    return [
      part({ id: of.id, className, ...(isBlank(of) ? {} : { selection }) }, options, [
        svg`<title>${of.about}</title>`,
        box(place.box, 9, 'inside-part-box'),
        centeredText(
          wrap(title, { size: isWide ? 15 : 14, bold: isExpanded || Boolean(route) }),
          place.title,
          'inside-title',
        ),
      ]),
      // The button is named by its title, so the miniature lies on top of it.
      svg`<g class="inside-miniature" aria-hidden="true">${place.miniature ? miniature(place.miniature) : notes}</g>`,
    ];
  };

  const drawCard = (inside: Inside) => {
    if (!inside.expanded) return nothing;
    if (!hasTabs) return box(card, 9, 'inside-card');
    const tabs = placed.parts.filter((_, i) => isShown(ids[i]!, inside)).map(({ box }) => box);
    const tab = { ...tabs[0]!, width: sum(tabs.map(({ width }) => width)) };
    return svg`<path class="inside-card" d=${withTab(card, tab, tab.y)} />`;
  };

  const drawShell = (inside: Inside, neck: Rect, options: DrawOptions) => {
    const title = wrap(inside.title, { size: isWide ? 15 : 14, bold: true });
    const band = { x: inner.x + 4, y: bandY };
    const state = wrap(inside.status ? `· ${inside.status}` : '', BOLD);
    const className = `cluster-controller ${inside.stale ? 'is-stale' : ''}`;
    const crownY = neck.y + neck.height - NECK_DEPTH / 2 + 2;
    const joined = [
      svg`<path class="cluster-box" d=${withTab(rect, neck, neck.y + neck.height)} />`,
      crownY - bandY >= BAND_HEIGHT
        ? icon(Crown, { x: neck.x + (NECK_WIDTH - 18) / 2, y: crownY })
        : nothing,
    ];
    return svg`
      ${part({ id: inside.id, className }, options, [
        inside.vacant ? box(rect, 9, 'cluster-box') : joined,
        icon(Crown, band),
        text(title, { x: band.x + ICON_ROOM, y: band.y - title.height / 2 }),
        text(state, { x: band.x + ICON_ROOM + title.width + 5, y: band.y - state.height / 2 }),
      ])}
      ${route ? drawTrack(route.stops) : nothing} ${drawCard(inside)}`;
  };

  const drawActivity = (inside: Inside) => {
    const at = { x: Infinity, y: isWide ? bandY : card.y + card.height + 3 + activityHeight / 2 };
    return activityOf(inside) ? drawToken(inside.activity!, at, inner, !inside.event) : nothing;
  };

  /** A phone's track has room only for a dot. */
  const drawRoute = ({ before, after, travel, decision }: Change) => {
    if (!route) return nothing;
    const { part = '', caption } = decision ?? { part: after.working, caption: after.caption };
    const at = tokenAt(before, after, travel, route.stops);
    return [
      caption
        ? drawCaption(caption, route.stops.get(part)!, route.caption, isWide ? 16 : 14)
        : nothing,
      at && isWide ? drawToken(after.event!, at, inner) : nothing,
      at && !isWide ? svg`<circle class="inside-dot" cx=${at.x} cy=${at.y} r="6.5" />` : nothing,
    ];
  };

  const drawContents = ({ before, after, progress }: Change, options: DrawOptions) => {
    const i = ids.indexOf(after.expanded ?? '');
    if (i < 0) return nothing;
    const { height, draw } = contents.get(after.expanded)!;
    const still = progress <= 0 ? before : after;
    const content = () =>
      0 < progress && progress < 1
        ? draw(before, after, progress, options)
        : draw(still, still, 1, options);
    return svg`<g class="inside-contents" aria-hidden=${options.onSelect && still.parts[i]!.items ? nothing : 'true'}
      transform="translate(${card.x} ${card.y + (hasTabs ? (card.height - height) / 2 : 0)})">
      ${guard([after, rect, progress, options.onSelect], content)}
    </g>`;
  };

  return {
    rect,
    contentsHeight,
    card,
    columns: new Map(ids.map((id, i) => [id, column((!hasTabs && portOf(id)) || columnOf(i))])),
    hasTabs,
    omitsElection: Boolean(contents.get(versions[0]!.expanded)?.omitsElection),
    machines,
    machinePort: (id) => portOf(id) && { ...card, ...portOf(id) },
    queueFor(nodeID) {
      const { channels = [], id } = versions[0]!.parts.at(-1)!;
      const index = channels.findIndex(({ broker }) => idOf('broker', broker!) === nodeID);
      const inCard =
        versions.at(-1)!.expanded === id ? contents.get(id)!.queues?.[index] : undefined;
      const { miniature } = placed.parts.at(-1)!;
      if (inCard) return column({ ...inCard, x: card.x + inCard.x });
      return index >= 0 && miniature
        ? column(channelRect(index, channels.length, miniature))
        : undefined;
    },
    draw(change, neck, options) {
      const { after, progress, way } = change;
      const drawn = drawContents(change, options);
      return svg`<g class="cluster-inside">
        ${guard([after, neck.y, rect], () => drawShell(after, neck, options))}
        ${guard([after, rect, progress, options.onPart], () => ids.map((_, i) => drawPart(change, i, options)))}
        ${way ? drawMakingWay(way.from, machines!, after, way.progress, drawn) : drawn}
        ${drawRoute(change)} ${drawActivity(after)}
      </g>`;
    },
  };
}
