// Decides whether a page shows its "loadFailure" message (see site/render/templates/base.html).
//
// The message is visible in the HTML, so that it needs no script. This one runs before the first paint
// and hides it until a download actually fails, which is why a slow load never shows it. It is a
// classic script without imports, because browsers refuse to load modules from file: addresses.
//
// It also notices a browser that is too old for the player, so it must use no recent syntax itself.

{
  const state = document.documentElement.dataset;
  const isFile = location.protocol === 'file:';
  const canPlay = 'popover' in HTMLElement.prototype && CSS.supports('selector(:has(a))');
  const isOutdated = !canPlay && document.currentScript!.hasAttribute('data-player');
  state.load = isOutdated ? 'outdated' : 'ok';

  // The error events of elements do not bubble.
  addEventListener(
    'error',
    ({ target }) => {
      if (
        !isOutdated &&
        target instanceof Element &&
        target.matches('script, link[rel=stylesheet]')
      ) {
        state.load = isFile ? 'file' : 'failed';
      }
    },
    { capture: true },
  );

  addEventListener('DOMContentLoaded', () => {
    // The link alone would drop the query and the fragment, which name an assignment, a step or a run.
    document.querySelector('.load-failure [data-reload]')!.addEventListener('click', (e) => {
      e.preventDefault();
      location.reload();
    });
    if (!isFile) return;
    // Only a server opens a folder's index.html.
    for (const link of document.querySelectorAll('a')) {
      if (link.protocol === 'file:' && link.pathname.endsWith('/')) link.pathname += 'index.html';
    }
  });
}
