// Arranges a scene from top to bottom: header, ZooKeeper, brokers, producers and panels. Every part
// gets room for its contents in all frames, so nothing shifts during an animation. The scenes of a
// run agree on a `Room`, so that the brokers and producers stay put from step to step.
// layout-open.ts has the arrangement around an open controller.

import type { Message, Producer } from '../../gen/diagram.ts';
import { abridgments, withShortPaths } from './abridge.ts';
import { routeBrokerLinks } from './broker-links.ts';
import { layoutButtons } from './buttons.ts';
import { layoutFlowList } from './flow-list.ts';
import { center, clamp, type Size, type Span } from './geometry.ts';
import { layoutHeader, layoutHeaderAboveNodes } from './header.ts';
import { OPERATOR, ZOOKEEPER } from './ids.ts';
import { layoutProducer } from './inside/producer.ts';
import { versionsByID } from './items.ts';
import { layoutOpen } from './layout-open.ts';
import { compact, type Metrics, narrow, roomy, tight } from './metrics.ts';
import { layoutNodes, type NodesLayout } from './nodes.ts';
import { layoutFigure, layoutPanel } from './panels/panel.ts';
import { LINK_HEIGHT, layoutProducers } from './producers.ts';
import {
  emptyRoom,
  framesOf,
  isFigure,
  isOpen,
  type Layout,
  mapFrames,
  type Room,
  type Scene,
  showsMachines,
} from './room.ts';
import { turnsOf, withResponses } from './turns.ts';
import { minColumn, minWidth } from './widths.ts';
import { layoutWrites } from './writes.ts';
import { layoutZooKeeper } from './zookeeper.ts';
import { routeZooKeeperLinks } from './zookeeper-links.ts';

/** The share of a picture's spare height that lengthens the wires to ZooKeeper. The rest is a margin. */
const WIRES_SHARE = 0.8;
/** If later scenes may need room below the brokers, or the page does, they are within this share of the height. */
const HIGH_NODES_TOP = 0.5;
/** Up to this height, the brokers are as tall in every scene as in the tallest of the run. */
const MAX_SHARED_NODES_HEIGHT = 140;

/** Room for a message from ZooKeeper, in case one of the scenes that are not known yet has one. */
const SPARE_LINK_HEIGHT = 76;
/**
 * The room for a failover: above the brokers for ZooKeeper and an election, and from their top down for the new
 * controller's requests and a producer.
 */
const FAILOVER = { above: 224, leastAbove: 192, below: 356 };

/** The room to leave for a dimmed replica, before the wires get any. */
const DIMMED_HEIGHT = 34;
const MAX_EXTRA_GAP = 60;

/** The share of the width that a producer takes beside a panel. */
const PRODUCER_SHARE = 0.29;

function linkOf({ from, to }: Message, hasZooKeeper: boolean) {
  const involves = (id: string): boolean => from === id || to.includes(id);
  // In a scene without ZooKeeper, the operator takes its place above the brokers.
  if (involves(OPERATOR) && !hasZooKeeper) return 'node-zookeeper';
  if (involves(OPERATOR)) return 'operator';
  return involves(ZOOKEEPER) ? 'node-zookeeper' : 'broker-broker';
}

/** Lays out what is below the brokers and their messages, which end at `top`. */
function layoutLower(scene: Scene, nodes: NodesLayout, top: number, span: Span, room: Room) {
  const { metrics } = room;
  const frames = framesOf(scene);
  const cards = versionsByID(frames.map((frame) => frame.producers));
  const pills = versionsByID(frames.map((frame) => frame.writes));
  const panelVersions = isFigure(scene) ? [] : versionsByID(frames.map((frame) => frame.panels));
  const producersTop = cards.length
    ? Math.max(room.producersTop, nodes.height + LINK_HEIGHT, top + metrics.padding)
    : 0;
  const needsCard = ({ id, hasLosses }: Producer) => hasLosses || scene.subjects?.includes(id);
  const isLine = scene.isBrief && cards.length === 1 && !cards[0]!.some(needsCard);
  const arrange = (producerWidth: number) => {
    const isBeside = producerWidth < span.width;
    const producerSpan = { x: span.x, width: producerWidth };
    const producers = isLine
      ? layoutProducer(cards[0]!, nodes, span, false, metrics, top)
      : layoutProducers(cards, nodes, top, producersTop, producerSpan, metrics);
    const writes = layoutWrites(pills, nodes, Math.max(top, producers.bottom), span, metrics);
    const indent = isBeside ? producerWidth + 2 * metrics.padding : 0;
    let y = isBeside ? producersTop : writes.bottom + metrics.padding + 4;
    const panels = panelVersions.map((versions) => {
      const layout = layoutPanel(versions, span.width - indent);
      const at = { x: span.x + indent, y };
      y += layout.height + metrics.padding;
      return { id: versions[0]!.id, at, layout };
    });
    const height = Math.max(y, writes.bottom + metrics.padding);
    return { producers, writes, panels, producersTop, height };
  };
  const stacked = arrange(span.width);
  if (isFigure(scene)) {
    const panels = layoutFigure(scene.start.panels!, span);
    return { ...stacked, panels, height: panels.at(-1)!.at.y + panels.at(-1)!.layout.height + 2 };
  }
  const canShareRow = cards.length === 1 && panelVersions.length > 0 && pills.length === 0;
  if (!canShareRow || span.width < minWidth.producerBesidePanel) return stacked;
  const beside = arrange(span.width * PRODUCER_SHARE);
  return beside.height < stacked.height ? beside : stacked;
}

/** Takes the room's positions as minimums. */
function layoutWith(scene: Scene, width: number, room: Room): Layout {
  if (isOpen(scene))
    return layoutOpen(showsMachines(scene) ? withShortPaths(scene) : scene, width, room);
  const { metrics } = room;
  const { buttons = [], listed = [], takesTurns } = scene;
  const frames = framesOf(scene);
  const messages = withResponses(scene.messages);
  const hasZooKeeper = scene.start.zookeeper !== undefined;
  const on = (link: ReturnType<typeof linkOf>) =>
    messages.filter((m) => linkOf(m, hasZooKeeper) === link);
  const margin = metrics === narrow ? 8 : 24;
  const span = { x: margin, width: width - 2 * margin };

  const nodeVersions = versionsByID(frames.map((frame) => frame.nodes));
  const nodes =
    width < nodeVersions.length * minColumn.narrow
      ? layoutNodes(nodeVersions, { x: 1, width: width - 2 }, tight, buttons)
      : layoutNodes(nodeVersions, span, metrics, buttons, room.nodesHeight);
  const { endpoints } = nodes;
  const producerLines = frames
    .flatMap((frame) => frame.producers ?? [])
    .flatMap(({ node = '' }) => endpoints.get(node) ?? [])
    .map(({ node }) => center(node).x);
  const brokerLinks = turnsOf(on('broker-broker'), takesTurns).map((turn) =>
    routeBrokerLinks(turn, endpoints, nodes.height, producerLines, span, metrics),
  );
  const linksBottom = Math.max(...brokerLinks.map(({ bottom }) => bottom));
  const lower = layoutLower(scene, nodes, linksBottom, span, room);
  const flowList = layoutFlowList(listed, scene.start, lower.height, span, takesTurns);
  const clusterButtons = layoutButtons(buttons, { id: '', title: '' }, span, flowList.bottom);

  const header = hasZooKeeper
    ? layoutHeader(frames, on('operator'), span, metrics)
    : layoutHeaderAboveNodes(frames, span, metrics);
  const zookeeperVersions = frames.flatMap((frame) => frame.zookeeper ?? []);
  const zookeeper = layoutZooKeeper(zookeeperVersions, endpoints, span, metrics);
  const upper = turnsOf(on('node-zookeeper'), takesTurns);
  const links = routeZooKeeperLinks(upper, nodeVersions, endpoints, span, metrics, buttons);
  const linksTop = header.height + zookeeper.height;
  const minNodesTop = linksTop + links.minHeight;
  const nodesTop = Math.max(minNodesTop, room.nodesTop);
  const znodes = new Map(
    [...zookeeper.slots].map(([id, slot]) => [id, { ...slot, y: slot.y + header.height }]),
  );
  const placed = links.place(linksTop, nodesTop, znodes);
  return {
    ...room,
    ...lower,
    scene,
    width,
    height: nodesTop + flowList.bottom + (clusterButtons ? clusterButtons.height + metrics.gap : 0),
    metrics,
    header,
    zookeeper,
    sessions: hasZooKeeper ? placed.sessions : [],
    upperMessages: [...header.route(endpoints, nodesTop), ...placed.messages],
    minNodesTop,
    nodesTop,
    nodes,
    brokerMessages: brokerLinks.flatMap((turn) => turn.messages),
    flowList,
    buttons: nodes.buttons.concat(placed.buttons, clusterButtons ?? []),
  };
}

/** Returns a scene that needs less room, because it has only the replicas that its step is about. */
function withoutDimmed(scene: Scene): Scene {
  return mapFrames(scene, (frame) => ({
    ...frame,
    nodes: (frame.nodes ?? []).map((node) => ({
      ...node,
      replicas: (node.replicas ?? []).filter(({ dimmed }) => !dimmed),
    })),
  }));
}

function columnsOf(scene: Scene): number {
  return Math.max(3, scene.start.nodes?.length ?? 0);
}

function widened(scene: Scene, available: Size): Size {
  return { ...available, width: Math.max(available.width, columnsOf(scene) * minColumn.tight) };
}

/** Returns the least height that a scene needs above the top of its brokers, and below it. */
export function leastHeights(scene: Scene, width: number): { above: number; below: number } {
  const metrics = width / columnsOf(scene) < minColumn.compact ? narrow : compact;
  const { nodesTop, height } = layoutWith(withoutDimmed(scene), width, emptyRoom(metrics));
  return { above: nodesTop, below: height - nodesTop };
}

/** Returns the room that suits scenes whose controller is open, given their layouts in an empty one. */
function openRoom(layouts: Layout[], height: number, mustFit: boolean): Room | undefined {
  const most = (of: (layout: Layout) => number): number => Math.max(...layouts.map(of));
  const above = most(({ controllerTop }) => controllerTop);
  const contentsHeight = most((layout) => layout.contentsHeight);
  const between = most((layout) => layout.nodesTop - layout.controllerTop - layout.contentsHeight);
  const below = layouts.map((layout) => layout.height - layout.nodesTop).sort((a, b) => a - b);
  const spare = height - above - contentsHeight - between - below.at(-1)!;
  if (mustFit && spare < 0) return undefined;
  // Spare room goes to the controller, and to the arrows above and below it.
  const extra = clamp(Math.floor(spare / 3), 0, MAX_EXTRA_GAP);
  const controllerTop = above + extra;
  // If no place for the brokers suits all scenes, the few with buttons in their brokers are those that move.
  const allFit = most(({ minNodesTop }) => minNodesTop) + below.at(-1)! <= height;
  const lowest = height - below.at(allFit ? -1 : Math.floor(below.length / 2))!;
  const nodesTop = Math.min(controllerTop + contentsHeight + between + 2 * extra, lowest);
  return {
    ...emptyRoom(layouts[0]!.metrics),
    controllerTop,
    contentsHeight: contentsHeight + extra,
    nodesTop,
  };
}

function hasPermanentButtons({ buttons = [] }: Scene): boolean {
  return buttons.some(({ isPermanent }) => isPermanent);
}

/** Returns the largest scale at which a scene's permanent buttons, if any, need not move to make room. */
export function steadyScale(scene: Scene, height: number): number {
  return hasPermanentButtons(scene) ? height / (FAILOVER.leastAbove + FAILOVER.below) : Infinity;
}

/**
 * Returns the room that suits scenes of the same zoom level, with the given `type` or else the largest in which they
 * fit. With `fills`, they spread over the whole height.
 */
export function roomFor(scenes: Scene[], available: Size, fills = false, type?: Metrics): Room {
  const size = widened(scenes[0]!, available);
  /** With `mustFit`, it gives up at the first scene that is too tall, since a long run takes a while. */
  const measure = (metrics: Metrics, mustFit = false): Room | undefined => {
    const empty = emptyRoom(metrics);
    const layouts: Layout[] = [];
    for (const scene of scenes) {
      layouts.push(layoutWith(withoutDimmed(scene), size.width, empty));
      if (mustFit && layouts.at(-1)!.height > size.height) return undefined;
    }
    if (isOpen(scenes[0]!)) return openRoom(layouts, size.height, mustFit);
    const most = (of: (layout: Layout) => number): number => Math.max(...layouts.map(of));
    const producersTop = most((layout) => layout.producersTop);
    const lower = most((layout) => layout.height - layout.nodesTop);
    const upper = most(({ minNodesTop }) => minNodesTop);
    const spare = size.height - upper - lower;
    const hasWires = scenes.some(({ start }) => start.zookeeper);
    if (mustFit && spare < (hasWires ? MAX_EXTRA_GAP : 0)) return undefined;
    const dimmed = Math.max(
      0,
      ...scenes
        .flatMap(({ start }) => start.nodes ?? [])
        .map(({ replicas = [] }) => replicas.filter((r) => r.dimmed).length),
    );
    const spread = hasWires
      ? upper + WIRES_SHARE * spare - dimmed * DIMMED_HEIGHT
      : (upper + spare) / 2;
    const nodesTop = Math.floor(clamp(spread, upper, size.height * (fills ? 1 : HIGH_NODES_TOP)));
    const nodesHeight = Math.min(
      most(({ nodes }) => nodes.height),
      fills ? MAX_SHARED_NODES_HEIGHT : 0,
    );
    return { ...empty, nodesTop, nodesHeight, producersTop };
  };
  if (type) return measure(type)!;
  const columnWidth = size.width / columnsOf(scenes[0]!);
  if (hasPermanentButtons(scenes[0]!)) {
    // The buttons must stay under the pointer, so every scene gets the room that the busiest one needs.
    const metrics = columnWidth < minColumn.compact ? narrow : compact;
    const nodesTop = clamp(size.height - FAILOVER.below, FAILOVER.leastAbove, FAILOVER.above);
    return { ...emptyRoom(metrics), nodesTop };
  }
  if (columnWidth < minColumn.compact) return measure(narrow)!;
  return (columnWidth >= minColumn.roomy && measure(roomy, true)) || measure(compact)!;
}

/** Returns the room for a scene and for those that may follow it. */
export function roomToGrow(scene: Scene, available: Size): Room {
  const room = roomFor([scene], available);
  const { header, zookeeper } = layoutWith(scene, widened(scene, available).width, room);
  const wanted = header.height + zookeeper.height + SPARE_LINK_HEIGHT;
  if (isOpen(scene)) return room;
  return { ...room, nodesTop: zookeeper.height ? Math.max(room.nodesTop, wanted) : room.nodesTop };
}

/**
 * Lays out a scene in a room that it shares with others. If it is then taller than `maxHeight`, it
 * moves the producers, drops the dimmed replicas and, as a last resort, moves the brokers.
 * The result is still too tall if the scene does not fit even at 14 px.
 */
export function layoutScene(
  scene: Scene,
  available: Size,
  shared?: Room,
  maxHeight = available.height,
): Layout {
  const size = widened(scene, available);
  const isNarrow = size.width / columnsOf(scene) < minColumn.compact;
  if (shared && isNarrow === (shared.metrics === narrow)) {
    for (const version of [scene, withoutDimmed(scene)]) {
      for (const room of [shared, { ...shared, producersTop: 0, nodesHeight: 0 }]) {
        const layout = layoutWith(version, size.width, room);
        if (layout.height <= maxHeight) return layout;
      }
    }
  }
  if (shared && isOpen(scene)) {
    const { nodesTop, height } = layoutWith(scene, size.width, shared);
    const raised = layoutWith(scene, size.width, {
      ...shared,
      nodesTop: Math.floor(nodesTop + maxHeight - height),
    });
    if (raised.height <= maxHeight && height > maxHeight) return raised;
  }
  const own = roomFor([scene], available);
  const layout = layoutWith(withoutDimmed(scene), size.width, own);
  if (!shared || isOpen(scene)) return layout;
  // The brokers move no farther than they have to.
  const nodesTop = Math.min(shared.nodesTop, layout.nodesTop + maxHeight - layout.height);
  return layoutWith(withoutDimmed(scene), size.width, { ...own, nodesTop });
}

/**
 * Lays out as much of a scene as fits in `maxHeight` on a phone, or else its shortest version. It keeps all
 * messages in view if the result fits once it is drawn at `minScale`.
 */
export function layoutAbridged(
  scene: Scene,
  available: Size,
  shared?: Room,
  maxHeight = available.height,
  minScale = 1,
): Layout {
  const [whole, ...shorter] = abridgments(scene);
  let best = layoutScene(whole!, available, shared, maxHeight);
  for (const version of shorter) {
    const losesMessages = version.takesTurns && !best.scene.takesTurns;
    if (best.height * (losesMessages ? minScale : 1) <= maxHeight) break;
    const layout = layoutScene(version, available, shared, maxHeight);
    if (layout.height < best.height) best = layout;
  }
  return best;
}
