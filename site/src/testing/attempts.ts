// Fixtures for the tests of exercises.

import type { PartWork } from '../engine/client.ts';
import { emptyWork, type PartRecord, type Version } from '../features/exercise/rules/record.ts';

export const version: Version = { hash: 'current', engine: '2.0.0', release: 'v2' };

/** Returns a record whose attempts are at `version`, unless they say otherwise. */
export function partRecord(...attempts: Partial<PartWork>[]): PartRecord {
  return { version, attempts: attempts.map((work) => ({ ...emptyWork, ...version, ...work })) };
}
