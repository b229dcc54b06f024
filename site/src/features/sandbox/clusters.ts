// Opens the sandbox on a cluster: a preset from site/render/sandbox.go, or one that the reader made.

import * as engine from '../../engine/client.ts';
import type { Scene, Show, Slot } from '../../gen/diagram.ts';
import { t } from '../../lib/i18n.ts';
import { pageData } from '../../lib/page-config.ts';
import { pacedBeats, startClock } from '../../session/clock.ts';
import { deserialize, lastEvent, rootEntry, type SerializedEntry } from '../../session/history.ts';
import { redactionNote } from '../../session/redaction.ts';
import {
  enqueue,
  openImmediately,
  openSession,
  pinShow,
  type Session,
} from '../../session/session.ts';
import {
  type Opening,
  type Suggestion,
  stepsOf,
  type Topic,
  topicShow,
} from '../../session/steps.ts';
import { notice } from '../../state/notice.ts';
import { player } from '../../state/player.ts';

export interface Preset {
  id: string;
  title: string;
  about: string;
  setup: string;
  /** A command that runs many times at the end of the setup. */
  repeat?: { line: string; times: number };
  script: string;
  show?: Show;
  try?: Suggestion;
  topics?: Topic[];
}

/** What the build has recorded at the end of a preset's script. */
export interface RecordedOpening {
  at: number;
  scene: Scene;
  slot: Slot;
  menu: engine.Menu;
}

interface SandboxData {
  presets: Preset[];
  /** The end of the first preset. */
  opening: RecordedOpening;
}

const data = pageData<SandboxData>();
export const presets = data.presets;

function inputsOf({ setup, repeat, script }: Preset): engine.Inputs {
  const repeated = repeat ? `${`${repeat.line}\n`.repeat(repeat.times)}until idle\n` : '';
  return { setup: setup + repeated, script, seed: 1 };
}

function openingOf(preset: Preset, at: number): Opening {
  const { title, about, show, try: suggestion, topics } = preset;
  return {
    at,
    show,
    suggestion,
    topics,
    label: t('sandbox.title'),
    title,
    text: topics ? [about] : [about, t('sandbox.invitation')],
  };
}

function sandboxSession(): Session {
  return { openScript, beats: pacedBeats(), foldsWarnings: true, isRestorable: true };
}

export function openDefaultCluster(): void {
  const opening = { ...openingOf(presets[0]!, data.opening.at), ...data.opening };
  openImmediately(inputsOf(presets[0]!), { ...sandboxSession(), opening });
  startClock();
}

/** Returns the session for a run that the reader is given at an event. If that is a preset, it has its opening. */
export function sessionOf(run: engine.Inputs, at: number): Session {
  const preset = presets.find(
    (preset) => preset.script === run.script && inputsOf(preset).setup === run.setup,
  );
  return { ...sandboxSession(), opening: preset && openingOf(preset, at) };
}

/** Shows a run after replaying its history. It returns the error of a command that has failed, if any. */
export async function showRun(
  loaded: engine.LoadResponse,
  history: SerializedEntry[] = [],
): Promise<string | undefined> {
  const root = rootEntry(loaded);
  const { entries, error } = await deserialize(root, history);
  const opened = sessionOf(loaded.inputs, lastEvent(root));
  openSession(opened, entries, await stepsOf(entries.at(-1)!, opened));
  const show = topicShow(entries.at(-1)!, opened.opening);
  if (show) pinShow(show);
  return error;
}

async function playFromStart(loaded: engine.LoadResponse): Promise<void> {
  await showRun(loaded);
  player.goTo(0);
  startClock();
}

/** Replaces the simulation, and plays it from the start. */
export function openCluster(run: engine.Inputs): Promise<boolean> {
  return enqueue(async () => playFromStart(await engine.openRun(run)));
}

export function openPreset(preset: Preset): Promise<boolean> {
  return openCluster(inputsOf(preset));
}

/** Plays the text of a script file or a trace from the start. It must run in the sandbox's queue. */
export async function playScript(text: string): Promise<void> {
  const loaded = await engine.openFile(text);
  await playFromStart(loaded);
  const notes = [
    loaded.redactedLines && redactionNote(loaded.redactedLines, text),
    loaded.differs && t('sandbox.traceDiffers'),
  ].filter(Boolean);
  if (notes.length > 0) notice.value = notes.join(' ');
}

export function openScript(text: string): Promise<boolean> {
  return enqueue(() => playScript(text));
}
