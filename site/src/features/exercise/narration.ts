// Adapts the automatic narration to an exercise: it must show the evidence but not the answer.
// Until a part is revealed, its steps are built from the fields that may be shown, and never copied
// whole, so a field that the narration gains stays hidden.

import type { NarratedStep } from '../../engine/client.ts';
import type { Problem, Show } from '../../gen/diagram.ts';
import type { Screen } from '../../gen/exercise.ts';
import { t } from '../../lib/i18n.ts';
import { plainText } from '../player/authored.ts';

/** A step with events also keeps what it needs to animate them. */
function withEvidence(step: NarratedStep, evidence: Show | undefined): NarratedStep {
  if (!evidence) return step;
  const automatic: Show = step.from === step.to ? {} : step.show;
  const show = { ...automatic, ...evidence };
  // If all parts of the controller are in view, the narration still chooses which to expand.
  if (evidence.controller?.includes('*')) {
    show.controller = [...evidence.controller, ...(automatic.controller ?? [])];
  }
  return { ...step, show };
}

/** Returns a step's place in the run and its picture, without any words. */
function picture(step: NarratedStep): Omit<NarratedStep, 'title' | 'text'> {
  const { kind, from, to, mainEvent, timeMs, slot, show } = step;
  return { kind, from, to, mainEvent, timeMs, slot, show };
}

/** Reports whether any of a part's allowed commands can be given by clicking in the picture. */
export function hasMenus(commands: string[]): boolean {
  return commands.some((command) => /^(broker|client|hold)\b/.test(command));
}

/** Says how to work on a part. */
function instructions({ commands, program, items }: Screen): string {
  if (commands?.some((command) => command.startsWith('client'))) return t('exercise.howTo.client');
  if (commands) return t(hasMenus(commands) ? 'exercise.howTo.act' : 'exercise.howTo.type');
  if (program) return t('exercise.howTo.program');
  return t(items.some((item) => item.brokers) ? 'exercise.howTo.select' : 'exercise.howTo.predict');
}

/** Returns the step that hands over to the student. */
function opening(screen: Screen, step: NarratedStep): NarratedStep {
  const title = t(screen.commands || screen.program ? 'exercise.yourTurn' : 'exercise.question');
  return { ...picture(step), title, text: [instructions(screen)] };
}

/**
 * Explains a problem only if all of its causes follow the event `handover`, which makes it the
 * student's own doing. Any other is theirs to diagnose, so it has only its symptom.
 */
function visibleProblem(problem: Problem, handover: number): Problem {
  const { severity, title, cause = '', text, why = [], hasMore = false } = problem;
  const isOwn = why.length > 0 && why.every(({ event }) => event > handover);
  return isOwn ? { severity, title, cause, text, why, hasMore } : { severity, title, text: '' };
}

function visibleStep(step: NarratedStep, handover: number): NarratedStep {
  const { title, text, log = [] } = step;
  const problems = (step.problems ?? []).map((problem) => visibleProblem(problem, handover));
  return { ...picture(step), title, text, log, problems };
}

/** Appends a step that reports the effects of the student's wrong leader choices. */
export function withOutcome({ items }: Screen, steps: NarratedStep[]): NarratedStep[] {
  const last = picture(steps.at(-1)!);
  const text = items.flatMap(({ effect, met }) => (effect && !met ? plainText(effect) : []));
  return [
    ...steps,
    { ...last, kind: 'state', from: last.to, title: t('exercise.moves.outcome'), text },
  ];
}

export function adaptNarration(
  screen: Screen,
  revealed: boolean,
  narration: NarratedStep[],
): NarratedStep[] {
  const steps = narration.map((step) => withEvidence(step, screen.show));
  if (revealed) return steps;
  if (screen.kind === 'incident') return [];
  const handover = screen.ends[0]!;
  // The student can still go back to the opening after a command.
  const invitation =
    screen.ends.length > 1
      ? steps.find(({ from, to }) => from === handover && to === handover)
      : steps.at(-1);
  return steps.map((step) =>
    step === invitation ? opening(screen, step) : visibleStep(step, handover),
  );
}
