// Starts the simulator and the service worker, on the pages that use both.

import * as engine from '../engine/client.ts';
import { enableOffline } from '../lib/offline.ts';
import { pageConfig } from '../lib/page-config.ts';

/**
 * Both workers download a lot, so call this last. The reader may be waiting for the simulator, so the
 * service worker does not compete with it for the network.
 */
export function startWorkers(): void {
  if (!pageConfig.wasm) return; // A lesson preview is built without them.
  engine.start(pageConfig.worker, pageConfig.wasm);
  void engine.settled().then(() => enableOffline(pageConfig.siteRoot));
}
