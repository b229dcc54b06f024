// The text in the search dialog, which stays for the next time that it opens. The dialog itself loads on demand.

import { signal } from '@preact/signals-core';

/** What was typed, or several lines that were pasted. */
export const searchQuery = signal('');
