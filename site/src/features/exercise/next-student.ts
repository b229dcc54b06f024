// Discards what the page holds of a student when the tab passes to another, whichever way that happens.
//
// Saved work is kept by name. The state of a part, such as its feedback, its hints and its editor with the
// undo history, ends when the part closes: see enterPart in state.ts. Anything that outlasts a part goes here.

import { computed } from '@preact/signals-core';
import { notice } from '../../state/notice.ts';
import { closeDialog } from '../../ui/dialog.ts';
import { inspected, searchText } from '../../views/details/selection.ts';
import { diagram } from '../player/layout.ts';
import { commandLine } from '../sandbox/command-line.ts';
import { searchQuery } from '../search/query.ts';
import { nameBeforeLoading } from './correction.ts';
import { cancelTests } from './program.ts';
import { likelyName } from './saved/student.ts';
import { normalizeName } from './saved/values.ts';
import { asksForName, openLocation, view } from './state.ts';

/** Clears what can be read without opening any homework. An error may quote a command. */
function hideMessages(): void {
  notice.value = searchQuery.value = '';
}

function discardStudent(): void {
  commandLine.clear();
  cancelTests(); // Their results would save work that has just been removed.
  closeDialog();
  diagram.clear(); // It would keep its picture until the next one has loaded.
  hideMessages();
  searchText.value = nameBeforeLoading.value = '';
  inspected.value = undefined;
  if (view.value) openLocation();
}

/** The question about a name discards no work yet, so a student who continues after a break loses nothing. */
export function discardWhenStudentChanges(): void {
  computed(() => normalizeName(likelyName())).subscribe(discardStudent);
  computed(asksForName).subscribe((asks) => asks && hideMessages());
}
