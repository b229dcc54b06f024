// Connects the command line to the simulator: running commands, completing them, and their output.

import { computed } from '@preact/signals-core';
import * as engine from '../../engine/client.ts';
import { isEvent } from '../../engine/event.ts';
import type { TraceEvent } from '../../gen/trace.ts';
import { describeEvent, formatTags } from '../../lib/format.ts';
import type { Content } from '../../ui/template.ts';
import { Prompt, promptOutput } from './prompt.ts';
import { parseCommands, scriptLines } from './script.ts';
import {
  autoRun,
  currentEntry,
  insertionPoint,
  latestEntries,
  runCommands,
  session,
} from './session.ts';

async function complete(prefix: string): Promise<string[]> {
  const entry = currentEntry.value;
  if (!entry) return [];
  const actions = await engine.availableActions(entry.inputs, insertionPoint.value, { prefix });
  return actions.completions ?? [];
}

async function run(script: string): Promise<boolean> {
  const before = currentEntry.value;
  const openScript = scriptLines(script)[0]?.startsWith('cluster ') && session.value?.openScript;
  if (openScript) await openScript(script);
  else await runCommands(parseCommands(script, autoRun.value));
  return currentEntry.value !== before;
}

export const commandLine = new Prompt({ run, complete });

/** Returns what the operator's terminal would print for an event. */
export function printedLines(event: TraceEvent, script: string): string[] {
  if (isEvent(event, 'ToolPrinted')) return [formatTags(event.args.line)];
  if (isEvent(event, 'AdminErrorExplained')) return [formatTags(event.args.message)];
  if (isEvent(event, 'RecordsFailed') && event.args.producer === 'produce')
    return [describeEvent(event)];
  if (isEvent(event, 'AdminResponseReceived') && event.args.error !== 'NONE')
    return [describeEvent(event)];
  if (!script.startsWith('zk ') || !isEvent(event, 'ZkCreate', 'ZkSetData', 'ZkDelete')) return [];
  return event.args.client === 'admin' && event.args.code !== 'OK' ? [describeEvent(event)] : [];
}

const output = computed(() => {
  const recording = currentEntry.value?.recording.value;
  if (!recording || latestEntries.value.at(-1) !== currentEntry.value) return '';
  return latestEntries.value
    .flatMap(({ from, eventCount, script }) =>
      recording.trace.events
        .slice(from, eventCount)
        .flatMap((event) => printedLines(event, script)),
    )
    .join('\n');
});

export function commandOutput(): Content {
  return promptOutput(output.value);
}
