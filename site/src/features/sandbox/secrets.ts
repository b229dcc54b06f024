// Asks before commands that may hold a secret go to others, in a link or a file.

import { html } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { readTab, writeTab } from '../../lib/storage.ts';
import { historyEntries } from '../../session/session.ts';
import { confirmDialog } from '../../ui/dialog.ts';

/** Returns all that a link or a file can have of the session, including the branches that it has left. */
function sharedText(): string {
  const [root, ...entries] = historyEntries.value;
  const commands = entries.flatMap(({ script, followUp }) => [script, followUp]);
  return [root?.inputs.setup, root?.inputs.script, ...commands].join('\n');
}

/**
 * Returns the lines to ask about. The tab remembers them, because after a reload, the simulator no
 * longer knows the values that it has replaced, and so which lines repeat one.
 */
async function suspectLines(text: string): Promise<string[]> {
  const found = await engine.suspectLines(text);
  const known = new Set([...readTab('sandbox.suspects').split('\n'), ...found].filter(Boolean));
  if (found.length > 0) writeTab('sandbox.suspects', [...known].join('\n'));
  return [...new Set(text.split('\n').map((line) => line.trim()))].filter((line) =>
    known.has(line),
  );
}

historyEntries.subscribe(() => {
  const text = sharedText();
  // If the simulator fails, the page says so, and Share asks it again.
  if (text.includes('(redacted-')) suspectLines(text).catch(() => undefined);
});

/** Reports whether the session has no line that may hold a secret, or the reader agrees to share those. */
export async function mayShare(): Promise<boolean> {
  const lines = await suspectLines(sharedText());
  if (lines.length === 0) return true;
  const question = html`<p>${t('sandbox.suspect', { count: lines.length })}</p>
    <pre class="suspect-lines" tabindex="0">${lines.join('\n')}</pre>`;
  return confirmDialog(t('sandbox.suspectTitle'), question, t('sandbox.shareAnyway'));
}
