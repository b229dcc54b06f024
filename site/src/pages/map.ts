// Entry point of "The controller on one page". Opening an event, by hand or through the URL's
// fragment, downloads and shows its example.

import { embedExample } from '../features/player/embedded.ts';
import { initStaticPage } from '../ui/static-page.ts';

function openLinkedEvent(): void {
  const entry = document.getElementById(location.hash.slice(1));
  if (!(entry instanceof HTMLDetailsElement)) return;
  entry.open = true;
  entry.scrollIntoView();
}

function play(entry: HTMLDetailsElement): void {
  history.replaceState(null, '', `#${entry.id}`);
  void embedExample(entry);
  // Opening an entry closes the previous one, which may have moved this one off the screen.
  entry.scrollIntoView();
}

initStaticPage();
for (const entry of document.querySelectorAll<HTMLDetailsElement>('details.map-event')) {
  entry.addEventListener('toggle', () => {
    if (entry.open) play(entry);
    else if (location.hash === `#${entry.id}`) history.replaceState(null, '', '#events');
  });
  if (entry.open) play(entry); // The reader was quicker than this script.
}
openLinkedEvent();
addEventListener('hashchange', openLinkedEvent);
