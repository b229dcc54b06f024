// Runs before the home page's own script. It makes the cluster fill the window, crashes the controller
// and puts the animation on a virtual clock, so that the recording does not depend on the speed of the machine.

const style = new CSSStyleSheet();
style.replaceSync(`
  * { transition: none !important; animation: none !important; }
  :root { color-scheme: light; overflow: hidden; }
  .demo { position: fixed; inset: 0; z-index: 9; margin: 0; border-radius: 0; background: var(--page); }
  .demo { grid-template-rows: 92px minmax(0, 1fr); }
  .demo-controls { display: none; }
`);
document.adoptedStyleSheets = [style];

const crashAtMs = 2000;
/** How long the recording goes on after the outcome has appeared. */
const outcomeMs = 2000;

const callbacks = new Map();
let lastID = 0;
let now = 0;
let crashed = false;
let endMs = Infinity;
let previousMarkup;

globalThis.requestAnimationFrame = (callback) => {
  callbacks.set(++lastID, callback);
  return lastID;
};
globalThis.cancelAnimationFrame = (id) => callbacks.delete(id);

function drawFrame() {
  const due = [...callbacks.values()];
  callbacks.clear();
  for (const callback of due) callback(now);
}

/** Draws the frame that comes `ms` after the previous one. */
globalThis.advanceAnimation = async (ms) => {
  if (matchMedia('(prefers-reduced-motion)').matches) throw new Error('turn off reduced motion');
  const demo = document.querySelector('.demo');
  // The clock stands still while the simulator is working.
  while (!demo.querySelector('[data-playing]') || demo.querySelector('[aria-disabled=true]')) {
    drawFrame();
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  now += ms;
  drawFrame();
  if (!crashed && now >= crashAtMs) {
    demo.querySelector('[data-target="broker:0"] button').click();
    crashed = true;
  }
  if (demo.querySelector('[data-kind="outcome"]')) endMs = Math.min(endMs, now + outcomeMs);
  const status = { changed: demo.innerHTML !== previousMarkup, ended: now >= endMs };
  previousMarkup = demo.innerHTML;
  return status;
};
