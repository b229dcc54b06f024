// The error or status message that the page currently shows to the reader.

import { signal } from '@preact/signals-core';

export const notice = signal('');

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

export function showError(error: unknown): void {
  notice.value = errorMessage(error);
}
