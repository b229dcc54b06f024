// The Controller tab: each broker's controller thread and event queue, the outstanding requests,
// and the active controller's partitions and metrics.

import { compareNatural, sortedEntries } from '../../engine/document.ts';
import { statePath } from '../../engine/event.ts';
import type { Controller, ControllerSummary, State, Summary } from '../../gen/state.ts';
import { formatBrokerEpoch } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { brokerText, listText, processName, threadName, valueText } from './labels.ts';
import type { Position } from './position.ts';
import type { Link, Table } from './table.ts';

export function controllerTables(position: Position, summary: Summary): Table[] {
  const { state } = position;
  return [
    threadTable(position, summary),
    requestTable(state),
    partitionTable(state, summary),
    metricTable(state, summary),
  ];
}

function threadTable({ state, recording, at }: Position, summary: Summary): Table {
  // The state has only the ID of the event being processed. The trace has its name.
  const lastStarted = (id: string): string | undefined =>
    recording.findLast(
      at,
      0,
      ({ name, thread }) => name === 'EventStarted' && thread === `${id}.controller`,
    )?.entity;
  return {
    title: 'details.controllers',
    columns: [
      t('details.broker'),
      t('details.role'),
      t('scene.field.controller-epoch'),
      t('panel.queue.processing'),
      t('details.queue'),
    ],
    rows: sortedEntries(state.controller).map(([id, controller]) => {
      const queued = sortedEntries(state.queue?.[id]).map(([, event]) => event.name);
      const held = summary.brokers?.[id]?.controllerStalled;
      return {
        cells: [
          processName(id),
          roleLink(id, controller, summary.controllers?.[id]),
          controller.isActive
            ? {
                text: valueText(state.context?.[id]?.epoch),
                path: statePath('context', id, 'epoch'),
              }
            : undefined,
          {
            text: controller.currentEvent
              ? (lastStarted(id) ?? t('details.busy'))
              : t('value.none'),
            path: statePath('controller', id, 'currentEvent'),
            warning: held ? t('details.held') : undefined,
          },
          { text: listText(queued), path: statePath('queue', id) },
        ],
      };
    }),
  };
}

/** A controller that ZooKeeper no longer names has its role from what has become of /controller. */
function roleLink(
  id: string,
  controller: Controller,
  summary: ControllerSummary | undefined,
): Link {
  const path = statePath('controller', id, 'isActive');
  const isDeposed = controller.isActive && summary && summary.role !== 'active';
  const sources = isDeposed ? [path, statePath('zk', '/controller', 'czxid')] : [path];
  return { text: roleText(controller, summary), path, sources };
}

function roleText(controller: Controller, summary: ControllerSummary | undefined): string {
  if (!controller.isActive) return t('details.controller.standby');
  if (!summary) return t('scene.controller');
  const { role } = summary;
  return t(`details.controller.${role === 'replaced' || role === 'stale' ? 'zombie' : role}`);
}

function requestTable(state: State): Table {
  return {
    title: 'details.requests',
    columns: [
      t('details.request'),
      t('details.channel'),
      t('details.state'),
      t('scene.field.controller-epoch'),
      t('scene.field.epoch'),
    ],
    rows: sortedEntries(state.request).flatMap(([channel, requests]) =>
      sortedEntries(requests).map(([id, request]) => ({
        cells: [
          {
            text: valueText(request.api),
            path: statePath('request', channel, id),
            sources: [statePath('request', channel, id, 'api')],
          },
          threadName(channel),
          request.state && t(`details.request.${request.state}`),
          request.controllerEpoch,
          formatBrokerEpoch(request.brokerEpoch ?? ''),
        ],
      })),
    ),
  };
}

function partitionTable(state: State, { primary: id = '' }: Summary): Table {
  const cache = state.context?.[id];
  return {
    title: 'details.partitions',
    columns: [t('details.partition'), t('details.state'), t('details.assigned'), 'Leader', 'ISR'],
    rows: sortedEntries(cache?.partitionAssignments).map(([name, { replicas }]) => {
      const leadership = cache?.partitionLeadershipInfo?.[name];
      const path = statePath('context', id, 'partitionLeadershipInfo', name);
      return {
        cells: [
          name,
          {
            text: valueText(cache?.partitionStates?.[name]),
            path: statePath('context', id, 'partitionStates', name),
          },
          {
            text: valueText(replicas),
            path: statePath('context', id, 'partitionAssignments', name),
            sources: [statePath('context', id, 'partitionAssignments', name, 'replicas')],
          },
          { text: brokerText(leadership?.leader), path, sources: [[...path, 'leader']] },
          { text: valueText(leadership?.isr), path, sources: [[...path, 'isr']] },
        ],
      };
    }),
  };
}

function metricTable(state: State, { primary: id = '', mbeans, brokers }: Summary): Table {
  const ofController = Object.entries(mbeans ?? {})
    .sort(([, a], [, b]) => compareNatural(a, b))
    .map(([name, mbean]) => [
      mbean,
      id,
      { text: valueText(state.metric?.[id]?.[name]), path: statePath('metric', id, name) },
    ]);
  const ofLeaders = sortedEntries(brokers)
    .filter(([broker]) => state.broker?.[broker]?.up)
    .map(([broker, { underReplicated }]) => [
      'kafka.server:type=ReplicaManager,name=UnderReplicatedPartitions',
      broker,
      underReplicated,
    ]);
  return {
    title: 'details.metrics',
    columns: ['JMX MBean', t('details.broker'), t('details.value')],
    rows: [...ofController, ...ofLeaders].map((cells) => ({ cells })),
  };
}
