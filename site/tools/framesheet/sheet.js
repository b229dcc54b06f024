// Covers the page with one sheet of frames after another, and yields their names.
async function* sheets(isOneStep) {
  const [columns, rows] = [3, 2];
  const nextFrame = () => new Promise(requestAnimationFrame);
  const deadline = performance.now() + 60_000;
  const settle = async () => {
    do {
      if (performance.now() > deadline && !globalThis.controllerscopePage?.player.shown)
        throw new Error('no diagram on this page, or the site was built without -test-hooks');
      await nextFrame();
    } while (!globalThis.controllerscopePage?.player.shown || controllerscopePage.loading());
  };
  await settle();
  await document.fonts.ready;
  const { player, diagram } = controllerscopePage;

  /** Returns the start, the middle of each movement and wait, each new frame, and the end. */
  function momentsOf({ stages = [], messages = [], flows = [], durationMs = 0 }) {
    const middles = [...messages, ...flows].flatMap(({ legs }) =>
      legs.map(({ startMs, endMs }) => 0.4 * startMs + 0.6 * endMs),
    );
    const changes = stages.flatMap(({ startMs, atMs, endMs }) => [
      ...(atMs - startMs > 1000 ? [(startMs + atMs) / 2] : []),
      endMs - 1,
    ]);
    const times = [...middles, ...changes, durationMs].sort((a, b) => a - b);
    const distinct = times.filter((ms, i) => !(times[i + 1] - ms < 120));
    return durationMs ? [-1, ...distinct] : distinct;
  }

  function capture(scene, ms) {
    diagram.show(scene, ms < (scene.durationMs ?? 0) ? ms : Infinity);
    const picture = diagram.element.cloneNode(false);
    picture.append(diagram.element.querySelector('svg').cloneNode(true));
    picture.style.cssText = 'position: static; height: auto; outline: 1px solid gray';
    picture.firstChild.style.cssText = 'width: 100%; height: auto';
    const frame = document.createElement('div');
    frame.append(`${(Math.max(0, ms) / 1000).toFixed(1)} s`, picture);
    return frame;
  }

  for (const index of isOneStep ? [player.index.value] : player.steps.value.keys()) {
    player.goTo(index);
    await settle();
    const { scene } = player.shown;
    // Only the steps of a lesson have IDs.
    const id = new URLSearchParams(location.hash.slice(1)).get('s');
    const name = id ?? String(index + 1).padStart(2, '0');
    const frames = momentsOf(scene).map((ms) => capture(scene, ms));
    for (let number = 1; frames.length > 0; number++) {
      const sheet = document.body.appendChild(document.createElement('div'));
      sheet.id = 'sheet';
      sheet.style.cssText = `position: fixed; inset: 0 0 auto; z-index: 1000; background: var(--page);
        display: grid; grid-template-columns: repeat(${columns}, 1fr); gap: 6px`;
      sheet.append(...frames.splice(0, columns * rows));
      for (const animation of document.getAnimations()) animation.cancel();
      yield `${name}-${number}`;
      sheet.remove();
    }
  }
}
