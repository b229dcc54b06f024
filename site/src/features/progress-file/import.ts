// Connects an import to the course's exercises and the simulator. The list of lessons loads it on demand.

import * as engine from '../../engine/client.ts';
import { startOnDemand } from '../../engine/on-demand.ts';
import { fetchJSON } from '../../lib/fetch.ts';
import type { Source } from '../../lib/storage.ts';
import type { MainPaths } from '../../state/progress.ts';
import type { Entry } from '../exercise/catalog.ts';
import type { Simulator } from '../exercise/saved/merge.ts';
import { importProgress } from './merge.ts';

/** Only conflicting work needs the simulator, so most imports do not wait for its download. */
const simulator: Simulator = {
  presentPart(...request) {
    startOnDemand();
    return engine.presentPart(...request);
  },
  testCode(...request) {
    startOnDemand();
    return engine.testCode(...request);
  },
};

export async function importFile(
  file: Source,
  paths: MainPaths,
  exercisesURL: string,
): Promise<void> {
  await importProgress(file, paths, await fetchJSON<Entry[]>(exercisesURL), simulator);
}
