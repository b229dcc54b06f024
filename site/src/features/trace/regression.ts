// Turns a trace into a regression script by adding `expect` commands for the selected events.

import { signal } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import { ANY, affects } from '../../engine/event.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Diff, TraceEvent, Value } from '../../gen/trace.ts';
import { formatPath } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { parseJSONObject } from '../../lib/json.ts';

const stringLengthLimit = 60;

export const expectedEvents = signal<readonly number[]>([]);

export function toggleExpected(i: number): void {
  expectedEvents.value = expectedEvents.value.includes(i)
    ? expectedEvents.value.filter((x) => x !== i)
    : [...expectedEvents.value, i].sort((a, b) => a - b);
}

/** Fields whose values vary between runs. */
const volatileFields = new Set([
  'timestamp',
  'czxid',
  'mzxid',
  'pzxid',
  'ctime',
  'mtime',
  'ephemeralOwner',
  'dataLength',
  'numChildren',
]);

const taggedID = /^\w+:0x/;
const maxExpectations = 6;

function literal(value: Value): string | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (typeof value === 'string') {
    return value.length < stringLengthLimit && !/['\n]/.test(value) && !taggedID.test(value)
      ? `'${value}'`
      : undefined;
  }
  return Array.isArray(value) && value.every((value) => typeof value === 'number')
    ? `[${value.join(',')}]`
    : undefined;
}

function candidateExpectations(change: Diff): string[] {
  const path = formatPath(change.path);
  const last = change.path.at(-1)!;
  if (
    affects(change, 'zxid') ||
    volatileFields.has(last) ||
    change.path.some((word) => taggedID.test(word))
  ) {
    return [];
  }
  if (affects(change, 'zk') && change.after === undefined) {
    return [`not exists(${formatPath(change.path.slice(0, 2))})`];
  }
  const data = affects(change, 'zk', ANY, 'data') ? parseJSONObject(change.after) : undefined;
  if (data) {
    return Object.entries(data).flatMap(([field, value]) => {
      const text = literal(value);
      return text === undefined || volatileFields.has(field) ? [] : [`${path}.${field} = ${text}`];
    });
  }
  if (change.after === undefined) return [`not exists(${path})`];
  const value = literal(change.after);
  return [value === undefined ? `exists(${path})` : `${path} = ${value}`];
}

/** Returns the first few expectations for an event that the simulator confirms. */
async function verifiedExpectations(event: TraceEvent, at: number): Promise<string[]> {
  const result: string[] = [];
  for (const expectation of new Set((event.diff ?? []).flatMap(candidateExpectations))) {
    if (result.length === maxExpectations) break;
    if ((await engine.evaluate(at, `not not (${expectation})`).catch(() => false)) === true) {
      result.push(expectation);
    }
  }
  return result;
}

/**
 * Returns an `until` condition that matches event i and no earlier event since the last command.
 */
function uniqueCondition(recording: Recording, i: number): string | undefined {
  const event = recording.event(i)!;
  const required = new Set(['event.name', 'event.entity']);
  const attributes: [string, (event: TraceEvent) => Value | undefined][] = [
    ['event.name', (event) => event.name],
    ['event.entity', (event) => event.entity],
    ['event.thread', (event) => event.thread],
    ...Object.keys(event.args ?? {}).map(
      (k): [string, (event: TraceEvent) => Value | undefined] => [
        `event.args.${k}`,
        (event) => event.args?.[k],
      ],
    ),
  ];
  let ambiguous: TraceEvent[] = [];
  for (let k = i - 1; k >= 0 && recording.event(k)!.thread !== 'admin'; k--) {
    ambiguous.push(recording.event(k)!);
  }
  const parts: string[] = [];
  for (const [name, read] of attributes) {
    const value = read(event);
    const text = value === undefined ? undefined : literal(value);
    const stillAmbiguous = ambiguous.filter(
      (event) => JSON.stringify(read(event)) === JSON.stringify(value),
    );
    if (
      text === undefined ||
      (!required.has(name) && stillAmbiguous.length === ambiguous.length && parts.length > 0)
    ) {
      continue;
    }
    parts.push(`${name} = ${text}`);
    ambiguous = stillAmbiguous;
  }
  return ambiguous.length === 0 ? parts.join(' and ') : undefined;
}

function linesOf(script: string): string[] {
  return script
    .split('\n')
    .map((text) => text.trim())
    .filter((text) => text !== '' && !text.startsWith('#'));
}

/** Builds the script and checks that it passes. Throws if an event cannot be identified. */
export async function regressionScript(recording: Recording, name: string): Promise<string> {
  const { setup, script, seed } = recording.trace;
  const inputs = { setup: String(setup), script, seed };
  const lines = linesOf(script);
  const insertions = new Map<number, string[]>();
  for (const i of expectedEvents.value) {
    const probe = await engine.execute(inputs, i, 'expect event.index >= 0');
    const precedingLines = linesOf(probe.inputs.script).slice(0, -1);
    const isMidCommand = /^until event\.index >= \d+$/.test(precedingLines.at(-1) ?? '');
    const lineIndex = isMidCommand ? precedingLines.length - 1 : precedingLines.length;
    const condition = uniqueCondition(recording, i);
    if (
      isMidCommand &&
      (condition === undefined || !/^(until|run)\b/.test(lines[lineIndex] ?? ''))
    ) {
      throw new Error(t('trace.cannotExpect', { n: i, line: lines[lineIndex] ?? '' }));
    }
    const expectations = await verifiedExpectations(recording.event(i)!, probe.from - 1);
    insertions.set(lineIndex, [
      ...(insertions.get(lineIndex) ?? []),
      ...(isMidCommand ? [`until ${condition!}`] : []),
      ...expectations.map((expectation) => `expect ${expectation}`),
    ]);
  }
  const head = [`# ${name.replace(/\s+/g, ' ')}`, `# controllerscope run -f FILE --seed ${seed}`];
  const output = `${[
    ...head,
    ...linesOf(String(setup)),
    ...lines.flatMap((text, lineIndex) => [...(insertions.get(lineIndex) ?? []), text]),
    ...(insertions.get(lines.length) ?? []),
  ].join('\n')}\n`;
  const replayed = await engine.openRun({ setup: '', script: output, seed });
  if (replayed.failure !== undefined) throw new Error(replayed.failure);
  return output;
}
