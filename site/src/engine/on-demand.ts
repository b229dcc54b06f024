// Starts the simulator on a page that seldom needs it.

import { restart, start, status } from './client.ts';

/** Starts the simulator unless it is running, and again if it has failed to load or has stopped. Requests can follow at once. */
export function startOnDemand(): void {
  const { worker, wasm } = document.querySelector<HTMLElement>('meta[name="search"]')!.dataset;
  const { phase } = status.peek();
  if (phase === 'off') start(worker!, wasm!);
  else if (phase === 'failed' || phase === 'stopped') restart();
}
