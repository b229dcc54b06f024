// Entry point of the bug gallery.

import { drawBugPictures } from '../features/bugs/pictures.ts';
import { initStaticPage } from '../ui/static-page.ts';

/** Links of the form bugs/#ID date from when all bugs were on this page. */
function openLinkedBug(): void {
  const link = document.getElementById(location.hash.slice(1))?.querySelector(':scope > a');
  if (link instanceof HTMLAnchorElement) location.replace(link.href);
}

openLinkedBug();
addEventListener('hashchange', openLinkedBug);
initStaticPage();
drawBugPictures();
