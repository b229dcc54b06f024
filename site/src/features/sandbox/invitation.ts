// Tells the reader what to click in a picture, naming only what that picture has.

import type { Frame, Item, Node, Scene } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { isKind } from '../../views/cluster/ids.ts';

function nodesOf({ time, nodes = [] }: Frame): Node[] {
  return time ? time.rows.flatMap(({ node }) => node ?? []) : nodes;
}

/** A time axis has none. */
function itemsOf({ zookeeper, nodes = [], inside }: Frame): Item[] {
  return [
    zookeeper?.znodes,
    ...nodes.flatMap(({ replicas, fields, controller }) => [replicas, fields, controller?.fields]),
    inside?.parts.find(({ id }) => id === inside.expanded)?.items,
  ].flatMap((items) => items ?? []);
}

/** Returns a sentence about the last frame of a scene, or none if there is nothing to click. */
export function invitation({ start, stages, messages = [] }: Scene): string[] {
  const frame = stages?.at(-1)?.frame ?? start;
  const nodes = nodesOf(frame);
  const hasBrokers = nodes.some(({ id }) => isKind(id, 'broker'));
  const [first, second, third] = [
    nodes.length > 0 && t(hasBrokers ? 'sandbox.click.broker' : 'sandbox.click.client'),
    !frame.time && messages.length > 0 && t('sandbox.click.message'),
    itemsOf(frame).some(({ path }) => path) && t('sandbox.click.value'),
  ].filter((clause) => clause !== false);
  if (!first) return [];
  if (!second) return [t('sandbox.clickOne', { first })];
  return [
    third
      ? t('sandbox.clickThree', { first, second, third })
      : t('sandbox.clickTwo', { first, second }),
  ];
}
