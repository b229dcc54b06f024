// Opens the search dialog. This is all of search that a page loads up front.

import { failDownload } from '../../lib/fetch.ts';

/** Downloads and opens the dialog. `home` is the URL of the home page in the page's language. */
export async function openSearch(home: string): Promise<void> {
  (await import('./dialog.ts').catch(failDownload)).showSearch(home);
}

/** Calls `open` on Ctrl+K or Command+K, unless that would replace another dialog. */
export function onSearchShortcut(open: () => void): void {
  addEventListener('keydown', (e) => {
    if (!(e.ctrlKey || e.metaKey) || e.altKey || e.shiftKey || e.key.toLowerCase() !== 'k') return;
    e.preventDefault();
    if (!document.querySelector('dialog:modal')) open();
  });
}
