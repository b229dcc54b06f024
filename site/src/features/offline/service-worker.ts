// The service worker, which caches the whole site for offline use. Files under a/ have content
// hashes in their names and are served cache-first; pages are served network-first. Each site
// version gets its own cache, which reuses unchanged files and replaces the old cache once no page
// uses it.

import { cacheKey, isOutage, redirectTarget, type ShortLinks } from './routing.ts';

// site/render prepends the definitions of these two.
/** A hash of the site's contents. */
declare const version: string;
declare const shortLinks: ShortLinks;

interface ExtendableEvent extends Event {
  waitUntil(work: Promise<unknown>): void;
}

interface FetchEvent extends ExtendableEvent {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

interface ServiceWorkerScope {
  clients: { claim(): Promise<void> };
  addEventListener(kind: 'install' | 'activate', listener: (e: ExtendableEvent) => void): void;
  addEventListener(kind: 'fetch', listener: (e: FetchEvent) => void): void;
}

const worker = globalThis as unknown as ServiceWorkerScope;
const prefix = 'controllerscope ';
const scope = new URL('./', location.href).href;
const cacheName = `${prefix + scope} ${version}`;
const assetPrefix = `${scope}a/`;
/** A live cluster's stream must bypass the worker, which the browser may stop at any time. */
const livePrefix = `${scope}live/api/`;

/** How long a request that has an offline copy waits for the network. */
const networkTimeoutMs = 3000;
/** How long the copies are then used at once, so that each request does not wait in turn. */
const skipNetworkMs = 30_000;
let skipsNetworkUntil = 0;

async function download(url: string): Promise<Response> {
  const response = await fetch(url, {
    cache: url.startsWith(assetPrefix) ? 'default' : 'no-cache',
  });
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  return response;
}

async function install(): Promise<void> {
  const cache = await caches.open(cacheName);
  const files = (await (await download(`${scope}offline.json`)).json()) as string[];
  for (const file of files) {
    const url = new URL(file, scope).href;
    const cached = url.startsWith(assetPrefix) ? await caches.match(url) : undefined;
    await cache.put(url, cached ?? (await download(url)));
  }
}

async function deleteOldCaches(): Promise<void> {
  const outdated = (await caches.keys()).filter(
    (name) => name.startsWith(`${prefix + scope} `) && name !== cacheName,
  );
  await Promise.all(outdated.map((name) => caches.delete(name)));
  await worker.clients.claim();
}

/** Rejects unless the whole response arrives in time. */
async function fetchInTime(request: Request): Promise<Response> {
  const controller = new AbortController();
  const timer = setTimeout(() => {
    skipsNetworkUntil = Date.now() + skipNetworkMs;
    controller.abort();
  }, networkTimeoutMs);
  try {
    // The HTTP cache may still have a page whose scripts an update has removed.
    const response = await fetch(request, { signal: controller.signal, cache: 'no-cache' });
    await response.clone().arrayBuffer();
    return response;
  } finally {
    clearTimeout(timer);
  }
}

/** Returns a cached file, or a redirect to one. */
async function offlineCopy(url: string): Promise<Response | undefined> {
  // Until its tabs close, this worker also serves the pages of a newer version, whose files are in that one's cache.
  // An asset's name has its hash, so every cache has the same contents under it.
  if (url.startsWith(assetPrefix)) return caches.match(cacheKey(url));
  const cache = await caches.open(cacheName);
  const cached = await cache.match(cacheKey(url));
  if (cached) return cached;
  // A page's URLs are relative, so it works only at its own address.
  const target = redirectTarget(url, scope, shortLinks);
  return (await cache.match(cacheKey(target))) && Response.redirect(target);
}

async function respond(request: Request): Promise<Response> {
  const copy = await offlineCopy(request.url);
  if (!copy) return fetch(request);
  if (request.url.startsWith(assetPrefix) || Date.now() < skipsNetworkUntil) return copy;
  const response = await fetchInTime(request).catch(() => copy);
  return isOutage(response.status) ? copy : response;
}

worker.addEventListener('install', (e) => e.waitUntil(install()));
worker.addEventListener('activate', (e) => e.waitUntil(deleteOldCaches()));

worker.addEventListener('fetch', (e) => {
  const { method, url } = e.request;
  if (method === 'GET' && url.startsWith(scope) && !url.startsWith(livePrefix)) {
    e.respondWith(respond(e.request));
  }
});
