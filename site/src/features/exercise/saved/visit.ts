// A visit is the time for which a tab can be sure who is working in it. It lasts while homework is on the
// screen and in use, and the student's confirmation of their name ends with it. Times are as in Date.now.

import * as storage from '../../../lib/storage.ts';
import { unconfirmName } from './student.ts';

export const idleLimit = 30 * 60 * 1000;

const leftKey = 'exercise.left';
const followedKey = 'exercise.followed';

let lastActivity = 0;

/**
 * Continues the visit if this page has directly replaced a homework page, and ends it otherwise.
 *
 * A browser unloads a page only after the navigation away from it has started. If homework was left any
 * earlier, the tab has shown something else in between, or has been closed and restored. A duplicate of
 * a tab has no such time at all, because the original has not been left.
 *
 * `openedURL` is the page's address, except after a reload, Back or Forward. Unless a link in the
 * previous page led there, someone has pasted it or chosen a bookmark, which also ends the visit.
 */
export function arrive(navigationStart: number, now: number, openedURL?: string): void {
  const left = Number(storage.readTab(leftKey));
  const isPasted = openedURL !== undefined && openedURL !== storage.readTab(followedKey);
  storage.writeTab(leftKey, '');
  storage.writeTab(followedKey, '');
  if (left < navigationStart || left > now || isPasted) unconfirmName();
  lastActivity = now;
}

/** Offers the visit to the page that replaces this one. `followedURL` is the link that was clicked, if any. */
export function leave(now: number, followedURL = ''): void {
  endIfIdle(now);
  storage.writeTab(followedKey, followedURL);
  storage.writeTab(leftKey, String(now));
}

/** Ends the visit if the student has been away for too long, and reports whether it did. */
export function endIfIdle(now: number): boolean {
  return now - lastActivity >= idleLimit && unconfirmName();
}

/** Prolongs the visit, unless it is too late: timers do not run while a computer sleeps. */
export function noteActivity(now: number): boolean {
  const isInTime = !endIfIdle(now);
  lastActivity = now;
  return isInTime;
}
