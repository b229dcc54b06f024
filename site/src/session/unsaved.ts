// Protects a session that would not survive its page, as on a reload or a change of language.

import { computed, effect } from '@preact/signals-core';
import { hasCommand } from './history.ts';
import { currentEntry } from './session.ts';

/** Has the browser ask before it leaves the page, while `isUnsaved` holds. By default, that is once the reader has acted. */
export function askBeforeLeaving(isUnsaved = (): boolean => hasCommand(currentEntry.value)): void {
  const asks = computed(isUnsaved);
  const ask = (e: Event): void => e.preventDefault();
  effect(() => {
    // A listener that is always there would keep the page out of the browser's back/forward cache.
    if (asks.value) addEventListener('beforeunload', ask);
    else removeEventListener('beforeunload', ask);
  });
}
