// Decides when the offline copy answers a request, and with what. The 404 page shares its reading of short links.

/** The lesson pages by the start of their short links, such as "l/10/". Both are relative to the site root. */
export type ShortLinks = Record<string, string>;

/** Matches a short link, relative to the site root, and captures its start and any step. */
const shortLinkPattern = /^((?:\w+\/)?l\/\d+)(?:\/([^/]+))?\/?$/i;

/** Reports whether an HTTP status says that the host is overloaded or failing, which is as good as offline. */
export function isOutage(status: number): boolean {
  return status === 429 || status >= 500;
}

/** Returns the URL under which the cache has a file. */
export function cacheKey(address: string): string {
  const { origin, pathname } = new URL(address);
  return origin + pathname.replace(/index\.html$/, '');
}

/**
 * Returns where the host sends a browser that asks for a short link, or for a page without its final slash.
 * `root` is the URL of the site. The result need not exist.
 */
export function redirectTarget(address: string, root: string, shortLinks: ShortLinks): string {
  const path = cacheKey(address).slice(root.length);
  const [, start, step] = path.match(shortLinkPattern) ?? [];
  const page = start && shortLinks[`${start.toLowerCase()}/`];
  if (page) return root + page + (step ? `#s=${step}` : '');
  const url = new URL(address);
  url.pathname = url.pathname.replace(/\/?$/, '/');
  return url.href;
}

/** Returns the address that the host has for a short link with capitals, or undefined for any other address. */
export function lowercaseShortLink(address: string, root: string): string | undefined {
  const typed = cacheKey(address).slice(root.length);
  const path = typed.toLowerCase();
  const isMistyped = address.startsWith(root) && path !== typed && shortLinkPattern.test(path);
  return isMistyped ? root + path.replace(/\/?$/, '/') : undefined;
}
