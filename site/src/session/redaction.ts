// Tells the reader that the simulator has replaced the secrets in a script.

import { t } from '../lib/i18n.ts';

export function redactionNote(lines: number[]): string {
  const key = lines.length === 1 ? 'sandbox.redactedLine' : 'sandbox.redactedLines';
  return t(key, { lines: lines.join(', ') });
}
