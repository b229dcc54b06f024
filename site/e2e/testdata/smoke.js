// Plays a lesson, skipping its questions, starts the WASM engine, and posts a report to the test
// server. crossbrowser_test.go adds it to the page in browsers that chromedp cannot control.

const features = {
  'Trusted Types': typeof trustedTypes === 'object',
  'light-dark()': CSS.supports('color', 'light-dark(red, blue)'),
  ':has()': CSS.supports('selector(:has(a))'),
  'service workers': 'serviceWorker' in navigator,
  clipboard: typeof navigator.clipboard?.writeText === 'function',
  ClipboardItem: typeof ClipboardItem === 'function',
  instantiateStreaming: typeof WebAssembly.instantiateStreaming === 'function',
  'Element.animate': typeof Element.prototype.animate === 'function',
  BroadcastChannel: typeof BroadcastChannel === 'function',
  DecompressionStream: typeof DecompressionStream === 'function',
  dialog: typeof HTMLDialogElement === 'function',
  popover: 'popover' in HTMLElement.prototype,
  'navigator.share': 'share' in navigator,
  'long tasks': PerformanceObserver.supportedEntryTypes.includes('longtask'),
};
const report = {
  headlines: [],
  engineStarted: false,
  errors: [],
  missingFeatures: Object.keys(features).filter((name) => !features[name]),
};
addEventListener('error', (event) => report.errors.push(event.message));
addEventListener('unhandledrejection', (event) => report.errors.push(String(event.reason)));
addEventListener('securitypolicyviolation', (event) =>
  report.errors.push(`${event.violatedDirective} ${event.blockedURI}`),
);

const headline = () => document.querySelector('#headline')?.innerText ?? '';

try {
  await e2e.waitFor(headline);
  const { player, diagram, engine } = controllerscopePage;
  report.headlines.push(headline());
  while (!player.atEnd.value) {
    const index = player.index.value;
    // Next leaves the lesson from its summary. On a step with a question, it first shows the action.
    if (player.step.value.leave) player.advance();
    else e2e.press('ArrowRight');
    await e2e.rendered();
    diagram.finish();
    if (player.index.value !== index) report.headlines.push(headline());
  }
  await e2e.waitFor(() => engine() === 'ready');
  report.engineStarted = true;
} catch (error) {
  report.errors.push(String(error));
}
await fetch('/report', { method: 'POST', body: JSON.stringify(report) });
