// Entry point of a lesson page. Playing a lesson needs only its JSON file. The simulator loads after
// the first paint, and traces load when the reader asks for details.

import { mount, showStartupError } from '../app/start.ts';
import { startWorkers } from '../app/workers.ts';
import { initTaskCue } from '../features/lesson/cue.ts';
import { buildEntries } from '../features/lesson/entries.ts';
import { lessonLayout } from '../features/lesson/layout.ts';
import { syncLocation } from '../features/lesson/location.ts';
import { shareLesson } from '../features/lesson/share.ts';
import { initSliders } from '../features/lesson/slider.ts';
import { trackProgress } from '../features/lesson/storage.ts';
import { restorePresenterMode } from '../features/presenter/mode.ts';
import { initSpeakerNotes } from '../features/presenter/notes.ts';
import { initPolls, initSlides } from '../features/presenter/poll.ts';
import { followLinkedPath } from '../features/route/path.ts';
import { setShareHandler } from '../features/share/action.ts';
import { initEmbedding } from '../features/share/embed.ts';
import type { Lesson } from '../gen/lesson.ts';
import { fetchJSON } from '../lib/fetch.ts';
import { loadUIStrings } from '../lib/messages.ts';
import { isEmbedded, pageConfig } from '../lib/page-config.ts';
import { currentLesson, openLesson } from '../state/lesson.ts';
import { notice, showError } from '../state/notice.ts';
import { requireSupportedBrowser } from '../ui/load-failure.ts';
import { restoreTheme } from '../ui/theme.ts';

async function main(): Promise<void> {
  restoreTheme();
  requireSupportedBrowser();
  followLinkedPath();
  const [lesson] = await Promise.all([fetchJSON<Lesson>(pageConfig.lesson), loadUIStrings()]);
  openLesson(lesson, buildEntries(lesson));
  // A link's slider value must go to the presenter's slider, not to the one with their own guess.
  if (!isEmbedded) restorePresenterMode();
  const linkNotice = syncLocation();
  if (!isEmbedded) initSlides();
  trackProgress();
  setShareHandler(() => shareLesson(lesson).catch(showError));
  initTaskCue();
  initSliders();
  await mount(() => lessonLayout(currentLesson.value!));
  // Screen readers announce changes to an alert, but not reliably the text that it starts with.
  notice.value ||= linkNotice;
  if (isEmbedded) {
    initEmbedding();
    return;
  }
  initPolls();
  initSpeakerNotes();
  startWorkers();
}

main().catch(showStartupError);
