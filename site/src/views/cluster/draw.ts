// Draws one moment of a scene. The picture depends only on the arguments, so skipping, pausing and
// printing need no code of their own.

import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { Scene } from '../../gen/diagram.ts';
import { framesOf, type Layout } from './layout.ts';
import { drawArrows, drawLabel, type PlacedMessage } from './messages.ts';
import { type DrawOptions, part } from './part.ts';
import { countdown, drawHeartbeatName, drawSessionLabel, drawSessionLine } from './sessions.ts';
import type { Moment } from './timeline.ts';

/**
 * `nodesTop` differs from the layout's while the brokers slide in from the previous scene. `clock`
 * drives the heartbeats, which continue from one scene to the next. `ageSeconds` is how far the
 * countdowns of sessions have run beyond the scene.
 */
export function drawScene(
  scene: Scene,
  layout: Layout,
  { stage, travel, change }: Moment,
  nodesTop: number,
  { clock, ageSeconds }: { clock: number; ageSeconds: number },
  options: DrawOptions,
): SVGTemplateResult {
  const frames = framesOf(scene);
  const before = frames[Math.max(stage, 0)]!;
  const after = frames[stage + 1]!;
  const frame = travel < 1 ? before : after;
  // Wrapping text is too slow to repeat 60 times a second for the parts that do not move.
  const perFrame = (draw: () => unknown) => guard([frame, layout, options.onSelect], draw);

  const progressOf = ({ message }: PlacedMessage): number => {
    const own = scene.stages!.findIndex(({ messages }) => messages?.includes(message));
    return own === stage ? travel : Number(own < stage);
  };
  const arrows = (messages: PlacedMessage[]) =>
    messages.map((m) => drawArrows(m, progressOf(m), options));
  const labels = (messages: PlacedMessage[]) =>
    messages.map((m) => drawLabel(m, progressOf(m), options));

  const sessions = layout.sessions.flatMap((placed, i) => {
    const session = frame.nodes?.[i]?.session;
    if (!session) return [];
    const elapsed = travel * countdown(session, after.nodes?.[i]?.session);
    const atStep = (session.seconds ?? 0) - elapsed;
    // Only the next step can say that the time is up.
    const seconds = Math.max(atStep - ageSeconds, Math.min(atStep, 1));
    return { placed: { ...placed, bottom: nodesTop }, session: { ...session, seconds } };
  });

  const isCovered = (x: number): boolean =>
    layout.upperMessages.some(
      (m) => progressOf(m) > 0 && m.routes[0]!.some((point) => point.x === x),
    );

  const panels = layout.panels.map(({ id, at, layout }) => {
    const [from, to] = [before, frame].map((f) => f.panels?.find((panel) => panel.id === id));
    if (!to) return nothing;
    const content = layout.draw(from, to, travel < 1 ? 1 : change);
    const panel = svg`<g transform="translate(${at.x} ${at.y})">${content}</g>`;
    return part({ id, className: '' }, options, panel);
  });

  return svg`
    ${perFrame(() => layout.header.draw(frame, options))}
    <g transform="translate(0 ${layout.header.height})">
      ${perFrame(() => frame.zookeeper && layout.zookeeper.draw(frame.zookeeper, options))}
    </g>
    ${sessions.map(({ placed, session }) => drawSessionLine(placed, session, clock, isCovered(placed.x)))}
    ${drawHeartbeatName(sessions, options.legend?.heartbeat)}
    <g transform="translate(0 ${nodesTop})">
      ${perFrame(() => layout.nodes.draw(frame.nodes ?? [], options))}
      ${perFrame(() => layout.producers.draw(frame.producers ?? [], options))}
      ${perFrame(() => layout.writes.draw(frame.writes ?? [], options))}
      ${panels} ${arrows(layout.brokerMessages)} ${labels(layout.brokerMessages)}
      ${travel < 1 ? layout.producers.drawFlows(scene.stages?.[stage]?.flows ?? [], travel) : nothing}
    </g>
    ${arrows(layout.upperMessages)}
    ${sessions.map(({ placed, session }) => drawSessionLabel(placed, session, options))}
    ${labels(layout.upperMessages)}`;
}
