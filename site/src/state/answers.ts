// The reader's answers to the current lesson's questions.

import { signal } from '@preact/signals-core';

/** Answers by step ID. An empty string means that the question was skipped. */
export const answers = signal<Record<string, string>>({});

/** The IDs of the steps where the reader checked "I am sure". */
export const confidentSteps = signal<readonly string[]>([]);

/** The znode selected as the answer to the open question. */
export const pickedZnode = signal('');
