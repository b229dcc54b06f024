// Shares the reader's simulation as a link to the sandbox, or as a script.

import * as engine from '../../engine/client.ts';
import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { type HistoryEntry, lastEvent, loadRecording, serialize } from '../../session/history.ts';
import { currentEntry, enqueue, historyEntries } from '../../session/session.ts';
import { showError } from '../../state/notice.ts';
import { openShareDialog } from '../share/dialog.ts';
import { encodeRunLink } from '../share/run-link.ts';
import { setAddress } from './address.ts';
import { mayShare } from './secrets.ts';

/** Longer links break in email and chat. */
const maxURLLength = 1800;

/** Returns the hash of the state at the end of an entry, or "" until its trace has loaded. */
export function finalHash(entry: HistoryEntry): string {
  return entry.recording.value?.event(lastEvent(entry))?.hash ?? '';
}

/** Returns a URL fragment that restores the whole history. */
export function historyFragment(): Promise<string> {
  const entries = historyEntries.value;
  const linked = { run: entries[0]!.inputs, history: serialize(entries) };
  return encodeRunLink(linked, finalHash(entries.at(-1)!));
}

export function saveScript({ inputs }: HistoryEntry): void {
  engine.scriptFile(inputs).then((text) => downloadText('sandbox.txt', text), showError);
}

/** A link that would be too long drops the history, or else is not offered. */
async function shareEntry(entry: HistoryEntry): Promise<void> {
  if (entry.inputs.tree) {
    openShareDialog('sandbox', [], {
      filesNote: `${t('diagnosis.noLink')} ${t('diagnosis.traceNote')}`,
    });
    return;
  }
  await loadRecording(entry);
  const page = new URL(`${pageConfig.home}sandbox/`, location.href).href;
  const fullURL = page + (await historyFragment());
  const shortURL = page + (await encodeRunLink({ run: entry.inputs }, finalHash(entry)));
  const url = [fullURL, shortURL].find(({ length }) => length <= maxURLLength);
  if (url && pageConfig.name === 'sandbox') setAddress(new URL(url).hash);
  openShareDialog('sandbox', url ? [{ label: t('sandbox.copyLink'), text: () => url }] : [], {
    message: url === fullURL ? '' : t(url ? 'sandbox.withoutHistory' : 'sandbox.tooLong'),
    files: [[t('sandbox.saveScript'), () => saveScript(entry)]],
  });
}

export function shareSession(): void {
  // The queue waits for the answer, so that nothing can be added to what the reader has seen.
  void enqueue(async () => {
    const entry = currentEntry.value;
    if (entry && (await mayShare())) await shareEntry(entry);
  });
}
