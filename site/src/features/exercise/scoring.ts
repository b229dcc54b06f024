// Grades saved work, and decides how much of the result the student may know.

import * as engine from '../../engine/client.ts';
import type { Item, Screen } from '../../gen/exercise.ts';
import { markPassed } from '../../state/progress.ts';
import { assignment, attemptLimit, checking } from './assignment.ts';
import { loadAttempts, type Variant } from './storage.ts';

/** An attempt and its results. */
export interface Graded {
  /** The work that `screen` was computed from. */
  work: engine.PartWork;
  screen: Screen;
}

/** A part, with the student's latest attempt. */
export interface GradedPart extends Graded {
  variant: Variant;
  part: string;
  /** The attempts that have ended, oldest first. */
  earlier: Graded[];
}

export function isGoal({ control }: Item): boolean {
  return control === 'goal' || control === 'constraint';
}

/** Reports whether checking a part uses up one of a limited number of attempts. */
export function isLimited({ hasQuestions }: Screen): boolean {
  return assignment !== undefined && checking && hasQuestions;
}

/** Practice lets a student correct an answer after seeing it, but that does not solve the part. */
export function sawAnswers({ work }: Graded): boolean {
  return !assignment && work.checked;
}

/** Returns the best score that the student may know. Unchecked answers would count on top of it. */
export function bestPoints(attempts: Graded[]): number {
  const known = (attempt: Graded): number => {
    const { screen, work } = attempt;
    if (work.passingCode) return screen.maxPoints; // code runs only when the student tests it
    const secret = isLimited(screen) && !work.checked;
    return screen.points - (secret || sawAnswers(attempt) ? screen.answerPoints : 0);
  };
  return Math.max(...attempts.slice(0, attemptLimit).map(known));
}

export async function grade(
  { identity, entry }: Variant,
  part: string,
  work: engine.PartWork,
): Promise<Graded> {
  return { work, screen: await engine.presentPart(identity, entry.exercise, part, work) };
}

export async function gradePart(variant: Variant, part: string): Promise<GradedPart> {
  const attempts = loadAttempts(variant, part);
  // Practice has no limit on attempts, and no use for the earlier ones.
  const relevant = assignment ? attempts : attempts.slice(-1);
  const earlier = await Promise.all(relevant.map((work) => grade(variant, part, work)));
  return { ...earlier.pop()!, variant, part, earlier };
}

/** Grades all saved work on an exercise, and records full marks in the reader's progress. */
export async function gradeVariant(variant: Variant): Promise<GradedPart[]> {
  const { id, parts } = variant.entry.exercise;
  const graded = await Promise.all(parts.map((part) => gradePart(variant, part.id)));
  const perfect = (part: GradedPart): boolean =>
    bestPoints([...part.earlier, part]) === part.screen.maxPoints;
  if (checking && graded.every(perfect)) markPassed(id);
  return graded;
}
