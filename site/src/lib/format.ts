// Formats the simulator's output for display: values, paths, durations and sentences that describe
// events.

import type { TraceEvent, Value } from '../gen/trace.ts';
import { hasTemplate, t, tDynamic } from './i18n.ts';

/** Formats tagged values. Zxids and session IDs are hexadecimal, as in zkCli. */
export function formatTags(text: string): string {
  return text
    .replace(/(?:zxid|session):(?=0x)/g, '')
    .replace(/time:(\d{1,14})\b/g, (_, ms: string) =>
      new Date(Number(ms)).toISOString().slice(11, 23),
    )
    .replace(/corr:(\d+)/g, '$1');
}

/** Formats tagged zxids as broker epochs, which are decimal, as in Kafka's logs. */
export function formatBrokerEpoch(text: string): string {
  return text.replace(/zxid:(0x[0-9a-f]+)/g, (_, hex: string) => BigInt(hex).toString());
}

/** Spells out a replica ID such as "orders-0@1". Other text is returned unchanged. */
export function formatReplica(text: string): string {
  const [, partition, id] = /^([\w.-]+-\d+)@(\d+)$/.exec(text) ?? [];
  return partition && id ? t('details.replicaName', { partition, id }) : text;
}

export function formatSeconds(ms: number, digits = 3): string {
  return (ms / 1000).toFixed(digits);
}

/** Returns the translated sentence for a trace event, or else its name and entity. */
export function describeEvent(event: TraceEvent): string {
  const params: Record<string, string> = { entity: formatReplica(event.entity ?? event.thread) };
  for (const [name, value] of Object.entries(event.args ?? {})) {
    params[name] = formatArgument(value);
  }
  if (params.records) params.count = params.records; // which selects the singular
  const { name } = event;
  const sentence = hasTemplate(name) ? tDynamic(name, params) : `${name} ${params.entity}`;
  return nameBroker(formatTags(sentence), params.client);
}

/** To ZooKeeper every process is a client, but the reader knows the numbered ones as brokers. */
function nameBroker(sentence: string, id = ''): string {
  if (!/^\d+$/.test(id)) return sentence;
  const [client, broker] = [
    t('scene.title.client', { name: id }),
    t('scene.title.broker', { name: id }),
  ];
  return sentence
    .replace(client, broker)
    .replace(client.toLowerCase(), broker.toLowerCase())
    .replace(/(\p{Script=Han})(?=Broker)/u, '$1 ');
}

function formatArgument(value: Value): string {
  if (typeof value === 'boolean') return t(value ? 'value.yes' : 'value.no');
  const none = t('value.none');
  if (value === -1) return `${none} (−1)`;
  // The only zxids in arguments are broker epochs.
  if (typeof value !== 'object') return formatReplica(formatBrokerEpoch(String(value))) || none;
  const parts = Array.isArray(value)
    ? value.map(formatArgument)
    : Object.entries(value).map(([key, field]) => `${key}=${formatArgument(field)}`);
  return parts.join(', ') || none;
}
