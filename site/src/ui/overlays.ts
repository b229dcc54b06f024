// The popovers and dialogs that have the reader's attention.

import { signal } from '@preact/signals-core';

/** How many are open. */
export const openOverlays = signal(0);
