// In-page measurements for the pagetiming command. This script runs before the site's own scripts
// and uses only what a visitor sees, so it works on production builds.
delete Navigator.prototype.serviceWorker; // its prefetching would compete with the page

globalThis.measure = (() => {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const nextPaint = () => nextFrame().then(() => new Promise((resolve) => setTimeout(resolve)));
  const text = (selector) => document.querySelector(selector)?.textContent;
  const headline = () => text('#headline');
  const isAnimating = () => document.querySelector('[data-playing]') !== null;
  const press = (key) =>
    document.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));

  async function waitFor(condition) {
    const deadline = performance.now() + 300_000;
    while (!condition()) {
      if (performance.now() > deadline) throw new Error(`timed out waiting for ${condition}`);
      await nextFrame();
    }
  }

  /** Returns the milliseconds from the start of the navigation until something is painted. */
  const paintTime = (isPresent) =>
    waitFor(isPresent)
      .then(nextPaint)
      .then(() => performance.now());
  const firstStep = paintTime(headline);
  const firstDiagram = paintTime(() => text('.cluster-diagram svg'));

  /** Steps through a lesson's animations for ten seconds and returns the frames per second. */
  async function frameRate(advance = () => press('ArrowRight')) {
    await firstStep;
    const start = await nextFrame();
    let frames = 0;
    while ((await nextFrame()) - start <= 10_000) {
      frames++;
      if (!isAnimating()) advance();
    }
    return frames / 10;
  }

  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

  /** Types a sandbox command, and returns a function that submits it and times its first scene. */
  async function type(line) {
    press('/');
    await nextPaint();
    const input = document.querySelector('.command-line textarea');
    input.value = line;
    input.dispatchEvent(new Event('input'));
    return async () => {
      const start = performance.now();
      input.form.requestSubmit();
      await waitFor(() => text('.last-command')?.includes(line) && isAnimating());
      await nextPaint();
      return performance.now() - start;
    };
  }

  /** Enters a command at the end of the run and returns the milliseconds until its first scene. */
  async function command(line, typingMs = 2000) {
    const sceneReady = () => document.querySelector('#stage[aria-busy=false]');
    await waitFor(() => headline() && sceneReady());
    press('End');
    const submit = await type(line);
    await sleep(typingMs);
    press('End');
    await nextPaint();
    return submit();
  }

  /** Times the same command early or late in a session. */
  async function killAfterRestarts(restarts) {
    for (let i = 0; i < restarts; i++) {
      await command('broker kill 2', 0);
      await command('broker start 2', 0);
    }
    return command('broker kill 2');
  }

  /** Lets the sandbox's clock run at full speed until it shows the given number of seconds. */
  async function runUntil(seconds) {
    await waitFor(isAnimating);
    for (const _ of '...') press('.');
    await waitFor(() => {
      press('Shift'); // the clock pauses without input
      const [minutes, rest] = text('.timeline-time').split(':').map(Number);
      return 60 * minutes + rest >= seconds;
    });
    for (const _ of '...') press(',');
  }

  /** Clicks an element and returns the milliseconds until a condition holds on the screen. */
  async function click(selector, condition) {
    const start = performance.now();
    document.querySelector(selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await waitFor(condition);
    await nextPaint();
    return performance.now() - start;
  }

  /** Clicks a button that crashes the controller, and times one part of what follows. */
  function crash(button, part) {
    const down = () => document.querySelectorAll('.cluster-node.is-down').length;
    const before = down(); // the home page has other pictures
    const conditions = {
      echo: () => text('.last-command')?.includes('crash'),
      crash: () => down() > before,
      motion: () => down() > before && isAnimating(),
      title: () => text('#headline, .demo-caption b').includes('crashes'),
      outcome: () => headline().includes('Outcome'),
    };
    return click(button, conditions[part]);
  }

  /** Times the menu of the running sandbox's controller, or a part of its crash. */
  async function crashAt(seconds, part) {
    await runUntil(seconds);
    const menu = await click('[data-id="broker:0"]', () => text('[data-item=crash]'));
    return part === 'menu' ? menu : crash('[data-item=crash]', part);
  }

  /** Times a second crash while the first one plays. */
  async function secondCrash() {
    await command('broker crash 0', 15_000); // a real session has had idle time
    await sleep(2500);
    await click('[data-id="broker:1"]', () => text('[data-item=crash]'));
    await sleep(500);
    return crash('[data-item=crash]', 'crash');
  }

  async function crashAtHome(part) {
    await waitFor(isAnimating);
    await sleep(3000);
    return crash('[data-command="broker crash"]', part);
  }

  /** Returns the frames per second while records flow in the sandbox. */
  async function sandboxFrameRate() {
    await runUntil(5);
    return frameRate(() => {});
  }

  return {
    firstStep,
    firstDiagram,
    frameRate,
    command,
    killAfterRestarts,
    crashAt,
    secondCrash,
    crashAtHome,
    sandboxFrameRate,
  };
})();
