// Turns the identifiers and values of the state document into text for the Details view.

import { ANY, isUnder } from '../../engine/event.ts';
import type { Broker, Replica, State } from '../../gen/state.ts';
import { formatBrokerEpoch, formatReplica, formatTags } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import type { Path } from './selection.ts';

/** Names a broker, ZooKeeper, the operator or a standalone ZooKeeper client. */
export function processName(id: string): string {
  if (id === 'zk') return 'ZooKeeper';
  if (id === 'admin') return t('scene.title.operator');
  return t(/^\d+$/.test(id) ? 'scene.title.broker' : 'scene.title.client', { name: id });
}

/** Names a thread such as "0.controller" or a channel such as "0>1". */
export function threadName(id: string): string {
  if (id.includes('>')) return id.split('>').map(processName).join(' → ');
  const [process = '', thread] = id.split('.');
  const name = processName(process);
  return thread ? t('details.threadName', { name, thread }) : name;
}

/** The top-level fields that are keyed by process or channel and have a translated name. */
const ownedFields = [
  'batch',
  'channel',
  'config',
  'context',
  'controller',
  'handler',
  'metric',
  'notificationListener',
  'queue',
  'request',
  'timer',
] satisfies (keyof State)[];

const kafkaNames = new Map<string, string>([
  ['leo', 'logEndOffset'],
  ['hw', 'highWatermark'],
  ['metadata', 'metadataCache'],
] satisfies [keyof (Broker & Replica), string][]);

export function fieldName(key: string): string {
  return kafkaNames.get(key) ?? formatReplica(formatTags(key));
}

/** Names a path's owner and the field within it, as in ["Broker 0 › controller cache", "epoch"]. */
export function pathNames(path: Path): [owner: string, field: string] {
  const [root = '', owner = '', ...rest] = path;
  // Queued events and requests have serial numbers such as "e19" and "r4".
  if (rest[0] && (isUnder(path, 'queue') || isUnder(path, 'request')))
    rest[0] = `#${rest[0].slice(1)}`;
  let head = path.slice(0, 2).map(formatTags);
  if (isUnder(path, 'zk')) head = [owner];
  if (isUnder(path, 'broker')) head = [processName(owner)];
  const owned = ownedFields.find((field) => field === root);
  if (owned) head = [threadName(owner), t(`details.path.${owned}`)];
  return [head.join(' › '), rest.map(fieldName).join(' › ')];
}

export function pathName(path: Path): string {
  return pathNames(path).filter(Boolean).join(' › ');
}

/** Formats a value. Its path tells a broker epoch from other zxids. */
export function valueText(value: unknown, path: Path = []): string {
  if (value === undefined || value === null) return t('value.none');
  if (Array.isArray(value)) {
    const separator = typeof value[0] === 'object' ? '; ' : ', ';
    return `[${value.map((item) => valueText(item, path)).join(separator)}]`;
  }
  if (typeof value === 'object') {
    return Object.entries(value)
      .map(([key, field]) => `${fieldName(key)}: ${valueText(field, [...path, key])}`)
      .join(', ');
  }
  const text = String(value);
  if (isUnder(path, 'controller', ANY, 'currentEvent')) return `#${text.slice(1)}`;
  const isEpoch = !isUnder(path, 'zk') && path.some((key) => /epoch/i.test(key));
  return formatTags(isEpoch ? formatBrokerEpoch(text) : text);
}

export function listText(items: readonly (string | number)[] = []): string {
  return items.join(', ') || t('value.none');
}

/** Formats a broker ID, which Kafka sets to -1 for "no broker". */
export function brokerText(id: unknown): string {
  return id === undefined || id === -1 ? t('value.none') : String(id);
}

/** Returns the leaf or subtree at a path. */
export function valueAt(state: State, path: Path): unknown {
  return path.reduce<unknown>((node, key) => (node as Record<string, unknown>)?.[key], state);
}
