// Picks and shortens the steps of the simulator's narration that become the home page's captions.

import { burstMs } from '../../engine/pace.ts';
import type { NarratedStep } from '../../gen/api.ts';

/**
 * Tells of the worst problem, and then of its cause or, once it has ended, of what has changed.
 * `now` describes the cluster later, and keeps the numbers of a problem that continues up to date.
 */
function shortenOutcome(step: NarratedStep, now: NarratedStep | undefined): NarratedStep {
  const { problems = [], text } = step;
  const [worst] = problems;
  if (!worst || problems.every(({ severity }) => severity === 'ended'))
    return { ...step, title: text.join(' '), text: [] };
  if (worst.severity === 'ended' && text.length > 0)
    return { ...step, title: worst.title, text: text.slice(0, 1) };
  const latest = (worst.severity !== 'ended' && now?.problems?.[0]) || worst;
  return { ...step, title: latest.title, text: [`${latest.cause ?? ''} ${latest.text}`.trim()] };
}

/** Keeps the commands, milestones and outcomes. Each has one paragraph, unless it is part of a burst. */
export function excerpt(narration: NarratedStep[]): NarratedStep[] {
  const steps = narration.filter(({ kind, milestone }) => kind !== 'event' || milestone);
  return steps.map((step, i) => {
    const next = steps[i + 1];
    const now = next?.kind === 'state' ? next : undefined;
    if (step.kind === 'outcome') return { ...shortenOutcome(step, now), problems: [] };
    const isInBurst = next !== undefined && next.timeMs - step.timeMs < burstMs;
    return { ...step, text: isInBurst ? [] : step.text.slice(0, 1), problems: [] };
  });
}
