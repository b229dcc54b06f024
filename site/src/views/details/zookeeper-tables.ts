// The ZooKeeper tab: the znodes beside each controller's cached copy, the sessions, and the latest
// reads of standalone clients.

import { compareNatural, sortedEntries, sortedKeys } from '../../engine/document.ts';
import { statePath } from '../../engine/event.ts';
import type {
  CacheEntry,
  Controller,
  ControllerContext,
  Leadership,
  State,
  Summary,
} from '../../gen/state.ts';
import { formatBrokerEpoch, formatSeconds, formatTags } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { parseJSONObject } from '../../lib/json.ts';
import { brokerText, listText, processName, valueAt, valueText } from './labels.ts';
import type { Path } from './selection.ts';
import type { Cell, Link, Table } from './table.ts';

const maxListedPartitions = 6;

/** The znodes that are listed first, in order. All others follow as minor rows. */
const mainZnodes = [
  /^\/controller$/,
  /^\/controller_epoch$/,
  /^\/brokers\/ids(\/[^/]+)?$/,
  /^\/brokers\/topics(\/[^/]+(\/partitions\/[^/]+\/state)?)?$/,
  /^\/admin\/delete_topics(\/[^/]+)?$/,
  /^\/admin\/reassign_partitions$/,
  /^\/admin\/preferred_replica_election$/,
  /^\/config\/topics\/[^/]+$/,
  /^\/config\/changes(\/[^/]+)?$/,
  /^\/isr_change_notification(\/[^/]+)?$/,
  /^\/log_dir_event_notification(\/[^/]+)?$/,
];

export function zookeeperTables(state: State, summary: Summary, nowMs: number): Table[] {
  return [znodeTable(state, summary), sessionTable(state, nowMs), readTable(state)];
}

/** Lists the znodes in display order. A missing one is included while it is watched or cached. */
export function listZnodes(state: State, summary: Summary): { path: string; minor: boolean }[] {
  const handlers = Object.values(state.handler ?? {}).flatMap(Object.keys);
  const paths = new Set([
    ...Object.keys({ ...state.zk, ...state.watch }),
    ...handlers.map((handler) => handler.slice(handler.indexOf(':') + 1)),
    ...Object.values(summary.controllers ?? {}).flatMap(({ cache }) => Object.keys(cache)),
  ]);
  const sorted = [...paths].sort(compareNatural);
  const main = new Set(
    mainZnodes.flatMap((pattern) => sorted.filter((path) => pattern.test(path))),
  );
  return [...new Set([...main, ...sorted])].map((path) => ({ path, minor: !main.has(path) }));
}

function znodeTable(state: State, summary: Summary): Table {
  const controllers = sortedEntries(summary.controllers);
  const caches = controllers.map(([id, { cache }]) => cacheColumn(state, id, cache));
  return {
    title: 'details.znodes',
    columns: [
      t('details.znodePath'),
      t('details.stored'),
      ...controllers.map(([id]) => t('details.cached', { id })),
      t('details.watchers'),
    ],
    rows: listZnodes(state, summary).map(({ path, minor }) => ({
      minor: minor && state.broker !== undefined,
      cells: [
        path,
        znodeLink(state, path),
        ...caches.map((cell) => cell(path)),
        { text: watchers(state, path), path: statePath('watch', path) },
      ],
    })),
  };
}

function watchers(state: State, path: string): string {
  const sessions = Object.values(state.watch?.[path] ?? {}).flatMap(Object.keys);
  const clients = new Set(sessions.map((id) => state.session?.[id]?.client ?? ''));
  const ids = [...clients].sort(compareNatural);
  return ids.length > 1 && ids.every((id) => state.broker?.[id])
    ? t('details.brokerNames', { ids: ids.join(', ') })
    : ids.map(processName).join(', ');
}

/** Summarizes a znode's data in the same words as its cached copy. The inspector has the rest. */
function znodeLink(state: State, name: string): Link {
  const [znode, path] = [state.zk?.[name], statePath('zk', name)];
  // The creation of a child changes other fields of the znode, which the text does not show.
  const link = (text: string, ...fields: Path[]): Link => {
    return { text, path, sources: [['czxid'], ...fields].map((field) => [...path, ...field]) };
  };
  if (!znode) return link(t('scene.znode.missing'));
  const data = parseJSONObject(znode.data);
  if (!data) return link(formatTags(znode.data || t('scene.znode.empty')), ['data']);
  if (name === '/controller' && 'brokerid' in data) {
    return link(processName(String(data.brokerid)), ['data', 'brokerid']);
  }
  if (name.startsWith('/brokers/ids/')) return link(brokerEpochText(znode.czxid));
  if (name.startsWith('/brokers/topics/') && data.partitions) {
    return link(assignmentText(Object.entries(data.partitions)), ['data', 'partitions']);
  }
  if (name.startsWith('/brokers/topics/') && data.isr) {
    const text = leadershipText(data.leader, data.isr, data.leader_epoch, znode.version);
    return link(text, ['data'], ['version']);
  }
  return link(valueText(data.config ?? data.entity_path ?? data) || t('value.none'), ['data']);
}

function brokerEpochText(zxid: unknown): string {
  return t('details.brokerEpochValue', { epoch: formatBrokerEpoch(String(zxid)) });
}

function leadershipText(leader: unknown, isr: unknown, epoch: unknown, version: unknown): string {
  return t('details.leadershipValue', {
    leader: brokerText(leader),
    isr: valueText(isr),
    epoch: valueText(epoch),
    version: valueText(version),
  });
}

type Assignments = [partition: string, replicas: unknown][];

function assignmentText(partitions: Assignments): string {
  if (partitions.length === 0 || partitions.length > maxListedPartitions) {
    return t('details.partitionCount', { n: partitions.length });
  }
  return partitions
    .map(([n, replicas]) => t('details.assignmentValue', { n, replicas: valueText(replicas) }))
    .join('\n');
}

function cachedAssignments(state: State, controller: string): Map<string, Assignments> {
  const byTopic = new Map<string, Assignments>();
  for (const [name, { replicas }] of sortedEntries(
    state.context?.[controller]?.partitionAssignments,
  )) {
    const dash = name.lastIndexOf('-');
    const topic = name.slice(0, dash);
    if (!byTopic.has(topic)) byTopic.set(topic, []);
    byTopic.get(topic)!.push([name.slice(dash + 1), replicas]);
  }
  return byTopic;
}

/** Returns a function from a znode to the cell for a controller's copy of it. */
function cacheColumn(
  state: State,
  controller: string,
  cache: Record<string, CacheEntry>,
): (znode: string) => Cell {
  const assignments = cachedAssignments(state, controller);
  return (znode) => {
    const entry = cache[znode];
    if (!entry) return undefined;
    const { source: path, stale: isStale } = entry;
    const [, , field, topic = ''] = path;
    // The copy of a topic's znode is the assignments of its partitions.
    const partitions = (field === 'allTopics' && assignments.get(topic)) || [];
    const shown = partitions.map(([n]) =>
      statePath('context', controller, 'partitionAssignments', `${topic}-${n}`, 'replicas'),
    );
    return { text: cacheText(state, entry, assignments), path, sources: [path, ...shown], isStale };
  };
}

function cacheText(
  state: State,
  { source }: CacheEntry,
  assignments: Map<string, Assignments>,
): string {
  const value = valueAt(state, source);
  if (value === undefined || value === -1) return t('value.none');
  const [, , field, topic = ''] = source;
  switch (field as keyof (Controller & ControllerContext)) {
    case 'activeControllerId':
      return processName(String(value));
    case 'liveBrokerEpochs':
      return brokerEpochText(value);
    case 'allTopics':
      return assignmentText(assignments.get(topic) ?? []);
    case 'partitionLeadershipInfo': {
      const { leader, isr, leaderEpoch, zkVersion } = value as Leadership;
      return leadershipText(leader, isr, leaderEpoch, zkVersion);
    }
    default:
      return value && typeof value === 'object' ? listText(sortedKeys(value)) : valueText(value);
  }
}

function sessionTable(state: State, nowMs: number): Table {
  const seconds = (ms: number): string => t('details.seconds', { s: formatSeconds(ms, 1) });
  return {
    title: 'details.sessions',
    columns: [
      t('details.client'),
      t('details.sessionID'),
      t('details.state'),
      t('details.timeout'),
      t('details.expiresIn'),
    ],
    rows: sortedEntries(state.session).map(([id, session]) => ({
      cells: [
        processName(session.client ?? ''),
        formatTags(id),
        {
          text: t(`details.session.${session.state ?? 'connected'}`),
          path: statePath('session', id),
          sources: [statePath('session', id, 'state')],
        },
        seconds(session.timeoutMs ?? 0),
        session.expiresAtMs === undefined ? undefined : seconds(session.expiresAtMs - nowMs),
      ],
    })),
  };
}

function readTable(state: State): Table {
  return {
    title: 'details.reads',
    columns: [
      t('details.client'),
      t('details.znodePath'),
      t('details.value'),
      t('details.watchEvents'),
    ],
    rows: sortedEntries(state.client).flatMap(([name, client]) =>
      sortedEntries(client.lastRead).map(([path, result]) => ({
        cells: [
          processName(name),
          path,
          { text: valueText(result), path: statePath('client', name, 'lastRead', path) },
          client.notifications?.[path] ?? 0,
        ],
      })),
    ),
  };
}
