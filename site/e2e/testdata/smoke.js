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
  zoom: CSS.supports('zoom', '2'),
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
const question = () => document.querySelector('form.question-card');

async function skipQuestion() {
  // WebKitGTK's window is always 1024 px wide, where the question is behind a button.
  const openButton = document.querySelector('.sidebar-handle .primary');
  if (openButton && !question()) {
    openButton.click();
    await e2e.waitFor(question);
  }
  question()?.querySelector('.button-row button[type=button]').click();
  await e2e.waitFor(() => !question() && headline());
}

try {
  await e2e.waitFor(() => headline() && globalThis.controllerscopePage?.runs() === e2e.lesson.runs);
  for (let step = 0; step < e2e.lesson.steps; step++) {
    if (step > 0) {
      const previous = headline();
      await e2e.press('ArrowRight');
      await e2e.waitFor(() => question() || (headline() && headline() !== previous));
    }
    await skipQuestion();
    report.headlines.push(headline());
  }
  await e2e.press('Home');
  await e2e.press('f');
  await e2e.waitFor(() => document.querySelector('.inspector .command-group button.box'));
  report.engineStarted = true;
} catch (error) {
  report.errors.push(String(error));
}
await fetch('/report', { method: 'POST', body: JSON.stringify(report) });
