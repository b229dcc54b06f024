// Replaces the site's service worker and caches nothing. It takes over from any worker that
// an earlier site at this address installed.

addEventListener('install', () => self.skipWaiting());
