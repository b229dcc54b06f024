// The pace of continuous playback. The steps of a burst follow one another within milliseconds, so a
// reader gets only their titles, and the time to read each one.

import { type Beat, type PlayerStep, readingTimeMs } from './player.ts';

type Step = Pick<PlayerStep, 'title' | 'kind' | 'main'>;

/** A step that is nearer than this, in virtual time, can be in the very next beat. */
export const burstMs = 2000;

/** Reports whether playback will move on from a step. Only a command or another outcome displaces an outcome. */
export function isPassing(steps: readonly Step[], index: number): boolean {
  const isOutcome = steps[index]?.kind === 'outcome';
  return steps.some(({ main, kind }, i) => i > index && main && !(isOutcome && kind === 'event'));
}

export class Pace<S extends Step> {
  /** How much longer the latest step takes to read. */
  private unreadMs = 0;
  /** Returns what the page shows of a step in passing. */
  private readonly textOf: (step: S) => string;

  constructor(textOf: (step: S) => string) {
    this.textOf = textOf;
  }

  /**
   * Prolongs the beat that follows event `after`, if the next step would otherwise come too soon. An
   * outcome appears at the end of its beat, so it is such a step too.
   */
  apply(beat: Beat, after: number, steps: readonly S[]): Beat {
    const reached = steps.filter(({ main }) => main && after < main.event && main.event <= beat.to);
    const outcome = reached.at(-1)?.kind === 'outcome' ? reached.pop() : undefined;
    const latest = reached.at(-1);
    const next = steps.find(({ main }) => main && main.event > beat.to);
    const isNextNear = next !== undefined && next.main!.timeMs - beat.timeMs < burstMs;
    if (latest) this.unreadMs = readingTimeMs(this.textOf(latest));
    // A step that follows a silence is not shown during its beat, which leaves all of it to read.
    const delayMs = outcome && latest && beat.silenceMs > 0 ? this.unreadMs : 0;
    const isLast = outcome ? delayMs === 0 : isNextNear;
    const durationMs = Math.max(beat.scene.durationMs ?? 0, isLast ? this.unreadMs : 0);
    const paced = { ...beat, scene: { ...beat.scene, durationMs } };
    if (!outcome) {
      this.unreadMs -= durationMs;
      return paced;
    }
    const readingMs = readingTimeMs(this.textOf(outcome));
    const holdMs = isNextNear ? readingMs : 0;
    this.unreadMs = readingMs - holdMs;
    return { ...paced, outcome: { delayMs, holdMs } };
  }
}
