// Imports a progress file by merging it with what the browser has. Either all of it is saved or none.

import * as storage from '../../lib/storage.ts';
import { type MainPaths, mergeProgress } from '../../state/progress.ts';
import type { Entry } from '../exercise/catalog.ts';
import { mergeAssignments } from '../exercise/saved/assignments.ts';
import { formerEntry, loadParts, savedOwners } from '../exercise/saved/attempts.ts';
import { mergeCorrections } from '../exercise/saved/corrections.ts';
import {
  type LoadedWork,
  mergeAttempts,
  type Simulator,
  saveMerged,
} from '../exercise/saved/merge.ts';
import { mergeOwnership } from '../exercise/saved/namesakes.ts';
import { mergePracticeVariants } from '../exercise/saved/practice.ts';
import { mergeLastName } from '../exercise/saved/student.ts';

function workIn(file: storage.Source, entries: Entry[]): LoadedWork[] {
  return savedOwners(file).map(({ exercise: id, ...identity }) => {
    const entry = entries.find(({ exercise }) => exercise.id === id) ?? formerEntry(id);
    return { variant: { entry, identity }, parts: loadParts({ entry, identity }, file) };
  });
}

/** Nobody is asked, so where the two differ, the reader goes on with this browser's work. */
export async function importProgress(
  file: storage.Source,
  paths: MainPaths,
  entries: Entry[],
  simulator: Simulator,
): Promise<void> {
  const attempts = await mergeAttempts(workIn(file, entries), 'saved', simulator);
  storage.atomically(() => {
    mergeProgress(file, paths);
    mergeLastName(file);
    mergeAssignments(file);
    mergeCorrections(file);
    mergeOwnership(file);
    mergePracticeVariants(file);
    saveMerged(attempts);
  });
}
