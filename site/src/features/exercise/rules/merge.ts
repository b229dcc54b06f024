// Merges the attempts in a submission file with those in this browser. Neither side loses points.

import type { PartWork } from '../../../engine/client.ts';
import type { Screen } from '../../../gen/exercise.ts';
import { distinct, higherScore, sameSolution } from './kept.ts';
import { emptyWork } from './record.ts';

/** An attempt from the file, and the one on the same variant in this browser, which may be empty. */
export interface Pair {
  loaded: PartWork;
  saved: PartWork;
  /** Where the merged attempt goes in the record. */
  index: number;
  /** Whether they are at the current version of the part, the only one that this page can grade. */
  isCurrent: boolean;
}

/** Grades work on the current version of the part. */
type Grader = (work: PartWork) => Promise<Pick<Screen, 'answerPoints'>>;

/** `currentHash` is undefined if the part has been removed. */
export function pairAttempts(
  saved: PartWork[],
  inFile: Partial<PartWork>[],
  currentHash: string | undefined,
): Pair[] {
  let end = saved.length;
  return inFile.map((fields) => {
    const loaded = { ...emptyWork, ...fields };
    const found = saved.findIndex(({ hash, draw }) => hash === loaded.hash && draw === loaded.draw);
    const index = found < 0 ? end++ : found;
    return {
      loaded,
      saved: saved[index] ?? emptyWork,
      index,
      isCurrent: loaded.hash === currentHash,
    };
  });
}

export function hasAnswersOf(work: PartWork, other: PartWork): boolean {
  return Object.entries(other.answers).every(([id, answer]) => work.answers[id] === answer);
}

/** Code may give way only if it can be tested first, because the grader also counts untested code. */
export function replacesCode({ saved, loaded, isCurrent }: Pair): boolean {
  return isCurrent && saved.code !== '' && loaded.code !== '' && saved.code !== loaded.code;
}

/** Reports whether loading needs consent. That must not depend on whether an unchecked answer is right. */
export function conflicts(pair: Pair): boolean {
  const { saved, loaded } = pair;
  return (
    (loaded.commands.length > 0 && saved.commands.some((line, i) => loaded.commands[i] !== line)) ||
    (loaded.checked && !saved.checked && !hasAnswersOf(loaded, saved)) ||
    replacesCode(pair)
  );
}

/** Returns the IDs of the questions that have two different unchecked answers. */
export function contestedAnswers({ saved, loaded }: Pair): string[] {
  if (saved.checked || loaded.checked) return [];
  return Object.keys(loaded.answers).filter(
    (id) => saved.answers[id] && saved.answers[id] !== loaded.answers[id],
  );
}

/**
 * If the file's answers were checked, the attempt has ended and the better set counts. Unchecked ones
 * cannot be compared without giving them away, so the student has chosen the file's for an open attempt.
 */
async function chooseAnswers(pair: Pair, grade: Grader): Promise<PartWork['answers']> {
  const { saved, loaded, isCurrent } = pair;
  if (!loaded.checked)
    return saved.checked ? saved.answers : { ...saved.answers, ...loaded.answers };
  if (hasAnswersOf(loaded, saved)) return loaded.answers;
  const points = async (work: PartWork): Promise<number | undefined> => {
    if (isCurrent) return (await grade(work)).answerPoints;
    return work.checked ? work.shown?.answers : undefined;
  };
  const [here, inFile] = [await points(saved), await points(loaded)];
  if (here === undefined || inFile === undefined) return saved.answers;
  return inFile > here || (inFile === here && !saved.checked) ? loaded.answers : saved.answers;
}

/** Keeps whatever either side has earned, and replaced commands, which may not have been graded yet. */
export async function combine(pair: Pair, grade: Grader): Promise<PartWork> {
  const { saved, loaded } = pair;
  const answers = await chooseAnswers(pair, grade);
  const commands = loaded.commands.length > 0 ? loaded.commands : saved.commands;
  const isReplaced =
    saved.commands.length > 0 && !sameSolution({ commands }, { commands: saved.commands });
  const loadedScore =
    loaded.shown && answers !== loaded.answers ? { ...loaded.shown, answers: 0 } : loaded.shown;
  return {
    // The attempt names the release with which it first earned points.
    ...(saved.checked || saved.kept.length > 0 ? saved : loaded),
    checked: saved.checked || loaded.checked,
    answers,
    commands,
    code: replacesCode(pair) ? loaded.code : saved.code || loaded.code,
    kept: distinct([
      ...(isReplaced ? [{ commands: saved.commands }] : []),
      ...loaded.kept,
      ...saved.kept,
    ]),
    shown: higherScore(loadedScore, saved.shown),
  };
}
