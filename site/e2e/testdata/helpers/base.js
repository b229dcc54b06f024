// Basic helpers for waiting, sending input and reading the page.

const realSetTimeout = setTimeout.bind(globalThis);

Object.assign(e2e, {
  all: (selector) => [...document.querySelectorAll(selector)],

  collapseSpaces: (text) => text.replace(/\s+/g, ' '),

  findByLabel: (selector, label) =>
    e2e.all(selector).find((element) => element.textContent.trim() === label),

  nextFrame: () =>
    new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),

  /** Polls until condition returns a truthy value, and returns that value. */
  async waitFor(condition) {
    const deadline = Date.now() + e2e.hangTimeout;
    for (;;) {
      const value = await condition();
      if (value) return value;
      if (Date.now() > deadline) throw new Error(`timed out waiting for ${condition}`);
      await new Promise((resolve) => realSetTimeout(resolve, 5));
    }
  },

  /** Waits until the page has rendered and its pending loads, such as a trace, are done. */
  async rendered() {
    const loading = () => globalThis.controllerscopePage?.loading();
    await e2e.nextFrame();
    while (loading()) {
      await e2e.waitFor(() => !loading());
      await e2e.nextFrame();
    }
  },

  /** Shows a step of the open lesson. */
  async openAnchor(anchor) {
    location.hash = `s=${anchor}`;
    await e2e.waitFor(() => controllerscopePage.player.step.value.anchor === anchor);
    await e2e.rendered();
  },

  async sha256(text) {
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
    return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  },

  press(key, shiftKey = false) {
    document.dispatchEvent(
      new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }),
    );
    return e2e.rendered();
  },

  /** Returns all text that the page exposes, whether on screen or to a screen reader. */
  accessibleText() {
    const attributes = ['title', 'aria-label', 'aria-valuetext'].flatMap((name) =>
      e2e.all(`[${name}]`).map((element) => element.getAttribute(name)),
    );
    const offscreen = e2e.all('#live, #app .sr-only').map((element) => element.textContent);
    return e2e.collapseSpaces(
      [document.title, document.body.innerText, ...attributes, ...offscreen].join('\n'),
    );
  },
});
