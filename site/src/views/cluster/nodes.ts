// Lays out and draws the row of brokers, each with its replicas and, if it has one, the controller.

import { nothing, svg } from 'lit-html';
import { Crown, Server, ServerOff } from 'lucide';
import type { Controller, Item, Node } from '../../gen/diagram.ts';
import { type ButtonGroup, layoutButtons, type PartButton } from './buttons.ts';
import { layoutClock } from './clock.ts';
import { center, type Point, type Rect, type Span } from './geometry.ts';
import { ICON_ROOM, icon } from './icons.ts';
import { idOf, isKind, nameOf } from './ids.ts';
import { type DrawnItem, drawItems, drawLogs, stackItems, versionsByID } from './items.ts';
import { type Metrics, tight } from './metrics.ts';
import { type DrawOptions, part } from './part.ts';
import { BLOCK_HEIGHT } from './records.ts';
import { box, text } from './shapes.ts';
import { type Font, lineHeight, textWidth, wrap } from './text.ts';
import { minBox, minColumn } from './widths.ts';

const MAX_NODE_WIDTH = 340;
const BARRIER_MARGIN = 8;

/** Nodes whose heights differ by less than this are drawn equally tall. */
const SIMILAR_HEIGHT = 76;

/** Lays out a title with a status to its right or, if that does not fit, below it. */
function heading(title: string, size: number, status: string, statusFont: Font, span: Span) {
  const fitsInBold = textWidth(title, { size, bold: true }) <= span.width;
  const main = wrap(title, fitsInBold ? { size, bold: true } : { size: 14 }, span.width);
  const aside = wrap(status, statusFont, span.width);
  const inline = main.width + aside.width + 8 <= span.width && aside.lines.length <= 1;
  return {
    height: inline ? main.height : main.height + aside.height,
    draw(y: number, statusClass: string) {
      const at = inline
        ? { x: span.x + span.width, y: y + (main.height - aside.height) / 2 }
        : { x: span.x, y: y + main.height };
      return [text(main, { x: span.x, y }), text(aside, at, inline ? 'end' : 'start', statusClass)];
    },
  };
}

function inset({ x, width }: Span, by: number): Span {
  return { x: x + by, width: width - 2 * by };
}

function layoutController(versions: Controller[], span: Span, y: number, metrics: Metrics) {
  const inner = inset(span, metrics.padding);
  const crownWidth = inner.width >= minBox.icon ? ICON_ROOM : 0;
  const headingOf = ({ title, epoch, status }: Controller) =>
    heading(
      title,
      metrics.text,
      [epoch, status].filter(Boolean).join(' · '),
      { size: 14, bold: Boolean(status) },
      { x: inner.x + crownWidth, width: inner.width - crownWidth },
    );
  const top = y + metrics.gap + 2;
  const headingHeight = Math.max(...versions.map((version) => headingOf(version).height));
  const fieldSpan = inset(span, metrics.padding / 2);
  const { slots, bottom } = stackItems(
    versionsByID(versions.map((controller) => controller.fields)),
    { x: fieldSpan.x, y: top + headingHeight + metrics.gap },
    fieldSpan.width,
    metrics,
  );
  const rect = { ...span, y, height: bottom + 2 - y };
  const crown = icon(Crown, { x: inner.x, y: top + lineHeight({ size: metrics.text }) / 2 });
  const draw = (controller: Controller, options: DrawOptions) => {
    const className = `cluster-controller ${controller.stale ? 'is-stale' : ''}`;
    return [
      part({ id: controller.id, className }, options, [
        box(rect, 10, 'cluster-box'),
        crownWidth ? crown : nothing,
        headingOf(controller).draw(top, controller.status ? 'cluster-status' : ''),
      ]),
      drawItems(controller.fields, slots, metrics, options),
    ];
  };
  // A controller that crashes or resigns stays in the still frame, struck out.
  const { id, title } = versions[0]!;
  const drawFormer = (options: DrawOptions) =>
    part({ id: `former-${id}`, className: 'cluster-former-controller' }, options, [
      box(rect, 10, 'cluster-box'),
      crownWidth ? crown : nothing,
      headingOf({ id, title }).draw(top, ''),
    ]);
  return { rect, draw, drawFormer };
}

function nodeHeading(node: Node, span: Span, metrics: Metrics) {
  const font = { size: metrics.text, bold: true };
  const inner = inset(span, metrics.padding + 3);
  const after = (indent: number): Span => ({ x: inner.x + indent, width: inner.width - indent });
  const titleIn = (room: Span) => heading(node.title, metrics.title, node.status ?? '', font, room);
  // A second line would push this broker's records below those that they are compared with.
  const needsIconRoom =
    node.replicas?.some(({ log }: DrawnItem) => log?.tight) &&
    titleIn(inner).height < titleIn(after(ICON_ROOM)).height;
  const hasIcon = inner.width >= minBox.icon && isKind(node.id, 'broker') && !needsIconRoom;
  const rest = after(hasIcon ? ICON_ROOM : 0);
  const title = titleIn(rest);
  const rack = wrap(node.rack ?? '', { size: 14 }, rest.width);
  return {
    height: title.height + rack.height,
    draw(y: number) {
      const at = { x: inner.x, y: y + lineHeight({ size: metrics.title }) / 2 };
      return [
        hasIcon ? icon(node.state === 'down' ? ServerOff : Server, at) : nothing,
        title.draw(y, 'cluster-status'),
        text(rack, { x: rest.x, y: y + title.height }, 'start', 'cluster-secondary'),
      ];
    },
  };
}

/** Draws the network partitions around a broker. An isolated one is open only toward its clients. */
function drawBarriers(node: Node, rect: Rect, margin: number, endpoints: Map<string, Endpoint>) {
  const [left, right] = [rect.x - margin, rect.x + rect.width + margin];
  const [top, bottom] = [-BARRIER_MARGIN, rect.height + BARRIER_MARGIN];
  const sides = (node.cutFrom ?? []).map((id) =>
    (endpoints.get(id)?.node.x ?? 0) < rect.x ? left : right,
  );
  const path = node.isolated
    ? `M${left} ${bottom}V${top}H${right}V${bottom}`
    : [...new Set(sides)].map((x) => `M${x} ${top}V${bottom}`).join('');
  return path ? svg`<path class="cluster-barrier" d=${path} />` : nothing;
}

function itemsOf(node: Node): Item[] {
  return [...(node.replicas ?? []), ...(node.fields ?? [])];
}

function layoutNode(versions: Node[], span: Span, metrics: Metrics, buttons: PartButton[]) {
  const top = metrics.gap + 3;
  const inner = metrics === tight ? span : inset(span, metrics.padding);
  const headingHeight = Math.max(...versions.map((v) => nodeHeading(v, span, metrics).height));
  const buttonsAt = (y: number) => layoutButtons(buttons, versions[0]!, inner, y + metrics.gap);
  // A narrow broker may get its status on a second line, which must not move a permanent button.
  const statusRoom = inner.width < minBox.buttonIcons ? lineHeight({ size: metrics.text }) : 0;
  const upper = buttons.some(({ isPermanent }) => isPermanent)
    ? buttonsAt(top + Math.max(headingHeight, lineHeight({ size: metrics.title }) + statusRoom))
    : undefined;
  const { slots, bottom: itemsBottom } = stackItems(
    versionsByID([...versions.map((v) => v.replicas), ...versions.map((v) => v.fields)]),
    { x: inner.x, y: (upper ? upper.y + upper.height : top + headingHeight) + metrics.gap },
    inner.width,
    metrics,
  );
  const clocks = versions.flatMap((node) => node.clock ?? []);
  const clock = clocks[0] && layoutClock(clocks, inner, itemsBottom, metrics);
  const bottom = clock?.bottom ?? itemsBottom;
  const controllers = versions.flatMap((node) => node.controller ?? []);
  const controller = controllers[0] && layoutController(controllers, inner, bottom + 2, metrics);
  const end = controller ? controller.rect.y + controller.rect.height : bottom - metrics.gap;
  const lower = upper ? undefined : buttonsAt(end);
  const groupHeight = lower ? metrics.gap + lower.height : 0;
  const height = Math.max(end + groupHeight + metrics.padding + 1, 4 * metrics.title);
  const draw = (node: Node, rect: Rect, replicas: Item[], options: DrawOptions) => {
    const className = `cluster-node is-${node.state} ${node.isolated ? 'is-isolated' : ''}`;
    return [
      part({ id: node.id, className, selection: { kind: 'node', node } }, options, [
        box(rect, 14, 'cluster-box'),
        nodeHeading(node, span, metrics).draw(top),
      ]),
      drawItems(itemsOf(node), slots, metrics, options),
      drawLogs(node.replicas ?? [], replicas, slots),
      node.clock ? clock?.draw(node.clock, options) : nothing,
      node.controller ? controller?.draw(node.controller, options) : nothing,
      !node.controller && versions[0]!.controller ? controller?.drawFormer(options) : nothing,
    ];
  };
  const logged = slots.get(
    versions.flatMap((v) => v.replicas ?? []).find(({ log }) => log)?.id ?? '',
  );
  const log = logged && { x: center(logged).x, y: logged.y + logged.height + BLOCK_HEIGHT * 0.75 };
  return { id: versions[0]!.id, span, height, controller, group: upper ?? lower, log, draw };
}

/** Where the arrows of a node or its controller attach. */
export interface Endpoint {
  node: Rect;
  /** The y coordinate at which outgoing requests start. */
  bottom: number;
}

export interface NodesLayout {
  height: number;
  buttons: ButtonGroup[];
  /** By the ID of a node or a controller. */
  endpoints: Map<string, Endpoint>;
  /** The middle of the first log of each broker that shows one, by the broker's ID. */
  logs: Map<string, Point>;
  draw(nodes: Node[], options: DrawOptions): unknown;
}

/** Lays out equally wide columns at y = 0. `nodes` holds each node's versions. */
export function layoutNodes(
  nodes: Node[][],
  span: Span,
  metrics: Metrics,
  buttons: PartButton[],
  minHeight = 0,
): NodesLayout {
  const smallGap = metrics === tight ? tight.gap : 6;
  // Otherwise the columns do not depend on the metrics, so that brokers keep their places.
  const gap = span.width / nodes.length >= minColumn.wideGaps ? 28 : smallGap;
  const pitch = (span.width + gap) / nodes.length;
  const width = Math.min(pitch - gap, MAX_NODE_WIDTH);
  const left = span.x + (pitch - gap - width) / 2;
  const columns = nodes.map((versions, i) =>
    layoutNode(versions, { x: left + i * pitch, width }, metrics, buttons),
  );
  const heights = columns.map((column) => Math.max(column.height, minHeight));
  const endpoints = new Map<string, Endpoint>();
  for (const { id, controller, ...column } of columns) {
    const height = Math.max(
      minHeight,
      ...heights.filter((other) => other < column.height + SIMILAR_HEIGHT),
    );
    const node = { ...column.span, y: 0, height };
    endpoints.set(id, { node, bottom: height });
    // A broker that has just resigned can still have the controller's requests in flight.
    const bottom =
      controller && !column.group ? controller.rect.y + controller.rect.height : height;
    if (isKind(id, 'broker')) {
      endpoints.set(idOf('controller', nameOf(id)), { node, bottom });
    }
  }
  return {
    height: Math.max(0, ...heights),
    buttons: columns.flatMap(({ group }) => group ?? []),
    endpoints,
    logs: new Map(columns.flatMap(({ id, log }) => (log ? [[id, log]] : []))),
    draw(current, options) {
      const replicas = current.flatMap((node) => node.replicas ?? []);
      return current.map((node, i) => {
        const rect = endpoints.get(node.id)!.node;
        const barriers = drawBarriers(node, rect, Math.min(gap / 2, BARRIER_MARGIN), endpoints);
        return [barriers, columns[i]!.draw(node, rect, replicas, options)];
      });
    },
  };
}
