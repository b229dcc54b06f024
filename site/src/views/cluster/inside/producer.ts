// Draws the producer beside the brokers of an open controller, where it has room only for its state.

import { nothing } from 'lit-html';
import type { Producer } from '../../../gen/diagram.ts';
import { center, type Rect, type Span } from '../geometry.ts';
import type { Metrics } from '../metrics.ts';
import type { NodesLayout } from '../nodes.ts';
import { part } from '../part.ts';
import type { ProducersLayout } from '../producers.ts';
import { arrow, box, text } from '../shapes.ts';
import { wrap } from '../text.ts';

export const PRODUCER_WIDTH = 150;
const LINK_DEPTH = 18;

export function layoutProducerBeside(
  versions: Producer[],
  nodes: NodesLayout,
  span: Span,
  metrics: Metrics,
): ProducersLayout {
  const padding = metrics.padding + 3;
  const title = ({ title }: Producer) =>
    wrap(title, { size: metrics.title, bold: true }, span.width - 2 * padding);
  const status = ({ status, state }: Producer) =>
    wrap(
      status.split(' · ')[0]!,
      { size: 14, bold: state === 'waiting' },
      span.width - 2 * padding,
    );
  const top = metrics.gap + 3;
  const needed = versions.map(
    (version) => 2 * top + title(version).height + status(version).height + metrics.gap,
  );
  const rect: Rect = { ...span, y: 0, height: Math.max(nodes.height, ...needed) };
  const link = (_: string, broker: string) => {
    const node = nodes.endpoints.get(broker)?.node;
    const [from, y] = [center(rect).x, rect.height + LINK_DEPTH];
    const to = node && center(node).x;
    return (
      node && [
        { x: from, y: rect.height },
        { x: from, y },
        { x: to!, y },
        { x: to!, y: node.height },
      ]
    );
  };
  return {
    bottom: rect.height + LINK_DEPTH,
    link,
    draw: (producers, options) =>
      producers.map((producer) => {
        const route = link(producer.id, producer.node ?? '');
        const className = `cluster-producer is-${producer.state}`;
        const statusAt = { x: rect.x + padding, y: top + title(producer).height + metrics.gap };
        return [
          route ? arrow(route, `cluster-link is-${producer.state}`) : nothing,
          part({ id: producer.id, className, selection: { kind: 'producer', producer } }, options, [
            box(rect, 14, 'cluster-box'),
            text(title(producer), { x: rect.x + padding, y: top }),
            text(status(producer), statusAt, 'start', 'cluster-producer-status'),
          ]),
        ];
      }),
  };
}
