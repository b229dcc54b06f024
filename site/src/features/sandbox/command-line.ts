// Connects the command line to the simulator: running commands, completing them, and their output.

import { computed, signal } from '@preact/signals-core';
import { nothing } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { isEvent } from '../../engine/event.ts';
import type { TraceEvent } from '../../gen/trace.ts';
import { describeEvent, formatTags } from '../../lib/format.ts';
import { t } from '../../lib/i18n.ts';
import { commandEntry, type HistoryEntry, lastEvent } from '../../session/history.ts';
import {
  firstCommand,
  isWholeRun,
  splitSetup,
  startsWithWords,
  withoutPosition,
} from '../../session/script.ts';
import {
  currentEntry,
  enqueue,
  enqueueInBackground,
  insertionPoint,
  isOffered,
  latestEntries,
  runScript,
  type ScriptResult,
  session,
} from '../../session/session.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';
import { isStacked } from '../../state/viewport.ts';
import { afterRender, type Content } from '../../ui/template.ts';
import { Prompt, promptOutput } from './prompt.ts';

/** The prompt's own reply to the latest input: help, or an error. */
export const reply = signal('');
/** Says that the latest input had secrets. A notice would cover the field. */
const secretsNote = signal('');
/** Undo changes this, and the running clock does not. */
const latestCommand = computed(() => currentEntry.value && commandEntry(currentEntry.value));
for (const subject of [latestEntries, latestCommand, session]) {
  subject.subscribe(() => {
    reply.value = secretsNote.value = '';
  });
}

/** Asks about the end of the run unless it is paused, because any other moment takes a replay. */
async function ask(options: {
  prefix?: string;
  syntax?: boolean;
}): Promise<Partial<engine.ActionsResponse>> {
  const entry = currentEntry.value;
  if (!entry) return {};
  const at = player.playing.value ? lastEvent(entry) : insertionPoint.value;
  return engine.availableActions(entry.inputs, at, options);
}

async function complete(prefix: string): Promise<string[]> {
  return (await enqueueInBackground(() => ask({ prefix }))).completions ?? [];
}

/** Returns examples or, given the first words of commands or "all", their syntax. */
async function help(words: string): Promise<string> {
  // The examples need not be allowed in an exercise.
  if (words === '' && !session.value?.allowed) return t('sandbox.help');
  const { syntax = [] } = await ask({ syntax: true });
  const lines = syntax
    .filter(({ name }) => ['', 'all'].includes(words) || name.startsWith(words))
    .filter(({ name }) => isOffered(name))
    .map(({ usage, summary }) => `${usage}\n    ${summary}`);
  return lines.join('\n') || t('sandbox.helpUnknown', { words });
}

/** The value of `latestEntries` after the latest typed input. */
const typedEntries = signal<HistoryEntry[] | undefined>(undefined);

async function interpret(script: string): Promise<ScriptResult> {
  const first = firstCommand(script);
  if (startsWithWords(first, 'help')) {
    latestEntries.value = [];
    const succeeded = await enqueue(async () => {
      reply.value = await help(first.slice('help'.length).trim());
    });
    const lines = script.split('\n');
    const after = lines.slice(lines.findIndex((line) => line.trim() === first) + 1);
    return { succeeded, rest: succeeded ? after.join('\n').trim() : script };
  }
  reply.value = '';
  const openScript = session.value?.openScript;
  if (!openScript || !isWholeRun(script)) return runScript(script);
  const setup = splitSetup(script);
  // A typo in a later line must not cost the reader the current cluster.
  const isValid = !setup || (await enqueue(() => engine.checkScript(script)));
  const succeeded = isValid && (await openScript(setup?.cluster ?? script));
  if (succeeded && setup) {
    const { rest, ...result } = await runScript(setup.commands);
    return { ...result, rest: rest.trimStart() };
  }
  return { succeeded, rest: succeeded ? '' : script };
}

async function run(script: string): Promise<string> {
  notice.value = ''; // It was about earlier input.
  const { succeeded, rest, note = '' } = await interpret(script);
  secretsNote.value = note;
  // A terminal prints its errors. A session that runs its own commands also reports on them.
  if (!succeeded && session.value && !session.value.run) {
    const error = script.trim().includes('\n') ? notice.value : withoutPosition(notice.value);
    // After a failed check, no example would run either.
    reply.value = currentEntry.value?.failure ? error : `${error}\n${t('sandbox.helpHint')}`;
    notice.value = '';
  }
  typedEntries.value = latestEntries.value;
  revealedAt = undefined;
  return rest;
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

/** The output up to the moment on the screen, which is where the next command will run. */
const output = computed(() => {
  const entry = currentEntry.value;
  const recording = entry?.recording.value;
  if (!entry || !recording || latestEntries.value.at(-1) !== commandEntry(entry)) return '';
  return latestEntries.value
    .flatMap(({ from, eventCount, script }) =>
      recording.trace.events
        .slice(from, Math.min(eventCount, insertionPoint.value + 1))
        .flatMap((event) => printedLines(event, script)),
    )
    .join('\n');
});

function commandOutput(): Content {
  // The note goes first, because long output scrolls.
  return promptOutput([secretsNote.value, output.value, reply.value].filter(Boolean).join('\n'));
}

/** On a narrow screen, the log comes between the diagram and the field, so typed input is answered there. */
function isAnsweredByField(): boolean {
  return isStacked() && !!session.value?.beats && typedEntries.value === latestEntries.value;
}

export function outputBelowStage(): Content {
  return isAnsweredByField() ? nothing : commandOutput();
}

export function outputByField(): Content {
  return isAnsweredByField() ? commandOutput() : nothing;
}

/** Where the page was last scrolled to for the output. Once the reader scrolls, it is left alone. */
let revealedAt: number | undefined;

// The log above the output grows while a command plays out.
afterRender.push(() => {
  const shown = document.querySelector('.log-footer .command-output');
  const view = shown?.closest('.player');
  if (!shown || !view || (revealedAt ?? view.scrollTop) !== view.scrollTop) return;
  shown.nextElementSibling?.scrollIntoView({ block: 'nearest' });
  shown.scrollIntoView({ block: 'nearest' });
  revealedAt = view.scrollTop;
});
