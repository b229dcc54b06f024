// The message in the notice bar.

import { signal } from '@preact/signals-core';

export const notice = signal('');

export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

export function showError(error: unknown): void {
  notice.value = errorMessage(error);
}
