// The links that a lesson offers in the share dialog.

import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { activeBranch, currentLesson } from '../../state/cursor.ts';
import { cursorFragment } from '../../state/location.ts';
import { type CopyAction, openShareDialog } from '../share/dialog.ts';
import { encodeRunLink } from '../share/run-link.ts';

function pageURL(query = ''): string {
  return location.origin + location.pathname + query;
}

function embedCode(title: string): string {
  const text = title.replace(/&/g, '&amp;').replace(/"/g, '&quot;');
  const url = pageURL('?embed=1') + cursorFragment();
  return `<iframe src="${url}" title="${text}" width="100%" height="640" loading="lazy"></iframe>`;
}

/** Returns a link that opens the active branch in the sandbox. */
async function sandboxURL(): Promise<string> {
  const { setup, seed, script, steps: events } = activeBranch.value!.recording.trace;
  const sandboxPath = `${pageConfig.home}sandbox/`;
  return (
    new URL(sandboxPath, location.href).href +
    (await encodeRunLink(
      { run: { setup: String(setup), seed, script } },
      events[events.length - 1]!.hash,
    ))
  );
}

export function shareLesson(): void {
  const lesson = currentLesson.value!;
  const copies: CopyAction[] = activeBranch.value
    ? [{ label: t('share.copySandbox'), text: sandboxURL }]
    : [
        { label: t('share.copyLink'), text: () => pageURL() + cursorFragment() },
        {
          label: t('share.copyHidden'),
          text: () => `${pageURL() + cursorFragment().replace('&h=1', '')}&h=1`,
        },
        { label: t('share.copyEmbed'), text: () => embedCode(lesson.title) },
      ];
  openShareDialog(lesson.id, copies);
}
