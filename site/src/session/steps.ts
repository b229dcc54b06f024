// Turns a history entry into steps for the player, using the simulator's automatic narration.

import * as engine from '../engine/client.ts';
import type { BeatSource, PlayerStep } from '../engine/player.ts';
import type { Recording } from '../engine/recording.ts';
import type { Scene, Show, Slot, Step } from '../gen/diagram.ts';
import { narratedSteps, narratedText } from '../views/narration/narrated.ts';
import { ancestry, entryAt, type HistoryEntry, lastEvent } from './history.ts';

/** Something to try. `show` overrides parts of its diagrams. */
export interface Suggestion {
  label: string;
  script: string;
  show?: Show;
}

/** A demonstration. It starts a branch after event `base`, whatever the reader has done before. */
export interface Topic extends Suggestion {
  base: number;
  /** Names it in a link. */
  id?: string;
  /** The lesson that explains it, unless the course omits that. `href` is relative to the home page. */
  lesson?: { href: string; title: string };
}

/** A first step that invites the reader to act. The events before it are not narrated. */
export interface Opening {
  /** The index of the event after which the reader takes over. */
  at: number;
  label: string;
  title: string;
  text: string[];
  /** Takes the place of the simulator's suggestions. */
  suggestion?: Suggestion | undefined;
  topics?: Topic[] | undefined;
  show?: Show | undefined;
  /** A scene, a slot of the timeline and a menu that are available before the simulator has loaded. */
  scene?: PlayerStep['scene'];
  slot?: Slot | undefined;
  menu?: engine.Menu;
}

export interface StepOptions {
  opening?: Opening | undefined;
  /** Makes the clock run (see clock.ts), and replaces the narration with a log. */
  beats?: BeatSource;
  /** Edits the narration, for example to leave out the answer to a question. */
  adapt?: (steps: engine.NarratedStep[]) => engine.NarratedStep[];
  /** Folds the warnings of a long outcome to their titles. */
  foldsWarnings?: boolean;
}

export function openingStep(
  { at, label, title, text, slot }: Opening,
  scene: PlayerStep['scene'],
  recording: () => Recording | undefined,
): PlayerStep {
  const main = slot && { event: at, timeMs: slot.timeMs };
  // The timeline needs room to label the state that everything starts from.
  const spans = slot?.spans.map((span) => ({ ...span, width: 4 * span.width })) ?? [];
  const step = {
    label,
    from: at,
    to: at,
    main,
    slot: slot && { ...slot, spans },
    scene,
    recording,
  };
  return { ...narratedText(title, text), ...step };
}

/** Returns the event after which an entry is narrated. */
export function narrationStart(entry: HistoryEntry, opening: Opening | undefined): number {
  // A topic, or delaying a message of the opening scene, branches off before the opening.
  const bases = ancestry(entry).flatMap(({ parent, base }) => (parent ? [base] : []));
  return Math.min(opening?.at ?? -1, ...bases);
}

/** Returns the topic that an entry has run, if any. */
export function topicOf(entry: HistoryEntry, opening: Opening | undefined): Topic | undefined {
  return opening?.topics?.find(
    ({ script, base }) => script === entry.script && base === entry.base,
  );
}

/** Returns the picture of the topic that an entry continues, if any. */
export function topicShow(entry: HistoryEntry, opening: Opening | undefined): Show | undefined {
  return ancestry(entry).flatMap((earlier) => topicOf(earlier, opening)?.show ?? [])[0];
}

/** The fields of `overrides` replace those that each step's diagram would show. */
export async function stepsOf(
  entry: HistoryEntry,
  { opening, beats, adapt, foldsWarnings }: StepOptions,
  overrides?: Show,
): Promise<PlayerStep[]> {
  const start = narrationStart(entry, opening);
  // A topic is one story, however many commands it takes.
  const interruptsTopic = ({ kind, to }: Step): boolean => {
    const owner = kind === 'outcome' && entryAt(entry, to);
    return owner && to < lastEvent(owner) && topicOf(owner, opening) !== undefined;
  };
  const narration = (await engine.narrate(entry.inputs, start)).filter(
    (step) => !interruptsTopic(step),
  );
  if (opening?.show) narration[0]!.show = opening.show;
  // Where a clock runs, only the reader or a topic opens the controller.
  const closed = beats !== undefined && !overrides?.controller?.length;
  const fetchScene = ({ from, to, show }: Pick<Step, 'from' | 'to' | 'show'>): Promise<Scene> =>
    engine.scene(entry.inputs, from, to, { ...show, ...overrides, closed });
  const recording = (): Recording | undefined => entry.recording.value;
  const adapted = adapt?.(narration) ?? narration;
  const steps = narratedSteps(adapted, recording, fetchScene, foldsWarnings);
  for (const [i, step] of adapted.entries()) {
    const { from, to } = step;
    steps[i]!.sceneAt = (event) =>
      fetchScene({ ...step, from: from < event && event < to ? from : event, to: event });
  }
  if (opening?.at !== start) return steps;
  const scene = opening.scene && !overrides ? opening.scene : steps[0]!.scene;
  const first = openingStep({ ...opening, slot: steps[0]!.slot }, scene, recording);
  first.sceneAt = steps[0]!.sceneAt!;
  return entry.parent ? [first, ...steps.slice(1)] : [first];
}
