// Decides what a reader does next. The full course leads from a lesson to its exercise, and the short
// path from lesson to lesson.

import type { RouteItem } from '../../gen/lesson.ts';
import type { Path, Progress } from '../../state/progress.ts';

export type Route = readonly RouteItem[];

export function hasShortPath(route: Route): boolean {
  return route.some((item) => item.short);
}

/** In a course without a short path, every item is on both paths. */
export function itemsOn(route: Route, path: Path): Route {
  return path === 'short' && hasShortPath(route) ? route.filter((item) => item.short) : route;
}

/** Returns a lesson's place among those on a path, from 1, or undefined if it is not on it. */
export function positionOn(
  route: Route,
  path: Path,
  id: string,
): { n: number; of: number } | undefined {
  const lessons = itemsOn(route, path).filter(({ kind }) => kind === 'lesson');
  const n = lessons.findIndex((item) => item.id === id) + 1;
  return n > 0 ? { n, of: lessons.length } : undefined;
}

/** Returns the items on a path that follow one, which need not be on it. */
export function itemsAfter(route: Route, path: Path, kind: RouteItem['kind'], id: string): Route {
  const index = route.findIndex((item) => item.kind === kind && item.id === id);
  if (index < 0) return [];
  const onPath = itemsOn(route, path);
  return route.slice(index + 1).filter((item) => onPath.includes(item));
}

/** A page has no progress to resume. */
function isDone({ kind, id }: RouteItem, { lessons, passed }: Progress): boolean {
  if (kind === 'page') return true;
  return kind === 'exercise' ? passed.includes(id) : lessons[id]?.completed === true;
}

/**
 * Returns where a reader left off, or undefined if they have not started or no lesson is left. After
 * the end of the path come the lessons that they skipped on it, and then the other lessons.
 */
export function resumeItem(route: Route, path: Path, progress: Progress): RouteItem | undefined {
  const last = route.find(({ kind, id }) => kind === 'lesson' && id === progress.last);
  if (!last) return undefined;
  const lessons = [...itemsOn(route, path), ...route].filter(({ kind }) => kind === 'lesson');
  return [last, ...itemsAfter(route, path, 'lesson', last.id), ...lessons].find(
    (item) => !isDone(item, progress),
  );
}
