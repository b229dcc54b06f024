// Entry point of a lesson's handout ("Read as one page"). It plays recorded scenes, and needs no simulator.

import { initStaticPage } from '../app/static-page.ts';
import { playInView } from '../features/handout/autoplay.ts';
import { initCompletion } from '../features/handout/completion.ts';
import { Figure } from '../features/handout/figure.ts';
import { fetchRuns } from '../features/lesson/slider-state.ts';
import { chosenPath, followLinkedPath } from '../features/route/path.ts';
import { itemsAfter } from '../features/route/route.ts';
import type { Lesson } from '../gen/lesson.ts';
import { fetchJSON } from '../lib/fetch.ts';
import { addCatalog, type Catalog, t } from '../lib/i18n.ts';
import { appRoot, pageConfig } from '../lib/page-config.ts';
import { showLoadFailure } from '../ui/load-failure.ts';

/** The page comes with the next lesson of the full course, which the reader's path may skip. */
function linkToNextLesson({ route, id }: Lesson): void {
  const ahead = itemsAfter(route, chosenPath.value, 'lesson', id);
  const { kind, href, title } = ahead.find((item) => item.kind !== 'exercise')!;
  for (const link of appRoot.querySelectorAll<HTMLAnchorElement>('[rel=next]')) {
    link.href = pageConfig.home + href + (kind === 'lesson' ? 'text/' : '');
    link.textContent = t(`route.next.${kind}`, { title });
  }
}

async function main(): Promise<void> {
  const [lesson, strings] = await Promise.all([
    fetchJSON<Lesson>(pageConfig.lesson),
    fetchJSON<Catalog>(pageConfig.uiStrings),
  ]);
  addCatalog(strings);
  linkToNextLesson(lesson);
  initCompletion(lesson);
  const runs = await Promise.all(lesson.steps.map(({ slider }) => slider && fetchRuns(slider)));
  const figures = [...appRoot.querySelectorAll<HTMLElement>('.handout-step > figure')].map(
    (element, i) => new Figure(element, lesson.steps[i]!, runs[i]),
  );
  // The figures have moved the linked step.
  document.querySelector(':target')?.scrollIntoView();
  playInView(figures);
}

initStaticPage();
followLinkedPath();
// If a download fails, the captions still describe the figures.
main().catch(showLoadFailure);
