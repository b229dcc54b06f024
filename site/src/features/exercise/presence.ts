// Follows the page's lifecycle and the student's input, to notice when someone else may have taken over.

import { arrive, endIfIdle, leave, noteActivity } from './saved/visit.ts';

/** A page in the back/forward cache is not told when the navigation back to it started. */
const longestRestore = 500; // ms

const activityEvents = ['pointerdown', 'click', 'keydown', 'input', 'wheel'];

/** Call it before anything reads the student's name. `onChange` runs whenever a visit may have ended. */
export function watchPresence(onChange: () => void): void {
  arrive(Date.now() - performance.now(), Date.now());
  let left = 0;
  addEventListener('pagehide', () => {
    left = Date.now();
    leave(left);
  });
  addEventListener('pageshow', ({ persisted }) => {
    if (!persisted) return;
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
