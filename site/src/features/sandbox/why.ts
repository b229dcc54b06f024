// Answers "Why?" for a value with the titles of the narrated steps that its causes pass through.

import { lastWriteTo, pathFromRootCause } from '../../engine/causes.ts';
import type { Recording } from '../../engine/recording.ts';
import type { Step } from '../../gen/diagram.ts';

const maxReasons = 8;

/**
 * Returns an event and all its causes since the command behind it, oldest first. The shortest path
 * alone would skip decisions, such as an election, that a beginner needs to hear about.
 */
function allCauses(recording: Recording, event: number): number[] {
  const root = pathFromRootCause(recording, event)[0] ?? event;
  const found = new Set([event]);
  for (const i of found) {
    for (const cause of recording.event(i)?.causes ?? []) if (cause >= root) found.add(cause);
  }
  return [...found].sort((a, b) => a - b);
}

/** Returns the titles, oldest first, or none if the value has not changed up to event `at`. */
export function reasons(recording: Recording, steps: Step[], path: string[], at: number): string[] {
  const writer = lastWriteTo(recording, path, at);
  if (!writer) return [];
  const causes = allCauses(recording, writer.index);
  const titles: string[] = [];
  let next = 0;
  for (const { to, title } of steps) {
    const first = next;
    while (next < causes.length && causes[next]! <= to) next++;
    if (next > first && title !== titles.at(-1)) titles.push(title);
  }
  return titles.length > maxReasons ? [titles[0]!, '…', ...titles.slice(2 - maxReasons)] : titles;
}
