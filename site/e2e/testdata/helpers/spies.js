// Stubs and spies for browser APIs. Tests install them with pageOptions.script.

Object.assign(e2e, {
  downloads: [],

  denyStorage() {
    Object.defineProperty(globalThis, 'localStorage', {
      get() {
        throw new DOMException('denied', 'SecurityError');
      },
    });
  },

  /** Redirects downloads to e2e.downloads and copied text to e2e.clipboard. */
  captureExports() {
    const createObjectURL = URL.createObjectURL;
    URL.createObjectURL = (blob) => {
      e2e.downloads.push({ blob });
      return createObjectURL(blob);
    };
    const click = HTMLAnchorElement.prototype.click;
    HTMLAnchorElement.prototype.click = function () {
      if (this.download) e2e.downloads.at(-1).name = this.download;
      else click.call(this);
    };
    const writeText = async (text) => {
      e2e.clipboard = text;
    };
    Object.defineProperty(navigator, 'clipboard', { value: { writeText } });
  },

  /** Waits for a download whose file name ends with suffix and returns its Blob. */
  download: (suffix) =>
    e2e.waitFor(() => e2e.downloads.find((file) => file.name?.endsWith(suffix))?.blob),

  async downloadBase64(suffix) {
    const blob = await e2e.download(suffix);
    const bytes = new Uint8Array(await blob.arrayBuffer());
    return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  },

  /** Stores in e2e.firstRender what the page shows and has fetched when its headline appears. */
  captureFirstRender() {
    const withoutPathAndHash = (url) => url.replace(/.*\/|-[^-]*$/g, '');
    new MutationObserver((_records, observer) => {
      if (!document.querySelector('#headline')) return;
      observer.disconnect();
      const urls = performance.getEntriesByType('resource').map((entry) => entry.name);
      e2e.firstRender = {
        bounds: e2e.panelBounds(),
        brokers: e2e.all('[data-id^="broker:"]').length,
        // Code is shown in a system font until its own has loaded.
        assets: urls
          .filter((url) => url.includes('/a/') && !url.includes('-mono-'))
          .map(withoutPathAndHash),
      };
    }).observe(document, { childList: true, subtree: true });
  },
});
