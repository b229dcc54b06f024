// Entry point of the exercises page. The URL fragment is EXERCISE or EXERCISE/PART.

import { showStartupError, startPage } from '../app/start.ts';
import { startWorkers } from '../app/workers.ts';
import { assignment, hasOtherQuery, keepAssignment } from '../features/exercise/assignment.ts';
import { addCommandShortcuts } from '../features/exercise/commands.ts';
import { focusNewTasks, keepWorkInView } from '../features/exercise/fit.ts';
import { exerciseLayout } from '../features/exercise/layout.ts';
import { askAgain } from '../features/exercise/name-form.ts';
import { discardWhenStudentChanges } from '../features/exercise/next-student.ts';
import { watchPresence } from '../features/exercise/presence.ts';
import { hasUnsavedWork } from '../features/exercise/saved/attempts.ts';
import { openLocation, syncWithStorage } from '../features/exercise/state.ts';
import { followLinkedPath } from '../features/route/path.ts';

import '../features/exercise/exercise.css';

async function main(): Promise<void> {
  followLinkedPath();
  if (assignment) {
    watchPresence(askAgain);
    discardWhenStudentChanges();
  }
  keepAssignment();
  // The Back button can restore this page after a link with another class code was opened.
  addEventListener('pageshow', keepAssignment);
  await startPage(exerciseLayout);
  addEventListener('storage', syncWithStorage);
  // A page in the back/forward cache misses storage events.
  addEventListener('pageshow', syncWithStorage);
  // Work that could not be saved exists only in this page.
  addEventListener('beforeunload', (e) => {
    if (hasUnsavedWork()) e.preventDefault();
  });
  focusNewTasks();
  keepWorkInView();
  addCommandShortcuts();
  startWorkers();
  addEventListener('hashchange', openLocation);
  // Chrome reports no hashchange if the query has changed too.
  addEventListener('popstate', () => hasOtherQuery() && openLocation());
  openLocation();
}

main().catch(showStartupError);
