// The links that a lesson offers in the share dialog.

import type { Recording } from '../../engine/recording.ts';
import type { Lesson } from '../../gen/lesson.ts';
import { t } from '../../lib/i18n.ts';
import { pageConfig } from '../../lib/page-config.ts';
import { lessonEntry } from '../../state/lesson.ts';
import { player } from '../../state/player.ts';
import { type CopyAction, openShareDialog } from '../share/dialog.ts';
import { encodeRunLink } from '../share/run-link.ts';
import { stepFragment, unansweredFragment } from './location.ts';
import { mayShareDetour } from './try-it.ts';

const pageURL = location.origin + location.pathname;

function embedCode(title: string): string {
  const text = title.replace(/&/g, '&amp;').replace(/"/g, '&quot;');
  const url = `${pageURL}?embed=1#s=${lessonEntry.value?.anchor}`;
  return `<iframe src="${url}" title="${text}" width="100%" height="768" loading="lazy"></iframe>`;
}

async function sandboxURL({ trace }: Recording): Promise<string> {
  const run = { setup: String(trace.setup), seed: trace.seed, script: trace.script };
  const fragment = await encodeRunLink({ run }, trace.events.at(-1)?.hash ?? '');
  return new URL(`${pageConfig.home}sandbox/${fragment}`, pageURL).href;
}

/** The reader's own run can be reopened in the sandbox. A practice question has no link. */
function detourLinks(): CopyAction[] {
  const recording = player.steps.value.at(-1)?.recording?.();
  return recording ? [{ label: t('share.copySandbox'), text: () => sandboxURL(recording) }] : [];
}

function stepLinks(lesson: Lesson): CopyAction[] {
  return [
    { label: t('share.copyLink'), text: () => pageURL + stepFragment(false) },
    { label: t('share.copyHidden'), text: () => pageURL + unansweredFragment() },
    { label: t('share.copyEmbed'), text: () => embedCode(lesson.title) },
  ];
}

export async function shareLesson(lesson: Lesson): Promise<void> {
  player.pause();
  if (lessonEntry.value) openShareDialog(lesson.id, stepLinks(lesson));
  else if (await mayShareDetour()) openShareDialog(lesson.id, detourLinks());
}
