// Prints the simulated cluster's state in a canonical form, so that tests can compare it with the
// Go implementation's.

import type { StateDocument } from '../engine/document.ts';

/** Returns one line per leaf, in key order: the path and the value, both as JSON. */
export function dumpDocument(doc: StateDocument): string {
  const lines: string[] = [];
  const visit = (node: object, parentPath: string[]): void => {
    for (const [key, child] of Object.entries(node).sort(([a], [b]) => (a < b ? -1 : 1))) {
      const path = [...parentPath, key];
      if (doc.get(path) === undefined) visit(child, path);
      else lines.push(`${JSON.stringify(path)} ${JSON.stringify(child)}`);
    }
  };
  visit(doc.state, []);
  return lines.join('\n');
}
