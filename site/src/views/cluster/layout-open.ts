// Arranges a scene whose controller is open, from top to bottom: ZooKeeper, the controller, and the brokers
// with the producer beside them.

import type { Item, Message, Node } from '../../gen/diagram.ts';
import { layoutButtons } from './buttons.ts';
import { layoutFlowList } from './flow-list.ts';
import { center, clamp, type Span } from './geometry.ts';
import { layoutCaptionAt, layoutHeader } from './header.ts';
import { EVENT_QUEUE, isKind, OPERATOR, REQUEST_QUEUES, ZOOKEEPER } from './ids.ts';
import { layoutController, neckIn } from './inside/controller.ts';
import { routeLanes, SIDE_WAY } from './inside/lanes.ts';
import { layoutProducer, PRODUCER_WIDTH } from './inside/producer.ts';
import { type DrawnItem, versionsByID } from './items.ts';
import type { PlacedMessage } from './messages.ts';
import { narrow, tight } from './metrics.ts';
import { layoutNodes } from './nodes.ts';
import { layoutPanel } from './panels/panel.ts';
import { framesOf, type Layout, type Room, type Scene, showsMachines } from './room.ts';
import { sessionLabel } from './sessions.ts';
import { momentAt } from './timeline.ts';
import { turnsOf, withResponses } from './turns.ts';
import { isPhone, minColumn } from './widths.ts';
import { layoutZooKeeper } from './zookeeper.ts';
import { routeZooKeeperLinks } from './zookeeper-links.ts';

const TOP = 6;
/** The least room above and below the controller. */
const MIN_GAP = 26;
const BUTTONS_WIDTH = 190;
const BRIEF_GAP = 8;

/** Reports whether brokers need their whole width for their records. */
function isCrowded({ start }: Scene, columnWidth: number): boolean {
  const hasLog = ({ replicas = [] }: Node): boolean => replicas.some(({ log }) => log);
  return columnWidth < minColumn.replicaLabels && start.nodes!.some(hasLog);
}

/**
 * Reports whether replicas show their partition's name. Several partitions need it. If a machine names the only one,
 * the name shares its row with a mark, and so takes a wide broker or roles that are short enough not to wrap.
 */
function namesPartitions(scene: Scene, columnWidth: number, wraps: () => boolean): boolean {
  const replicas = framesOf(scene).flatMap(({ nodes = [] }) =>
    nodes.flatMap((node) => node.replicas ?? []),
  );
  if (replicas.some(({ label }) => label !== replicas[0]!.label)) return true;
  if (!showsMachines(scene) || !replicas[0]?.mark) return columnWidth >= minColumn.replicaLabels;
  return (
    columnWidth >= minColumn.markedReplicaLabels || (columnWidth >= minColumn.roomy && !wraps())
  );
}

/** Without labels, a replica shows only its role. It has a mark only if tokens are drawn. */
function simplifier(scene: Scene, columnWidth: number, hasLabels: boolean) {
  const frames = framesOf(scene);
  const hasTokens =
    frames.some(({ inside }) => !inside?.expanded) || scene.promptHeight || showsMachines(scene);
  // A mark would make some roles wrap, and the records below them would not be level.
  const hasMarks = hasTokens && !isCrowded(scene, columnWidth);
  const simplify = (original: Item): DrawnItem => ({
    ...original,
    original,
    label: hasLabels ? original.label : '',
    mark: (hasMarks && original.mark) || '',
    log: original.log && { ...original.log, tight: true },
  });
  return (nodes: Node[] = []) =>
    nodes.map((node) => ({ ...node, replicas: (node.replicas ?? []).map(simplify) }));
}

function layoutBrokers(scene: Scene, span: Span, { metrics }: Room) {
  const count = scene.start.nodes!.length;
  const producers = framesOf(scene).flatMap((frame) => frame.producers ?? []);
  const isBeside =
    producers.length > 0 && (span.width - PRODUCER_WIDTH) / count >= minColumn.producerBeside;
  const width = span.width - (isBeside ? PRODUCER_WIDTH + 28 : 0);
  const isTight = width / count < minColumn.narrow || isCrowded(scene, width / count);
  const nodeMetrics = isTight ? tight : metrics;
  const arrange = (hasLabels: boolean) => {
    const simplify = simplifier(scene, width / count, hasLabels);
    const versions = versionsByID(framesOf(scene).map((frame) => simplify(frame.nodes)));
    const full = layoutNodes(versions, { ...span, width }, nodeMetrics, scene.buttons ?? []);
    return { simplify, versions, full };
  };
  const wraps = (): boolean => arrange(true).full.height > arrange(false).full.height;
  const { simplify, versions, full } = arrange(namesPartitions(scene, width / count, wraps));
  const nodes: typeof full = {
    ...full,
    draw: (current, options) => full.draw(simplify(current), options),
  };
  const beside = { x: span.x + span.width - PRODUCER_WIDTH, width: PRODUCER_WIDTH };
  const none = { bottom: nodes.height, draw: () => [], link: () => undefined };
  return {
    versions,
    nodes,
    producers:
      producers.length > 0
        ? layoutProducer(producers, nodes, isBeside ? beside : span, isBeside, metrics)
        : none,
  };
}

/** Takes the room's `nodesTop` as a minimum. */
export function layoutOpen(scene: Scene, width: number, room: Room): Layout {
  const { metrics } = room;
  const frames = framesOf(scene);
  const messages = withResponses(scene.messages);
  const margin = metrics === narrow ? 8 : 24;
  const involves = ({ from, to }: Message, id: string): boolean => from === id || to.includes(id);
  const ofOperator = messages.filter((m) => involves(m, OPERATOR));
  const upper = messages.filter((m) => m.part && involves(m, ZOOKEEPER));
  const lower = messages.filter((m) => !ofOperator.includes(m) && !upper.includes(m));
  // The way from a broker to ZooKeeper leads up the right margin.
  const rightMargin = lower.some((m) => involves(m, ZOOKEEPER)) ? 2 * SIDE_WAY : margin;
  const span = { x: margin, width: width - margin - rightMargin };

  // No message comes from ZooKeeper to the last part, so the caption can go above it.
  const hasCaption = frames.some(({ caption }) => caption);
  const hasHeader = ofOperator.length > 0 || (hasCaption && isPhone(span.width));
  const above = hasHeader ? layoutHeader(frames, ofOperator, span, metrics) : undefined;
  const zookeeperTop = above?.height ?? TOP;
  const placeButtons = (room: Span, y: number) =>
    layoutButtons(scene.buttons ?? [], { id: '', title: '' }, room, y);
  // A single button needs no row of its own.
  const corner = placeButtons({ x: span.x + span.width - BUTTONS_WIDTH, width: BUTTONS_WIDTH }, 0);
  const buttonsBeside = !isPhone(span.width) && corner?.slots.length === 1 ? corner : undefined;
  const zookeeper = layoutZooKeeper(
    frames.flatMap((frame) => frame.zookeeper ?? []),
    new Map(),
    { ...span, width: span.width - (buttonsBeside ? BUTTONS_WIDTH + metrics.padding : 0) },
    metrics,
  );
  const linksTop = zookeeperTop + zookeeper.height;

  const insides = frames.map((frame) => frame.inside!);
  const { columns, ...smallest } = layoutController(insides, span, 0, 0, scene);
  const parts = new Map([...columns].map(([id, node]) => [id, { node, bottom: 0 }]));
  const toPart = (m: Message): Message =>
    m.from === ZOOKEEPER ? { ...m, to: [m.part!] } : { ...m, from: m.part! };
  const upperTurns = turnsOf(upper, scene.takesTurns);
  const links = routeZooKeeperLinks(
    upperTurns.map((turn) => turn.map(toPart)),
    [],
    parts,
    span,
    metrics,
  );
  const minGap = scene.isBrief ? BRIEF_GAP : MIN_GAP;
  const minControllerTop = linksTop + (upper.length > 0 ? links.minHeight : minGap);

  const { versions, nodes, producers } = layoutBrokers(scene, span, room);
  const hostID = insides[0]!.node;
  const hasStatus = versions.flat().some(({ id, status }) => id === hostID && status);
  const neck = neckIn(nodes.endpoints.get(hostID)!.node, hasStatus);
  const endOf = (m: Message, id: string, other: string) => {
    if (!m.part || !isKind(id, 'controller')) return nodes.endpoints.get(id)?.node;
    const queue = m.part === REQUEST_QUEUES ? smallest.queueFor(other) : undefined;
    return queue ?? smallest.machinePort(m.part) ?? columns.get(m.part);
  };
  const lanes = turnsOf(lower, scene.takesTurns).map((turn) =>
    routeLanes(turn, endOf, neck, span, metrics),
  );
  const lanesHeight = Math.max(...lanes.map(({ height }) => height));
  const countdowns = versions.map((node) => {
    const { width } = nodes.endpoints.get(node[0]!.id)!.node;
    return node.flatMap(({ session }) =>
      session?.state === 'silent' ? sessionLabel(session, width) : [],
    );
  });
  const countdownHeight = Math.max(0, ...countdowns.flat().map(({ height }) => height + 6));
  // A countdown that has ended leaves its room to the messages.
  const meetsCountdown = ({ legs }: Message): boolean =>
    frames
      .slice(frames.indexOf(momentAt(scene, legs[0]!.startMs).frame))
      .some(({ nodes }) => nodes!.some(({ session }) => session?.state === 'silent'));
  const reserved = lower.some(meetsCountdown) ? countdownHeight : 0;
  const minNodesTop =
    minControllerTop +
    smallest.rect.height +
    Math.max(minGap, countdownHeight, lanesHeight + reserved);
  const nodesTop = Math.max(minNodesTop, room.nodesTop);
  // The brokers stay put, and the controller comes as close to its shared place and size as that allows.
  const shift = clamp(room.controllerTop - minControllerTop, 0, nodesTop - minNodesTop);
  const growth = clamp(
    room.contentsHeight - smallest.contentsHeight,
    0,
    nodesTop - minNodesTop - shift,
  );
  const [controllerTop, contentsHeight] = [
    minControllerTop + shift,
    smallest.contentsHeight + growth,
  ];
  const controller = layoutController(insides, span, controllerTop, contentsHeight, scene);
  const controllerBottom = controllerTop + controller.rect.height;
  const sessions = countdowns.map((sizes, i) => {
    const nodeID = versions[i]![0]!.id;
    const { x } = center(nodes.endpoints.get(nodeID)!.node);
    const size = { width: Math.max(...sizes.map((s) => s.width)), height: countdownHeight - 6 };
    const label = sizes[0] && { ...size, x: x - size.width / 2, y: nodesTop - countdownHeight + 3 };
    return { nodeID, x, top: nodesTop, bottom: nodesTop, label };
  });

  let y = producers.bottom + metrics.gap + 2;
  const panels = versionsByID(frames.map((frame) => frame.panels)).map((panel) => {
    const [layout, at] = [layoutPanel(panel, span.width), { x: span.x, y }];
    y += layout.height + metrics.padding;
    return { id: panel[0]!.id, at, layout };
  });
  const clusterButtons = buttonsBeside ? undefined : placeButtons(span, y);
  const znodes = new Map(
    [...zookeeper.slots].map(([id, slot]) => [id, { ...slot, y: slot.y + zookeeperTop }]),
  );
  const zookeeperSide = { x: span.x + span.width, y: zookeeperTop + zookeeper.height / 2 };
  const captionRoom = {
    ...[...columns.values()].at(-1)!,
    y: linksTop,
    height: controllerTop - linksTop,
  };
  const ends = new Map([...nodes.endpoints].concat([[insides[0]!.id, parts.get(EVENT_QUEUE)!]]));
  /** What a transition writes and sends starts at a dot on its machine's panel, unlike the controller's own messages. */
  const fromMachine = (placed: PlacedMessage): PlacedMessage => {
    const [{ part = '', kind }, isUpper] = [placed.message, involves(placed.message, ZOOKEEPER)];
    const port = controller.machinePort(part);
    if (!port || kind !== 'request' || (isUpper && controller.hasTabs)) return placed;
    const y = port.y + (isUpper ? 0 : port.height);
    return {
      ...placed,
      hasDot: true,
      routes: placed.routes.map(([start, ...rest]) => [{ ...start!, y }, ...rest]),
    };
  };
  const operatorMessages = ofOperator.map(
    (m, i) => above!.route(ends, m.part ? controllerTop : nodesTop)[i]!,
  );
  return {
    ...room,
    scene,
    width,
    height: nodesTop + y + (clusterButtons ? clusterButtons.height + metrics.gap : 0),
    header: above ?? layoutCaptionAt(captionRoom, TOP),
    zookeeper,
    controller,
    neck,
    controllerTop,
    contentsHeight,
    nodesTop,
    minNodesTop,
    sessions,
    upperMessages: [
      ...operatorMessages,
      ...links
        .place(linksTop, controllerTop, znodes)
        .messages.map((placed, i) => fromMachine({ ...placed, message: upperTurns.flat()[i]! })),
      ...lanes
        .flatMap(({ place }) => place(zookeeperSide, controllerBottom, nodesTop, reserved))
        .map(fromMachine),
    ],
    nodes,
    brokerMessages: [],
    producers,
    writes: { bottom: 0, draw: () => [] },
    panels,
    flowList: layoutFlowList([], scene.start, 0, span),
    buttons: nodes.buttons.concat(
      buttonsBeside ? { ...buttonsBeside, y: zookeeperTop - 3 - nodesTop } : (clusterButtons ?? []),
    ),
  };
}
