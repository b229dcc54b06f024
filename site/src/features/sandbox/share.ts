// Shares a sandbox run as a link or a script, and opens such links.

import { downloadText } from '../../lib/download.ts';
import { t } from '../../lib/i18n.ts';
import { notice } from '../../state/notice.ts';
import { openShareDialog } from '../share/dialog.ts';
import { decodeRunLink, encodeRunLink } from '../share/run-link.ts';
import {
  currentEntry,
  type HistoryEntry,
  historyEntries,
  restoreHistory,
  serializeHistory,
  startSimulation,
} from './history.ts';

/** Longer links break in email and chat. */
const maxURLLength = 1800;

function finalHash(entry: HistoryEntry): string {
  return entry.recording.event(entry.recording.length - 1)?.hash ?? '';
}

export function sandboxFragment(
  entry: HistoryEntry,
  history = serializeHistory(),
): Promise<string> {
  return encodeRunLink(
    history
      ? {
          run: historyEntries.value[0]!.inputs,
          history,
          current: historyEntries.value.indexOf(entry),
        }
      : { run: entry.inputs },
    finalHash(entry),
  );
}

/**
 * Replays the linked run and warns if it ends in a different state. Returns whether it was
 * opened.
 */
export async function openSandboxLink(hash: string): Promise<boolean> {
  const params = new URLSearchParams(hash.replace(/^#/, ''));
  if (!params.has('k')) return false;
  const linked = await decodeRunLink(params);
  if (!linked) {
    notice.value = t('sandbox.badLink');
    return false;
  }
  if (
    !(await (linked.history
      ? restoreHistory(linked.run, linked.history, linked.current!)
      : startSimulation(linked.run)))
  ) {
    return false;
  }
  const have = currentEntry.value ? finalHash(currentEntry.value) : '';
  const want = params.get('c') ?? '';
  if (want !== '' && want !== have) notice.value = t('sandbox.differs', { want, have });
  return true;
}

/** Opens the share dialog. A link that is too long drops the history, or else is not offered. */
export async function shareSandbox(entry: HistoryEntry): Promise<void> {
  const page = location.href.replace(/#.*/, '');
  const fullURL = page + (await sandboxFragment(entry));
  const url =
    fullURL.length > maxURLLength
      ? page + (await encodeRunLink({ run: entry.inputs }, finalHash(entry)))
      : fullURL;
  const tooLong = url.length > maxURLLength;
  if (!tooLong) history.replaceState(null, '', url);
  openShareDialog('sandbox', tooLong ? [] : [{ label: t('sandbox.copyLink'), text: () => url }], {
    message: lengthWarning(fullURL, url, tooLong),
    files: [
      [
        t('sandbox.saveScript'),
        () => {
          downloadText('sandbox.txt', entry.inputs.setup + entry.inputs.script);
        },
      ],
    ],
  });
}

function lengthWarning(fullURL: string, url: string, tooLong: boolean): string {
  if (tooLong) return t('sandbox.tooLong');
  if (url === fullURL) return '';
  return t('sandbox.branchOnly');
}
