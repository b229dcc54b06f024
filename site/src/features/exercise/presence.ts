// Follows the page's lifecycle and the student's input, to notice when someone else may have taken over.

import { unconfirmName } from './saved/student.ts';
import { arrive, endIfIdle, leave, noteActivity } from './saved/visit.ts';

/** A page in the back/forward cache is not told when the navigation back to it started. */
const longestRestore = 500; // ms

const activityEvents = ['pointerdown', 'click', 'keydown', 'input', 'wheel'];

/** Returns the page's address, except after a reload, Back or Forward. */
function openedURL(): string | undefined {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return entry?.type === 'navigate' ? location.href : undefined;
}

/** Returns the address that a click opens in this tab, or "". */
function clickedURL(e: MouseEvent): string {
  if (e.defaultPrevented || e.ctrlKey || e.metaKey || e.shiftKey || e.altKey) return '';
  return (e.target as Element).closest<HTMLAnchorElement>('a[href]')?.href ?? '';
}

/** Call it before anything reads the student's name. `onChange` runs whenever a visit may have ended. */
export function watchPresence(onChange: () => void): void {
  arrive(Date.now() - performance.now(), Date.now(), openedURL());
  // The site is served without referrers, so the page has to note which of its own links was followed.
  let followedURL = '';
  addEventListener('click', (e) => {
    followedURL = clickedURL(e) || followedURL;
  });
  // A pasted link that differs only in its fragment loads no page. Without the Navigation API, that
  // cannot be told from Back or Forward.
  globalThis.navigation?.addEventListener('navigate', (e) => {
    if (!e.destination.sameDocument || !e.userInitiated || e.navigationType === 'traverse') return;
    if (e.destination.url !== followedURL && unconfirmName()) onChange();
    followedURL = '';
  });

  let left = 0;
  const onLeave = (): void => {
    left = Date.now();
    leave(left, followedURL);
  };
  // Chrome can show a page from the back/forward cache before it hides this one. Not every browser has pageswap.
  addEventListener('pageswap', onLeave);
  addEventListener('pagehide', onLeave);
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return;
    followedURL = '';
    // If this page was the last homework that the tab left, the tab has been elsewhere since.
    arrive(Math.max(Date.now() - longestRestore, left + 1), Date.now());
    onChange();
  });

  const check = (): void => {
    if (endIfIdle(Date.now())) onChange();
  };
  setInterval(check, 1000);
  document.addEventListener('visibilitychange', check);

  const onActivity = (e: Event): void => {
    if (noteActivity(Date.now())) return;
    // The input may be someone else's, so it must not reach the work.
    e.stopImmediatePropagation();
    if (e.type !== 'wheel') e.preventDefault();
    onChange();
  };
  for (const type of activityEvents) addEventListener(type, onActivity, { capture: true });
}
