// Shows the reader's progress on the home page and in the list of lessons, with a link to continue.

import { interpolate } from '../../lib/i18n.ts';
import {
  type MainPaths,
  type Path,
  type Progress,
  placeIn,
  placeIndex,
  savedProgress,
} from '../../state/progress.ts';
import { slot } from '../../ui/slot.ts';
import { itemsOn, type Route, resumeItem } from './route.ts';

const link = slot<HTMLAnchorElement>(document, 'resume');
const labels = link.dataset;
const route = JSON.parse(labels.route!) as Route;
export const mainPaths = JSON.parse(labels.mainPaths!) as MainPaths;

function describe(id: string, { lessons, passed }: Progress): string {
  const [steps, lesson] = [mainPaths[id]!, lessons[id]];
  if (passed.includes(id)) return labels.passed!;
  if (!lesson) return '';
  if (lesson.completed) return labels.finished!;
  const index = placeIndex(steps, lesson);
  if (index === steps.length) return labels.atSummary!;
  return interpolate(labels.position!, { n: index + 1, of: steps.length });
}

/** A lesson opens at the reader's place, or at its start once it is completed. */
function resumeFragment(id: string, { lessons }: Progress): string {
  const [steps, lesson] = [mainPaths[id]!, lessons[id]];
  if (!lesson || lesson.completed) return '';
  const { step, aside } = placeIn(steps, lesson);
  return `s=${aside ?? step}`;
}

/** Updates the page. Following the link makes `path` the reader's choice. */
export function showProgress(path: Path): void {
  const progress = savedProgress(mainPaths);
  for (const card of document.querySelectorAll<HTMLElement>('[data-lesson]')) {
    slot(card, 'progress').textContent = describe(card.dataset.lesson!, progress);
  }
  for (const mark of document.querySelectorAll<HTMLElement>('[data-completed]')) {
    mark.hidden = !progress.lessons[mark.dataset.completed!]?.completed;
  }
  for (const card of document.querySelectorAll<HTMLAnchorElement>('a[data-resumes]')) {
    card.hash = resumeFragment(card.dataset.resumes!, progress);
  }
  const item = resumeItem(route, path, progress);
  const onPath = itemsOn(route, path);
  const url = new URL(document.body.dataset.home + (item ?? onPath[0]!).href, location.href);
  // A reader who has finished the short path goes on to the rest of the course.
  const leavesPath = item && item.id !== progress.last && !onPath.includes(item);
  url.searchParams.set('path', leavesPath ? 'full' : path);
  if (item?.kind === 'lesson') url.hash = resumeFragment(item.id, progress);
  link.href = url.href;
  const label = item?.kind === 'exercise' ? labels.resumeExercise! : labels.resumeLesson!;
  link.textContent = item ? interpolate(label, { title: item.title }) : labels.start!;
  if (item) link.hidden = false;
}
