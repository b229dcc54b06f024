// Reads the parameters in the URL fragment of a lesson page. location.ts describes them.

import { linkedFragment } from '../../lib/link-text.ts';

export function fragmentParameter(name: string): string | null {
  return new URLSearchParams(linkedFragment()).get(name);
}

/** Whether the link asks to hide the reader's saved answers (h=1). */
export const linkHidesAnswers = fragmentParameter('h') === '1';
