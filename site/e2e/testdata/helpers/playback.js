// Loops that play through a trace inside the page, which avoids a round trip for each event.

const position = () => `${controllerscopePage.run()} ${controllerscopePage.at()}`;

/** Waits for a real frame, which is when ResizeObservers run. */
function nextLayout() {
  return new Promise((resolve) => {
    const observer = new ResizeObserver(() => {
      observer.disconnect();
      resolve();
    });
    observer.observe(document.body);
  });
}

/** Returns the page's text once the views that adapt to their size have stopped changing. */
async function stableText() {
  await e2e.waitFor(async () => {
    const before = e2e.appText();
    await nextLayout();
    await e2e.rendered();
    return e2e.appText() === before;
  });
  return e2e.appText();
}

/** Moves forward by trace event or by lesson step, and collects observe() at each position. */
async function playForward(observe, { byEvent = true, limit = Infinity } = {}) {
  const observations = [await observe()];
  while (observations.length < limit) {
    const before = position();
    await e2e.press('ArrowRight', byEvent);
    if (position() === before) break;
    observations.push(await observe());
  }
  return observations;
}

Object.assign(e2e, {
  async sha256(text) {
    const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
    return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  },

  allCaptions: () =>
    playForward(() =>
      ['#headline span', '.caption p'].map(
        (selector) => document.querySelector(selector).innerText,
      ),
    ),

  /** Plays to the end and back, and returns a snapshot (see playback_test.go) of every event. */
  async snapshotEveryEvent() {
    const snapshots = await playForward(async () => ({
      text: await stableText(),
      run: controllerscopePage.run(),
      event: controllerscopePage.at(),
      stateHash: await e2e.sha256(controllerscopePage.dump()),
      rows: e2e.znodeRows(),
      cards: e2e.all('.card').map((card) => e2e.collapseSpaces(card.innerText)),
      branchViews: e2e.all('.comparison-side').length,
      ageViews: e2e.all('.ages').length,
    }));
    for (const snapshot of snapshots.toReversed()) {
      snapshot.rewoundText = await stableText();
      await e2e.press('ArrowLeft', true);
    }
    return snapshots;
  },

  /** Plays forward and back, and returns the text at each position in both directions. */
  async playAndRewind(options) {
    const observe = async () => `${position()} ${await stableText()}`;
    const forward = await playForward(observe, options);
    const rewound = [];
    while (rewound.length < forward.length) {
      rewound.unshift(await observe());
      await e2e.press('ArrowLeft', options.byEvent);
    }
    return { forward, rewound };
  },
});
