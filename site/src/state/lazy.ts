// Values that are downloaded the first time that a view asks for them.

import { signal } from '@preact/signals-core';
import { errorMessage, notice, showError } from './notice.ts';

/** The number of downloads in progress. */
export let pendingDownloads = 0;

const retries = signal(0);

/** The message of the download that has failed since the last retry, if any. */
export const downloadFailure = signal('');

export function retryDownloads(): void {
  if (notice.value === downloadFailure.value) notice.value = '';
  downloadFailure.value = '';
  retries.value++;
}

/** Returns a reactive getter, which starts `load` and returns undefined until it has finished. */
export function lazy<T>(load: () => Promise<T>): () => T | undefined {
  const result = signal<T | undefined>(undefined);
  let lastAttempt = -1;
  const download = async (): Promise<void> => {
    pendingDownloads++;
    try {
      result.value = await load();
    } catch (error) {
      downloadFailure.value = errorMessage(error);
      showError(error);
    }
    pendingDownloads--;
  };
  return () => {
    if (result.value === undefined && lastAttempt < retries.value) {
      lastAttempt = retries.value;
      void download();
    }
    return result.value;
  };
}
