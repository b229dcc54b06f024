// Registers the service worker that makes the site available offline.

import { scriptURLPolicy } from './trusted-types.ts';

/** Waits for the page to load first, because the service worker downloads the whole site. */
export function enableOffline(siteRoot: string): void {
  if (!('serviceWorker' in navigator)) return;
  const scope = new URL(siteRoot || './', location.href).href;
  const url = scriptURLPolicy('service-worker')(new URL('offline.js', scope).href);
  const register = (): void => {
    navigator.serviceWorker.register(url, { scope }).catch(() => {
      // The site still works online.
    });
  };
  if (document.readyState === 'complete') register();
  else addEventListener('load', register, { once: true });
}
