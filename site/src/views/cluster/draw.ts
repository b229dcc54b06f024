// Draws one moment of a scene. The picture depends only on the arguments, so skipping, pausing and
// printing need no code of their own.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { drawFlows } from './flows.ts';
import { between } from './geometry.ts';
import type { Change } from './inside/controller.ts';
import { drawArrows, drawLabel, isDrawn, type PlacedMessage } from './messages.ts';
import { type DrawOptions, part } from './part.ts';
import type { Layout } from './room.ts';
import { countdown, drawHeartbeatName, drawSessionLabel, drawSessionLine } from './sessions.ts';
import { momentAt } from './timeline.ts';

/** Returns the transform that shrinks an open controller toward the badge in its broker. */
function zoomTransform(
  { controller, neck }: Layout,
  nodesTop: number,
  zoom: number,
): string | typeof nothing {
  if (!controller || !neck || zoom >= 1) return nothing;
  const smallest = neck.width / controller.rect.width;
  const scale = smallest + (1 - smallest) * zoom;
  const at = between({ x: neck.x, y: nodesTop }, controller.rect, zoom);
  return `translate(${at.x} ${at.y}) scale(${scale}) translate(${-controller.rect.x} ${-controller.rect.y})`;
}

/**
 * `time` is in milliseconds from the start of the scene. `nodesTop` differs from the layout's while
 * the brokers slide in from the previous scene. `clock` drives the heartbeats, which continue from one
 * scene to the next. `ageSeconds` is how far the countdowns of sessions have run beyond the scene.
 * `zoom` is how far an open controller has grown out of its broker, from 0 to 1.
 */
export function drawScene(
  layout: Layout,
  time: number,
  nodesTop: number,
  {
    clock,
    ageSeconds,
    zoom,
    way,
  }: { clock: number; ageSeconds: number; zoom: number } & Pick<Change, 'way'>,
  options: DrawOptions,
): SVGTemplateResult {
  const { scene } = layout;
  const { frame, previous, change, travel, next, waited, caption } = momentAt(scene, time);
  // Wrapping text is too slow to repeat 60 times a second for the parts that do not move.
  const perFrame = (draw: () => unknown, extra?: string) =>
    guard([frame, layout, options.onSelect, options.onNode, extra], draw);

  const arrows = (messages: PlacedMessage[]) => messages.map((m) => drawArrows(m, time, options));
  const labels = (messages: PlacedMessage[]) => messages.map((m) => drawLabel(m, time, options));
  const flows = scene.flows ?? [];

  const sessions = layout.sessions.flatMap((placed, i) => {
    const session = frame.nodes?.[i]?.session;
    if (!session) return [];
    const elapsed = waited * countdown(session, next.nodes?.[i]?.session);
    const atStep = (session.seconds ?? 0) - elapsed;
    // Only the next step can say that the time is up.
    const seconds = Math.max(atStep - ageSeconds, Math.min(atStep, 1));
    return { placed: { ...placed, bottom: nodesTop }, session: { ...session, seconds } };
  });

  const isCovered = (x: number): boolean =>
    layout.upperMessages.some(
      (m) => isDrawn(m.message, time) && m.routes[0]!.some((point) => point.x === x),
    );

  const panels = layout.panels.map(({ id, at, layout }) => {
    const [from, to] = [previous, frame].map((f) => f.panels?.find((panel) => panel.id === id));
    if (!to) return nothing;
    const content = layout.draw(from, to, change);
    const panel = svg`<g transform="translate(${at.x} ${at.y})">${content}</g>`;
    return part({ id, className: '' }, options, panel);
  });

  const { controller, neck } = layout;
  const decision = time >= (scene.durationMs ?? 0) ? scene.decision : undefined;
  const within = {
    before: previous.inside!,
    after: frame.inside!,
    travel,
    progress: change,
    decision,
    way,
  };
  const inside = controller?.draw(within, { ...neck!, y: nodesTop }, options) ?? nothing;
  const labeled = sessions.filter(({ session }) => !controller || session.state === 'silent');
  const sessionLines = controller ? [] : sessions;

  return svg`
    ${perFrame(() => layout.header.draw({ ...frame, caption }, options), caption)}
    <g transform="translate(0 ${layout.header.height})">
      ${perFrame(() => frame.zookeeper && layout.zookeeper.draw(frame.zookeeper, options))}
    </g>
    ${sessionLines.map(({ placed, session }) => drawSessionLine(placed, session, clock, isCovered(placed.x)))}
    ${drawHeartbeatName(sessions, scene.heartbeatLabel)}
    <g transform="translate(0 ${nodesTop})">
      ${perFrame(() => layout.nodes.draw(frame.nodes ?? [], options))}
      ${perFrame(() => layout.producers.draw(frame.producers ?? [], options))}
      ${perFrame(() => layout.writes.draw(frame.writes ?? [], options))}
      ${panels} ${arrows(layout.brokerMessages)} ${labels(layout.brokerMessages)}
      ${drawFlows(flows, time, layout)} ${layout.flowList.draw(time)}
    </g>
    <g class="cluster-zoom" transform=${zoomTransform(layout, nodesTop, zoom)}>${inside}</g>
    ${arrows(layout.upperMessages)}
    ${labeled.map(({ placed, session }) => drawSessionLabel(placed, session, options))}
    ${labels(layout.upperMessages)}`;
}
