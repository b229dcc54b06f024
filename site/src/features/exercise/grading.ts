// Has the simulator grade saved work, and saves what that work has earned.
//
// Every result from the grader must go through `grade`. It saves the attempt's best solution
// for grading, and its score for when the part has changed and the page can no longer replay it.

import * as engine from '../../engine/client.ts';
import { markPassed } from '../../state/progress.ts';
import { assignment, checking, terms } from './assignment.ts';
import { currentAttempts } from './rules/record.ts';
import { bestPoints, type Graded, withPoints } from './rules/scoring.ts';
import { loadRecord, updateAfter, type Variant } from './saved/attempts.ts';

/** A part, with the student's latest attempt. */
export interface GradedPart extends Graded {
  variant: Variant;
  part: string;
  /** The attempts that have ended, oldest first. */
  earlier: Graded[];
}

/** Returns the points that the page shows for a part. */
export function bestScore(current: GradedPart): number {
  const { variant, part, earlier } = current;
  return bestPoints(terms, loadRecord(variant, part), [...earlier, current]);
}

/** Grades an attempt and saves what it has earned, so that no score that was shown can be lost. */
export async function grade(
  variant: Variant,
  part: string,
  work: engine.PartWork,
  grader = engine.presentPart,
): Promise<Graded> {
  const pending = grader(variant.identity, variant.entry.exercise, part, work);
  const screen = await updateAfter(variant, part, pending, (record, result) =>
    withPoints(terms, record, { work, screen: result }),
  );
  return { work, screen };
}

export async function gradePart(variant: Variant, part: string): Promise<GradedPart> {
  const attempts = currentAttempts(loadRecord(variant, part));
  // Practice has no limit on attempts, and no use for the earlier ones.
  const relevant = assignment ? attempts : attempts.slice(-1);
  const earlier = await Promise.all(relevant.map((work) => grade(variant, part, work)));
  return { ...earlier.pop()!, variant, part, earlier };
}

/** Grades all saved work on an exercise, and records full marks in the reader's progress. */
export async function gradeVariant(variant: Variant): Promise<GradedPart[]> {
  const { id, parts } = variant.entry.exercise;
  const graded = await Promise.all(parts.map((part) => gradePart(variant, part.id)));
  const perfect = (part: GradedPart): boolean => bestScore(part) === part.screen.maxPoints;
  if (checking && graded.every(perfect)) markPassed(id);
  return graded;
}
