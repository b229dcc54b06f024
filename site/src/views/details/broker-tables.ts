// The Brokers tab: each broker's own state, dynamic configs and replicas.

import { sortedEntries } from '../../engine/document.ts';
import { statePath } from '../../engine/event.ts';
import type { Role, State, Summary } from '../../gen/state.ts';
import { formatSeconds } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { brokerText, processName, valueAt, valueText } from './labels.ts';
import type { Path } from './selection.ts';
import type { Link, Table } from './table.ts';

export function brokerTables(state: State, summary: Summary): Table[] {
  return [brokerTable(state, summary), configTable(state, summary), replicaTable(state, summary)];
}

function link(state: State, path: Path): Link {
  return { text: valueText(valueAt(state, path), path), path };
}

function brokerTable(state: State, summary: Summary): Table {
  return {
    title: 'details.brokers',
    columns: [
      t('details.broker'),
      t('details.state'),
      t('scene.field.epoch'),
      t('details.seenEpoch'),
      t('details.lastChange'),
    ],
    rows: sortedEntries(state.broker).map(([id, broker]) => {
      const stateName = summary.brokers?.[id]?.state ?? broker.state;
      const offset = state.clockSkew?.[id];
      return {
        cells: [
          processName(id),
          {
            text: broker.up ? valueText(stateName) : t('details.down'),
            path: statePath('broker', id, broker.up ? 'state' : 'up'),
            warning: offset ? t('details.clockOffset', { s: formatSeconds(offset, 0) }) : undefined,
          },
          link(state, statePath('broker', id, 'epoch')),
          link(state, statePath('broker', id, 'controllerEpoch')),
          link(
            state,
            statePath('notificationListener', id, '/config/changes', 'lastExecutedChange'),
          ),
        ],
      };
    }),
  };
}

function configTable(state: State, summary: Summary): Table {
  const rows = sortedEntries(state.config).flatMap(([id, types]) =>
    sortedEntries(types).flatMap(([type, entities]) =>
      sortedEntries(entities).flatMap(([name, properties]) => {
        const stale = summary.brokers?.[id]?.staleConfigs[`${type}/${name}`];
        const text = valueText(properties);
        if (!text && !stale) return [];
        const value: Link = {
          text: text || t('value.none'),
          path: statePath('config', id, type, name),
          isStale: stale,
        };
        return [{ cells: [processName(id), `${type}/${name}`, value] }];
      }),
    ),
  );
  const columns = [t('details.broker'), t('details.entity'), t('details.value')];
  return { title: 'details.configs', columns, rows };
}

function roleText(role: Role = 'idle'): string {
  return t(`scene.role.${role === 'idle' ? 'none' : role}`);
}

function replicaTable(state: State, summary: Summary): Table {
  const controller = summary.primary ?? '';
  return {
    title: 'details.replicas',
    columns: [
      t('details.replica'),
      t('details.role'),
      t('details.knownLeader'),
      t('details.inISR'),
      t('details.replicaState'),
    ],
    rows: sortedEntries(summary.inISR).flatMap(([id, replicas]) =>
      sortedEntries(replicas).map(([partition, inISR]) => ({
        cells: [
          t('details.replicaName', { partition, id }),
          {
            text: roleText(state.broker?.[id]?.replica?.[partition]?.role),
            path: statePath('broker', id, 'replica', partition),
            // A follower takes up its role anew with each leader.
            sources: [
              statePath('broker', id, 'replica', partition, 'role'),
              statePath('broker', id, 'replica', partition, 'leader'),
            ],
          },
          brokerText(state.broker?.[id]?.replica?.[partition]?.leader),
          t(inISR ? 'value.yes' : 'value.no'),
          link(state, statePath('context', controller, 'replicaStates', `${partition}@${id}`)),
        ],
      })),
    ),
  };
}
