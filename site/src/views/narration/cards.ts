// Arranges the problems of an outcome by what matters now. The simulator ranks them by the harm that
// they have done, which puts a finished outage before a warning that still holds.

import type { Problem } from '../../gen/diagram.ts';

export interface Card {
  problem: Problem;
  /** The problem's position in the simulator's ranking, which identifies it within its step. */
  rank: number;
  /** The cause that it shares with the cards that follow, if it is the first of them. */
  heading: string;
  /** Whether only its title shows until the reader opens it. */
  isFolded: boolean;
}

/** With this many continuing problems, the result below them would be out of view on a laptop. */
const minCardsToFold = 3;

/**
 * Returns the cards that go before the result, critical ones first, and the finished ones that go
 * after it.
 */
export function arrangeCards(
  problems: Problem[],
  foldsWarnings: boolean,
): { continuing: Card[]; finished: Card[] } {
  const withSeverity = (wanted: Problem['severity']): Problem[] =>
    problems.filter(({ severity }) => severity === wanted);
  const continuing = [...withSeverity('critical'), ...withSeverity('warning')];
  const isCrowded = foldsWarnings && continuing.length >= minCardsToFold;
  const cards = [...continuing, ...withSeverity('ended')].map((problem, i, ordered) => ({
    problem,
    rank: problems.indexOf(problem),
    heading: problem.cause === ordered[i - 1]?.cause ? '' : (problem.cause ?? ''),
    isFolded: isCrowded && i > 0 && problem.severity === 'warning',
  }));
  return {
    continuing: cards.slice(0, continuing.length),
    finished: cards.slice(continuing.length),
  };
}
