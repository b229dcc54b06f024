// Tells the reader that the simulator has replaced the secrets in a script.

import { t } from '../lib/i18n.ts';

/** Names the lines, unless the script is a single command. */
export function redactionNote(lines: number[], script: string): string {
  if (!script.trim().includes('\n')) return t('sandbox.redactedCommand');
  const key = lines.length === 1 ? 'sandbox.redactedLine' : 'sandbox.redactedLines';
  return t(key, { lines: lines.join(t('sandbox.lineSeparator')) });
}
