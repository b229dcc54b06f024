// Asks before commands that may hold a secret go to others, in a link or a file.

import { html } from 'lit-html';
import * as engine from '../../engine/client.ts';
import { t } from '../../lib/i18n.ts';
import { historyEntries } from '../../session/session.ts';
import { confirmDialog } from '../../ui/dialog.ts';

/** Returns all that a link or a file can have of the session, including the branches that it has left. */
function sharedText(): string {
  const [root, ...entries] = historyEntries.value;
  const commands = entries.flatMap(({ script, followUp }) => [script, followUp]);
  return [root?.inputs.setup, root?.inputs.script, ...commands].join('\n');
}

/** Reports whether the session has no line that may hold a secret, or the reader agrees to share those. */
export async function mayShare(): Promise<boolean> {
  const lines = [...new Set(await engine.suspectLines(sharedText()))];
  if (lines.length === 0) return true;
  const question = html`<p>${t('sandbox.suspect', { count: lines.length })}</p>
    <pre class="suspect-lines" tabindex="0">${lines.join('\n')}</pre>`;
  return confirmDialog(t('sandbox.suspectTitle'), question, t('sandbox.shareAnyway'));
}
