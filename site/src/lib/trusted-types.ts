// Provides scriptURLPolicy, which marks the URL of a worker script as trusted through the browser's
// Trusted Types API. The site's Content Security Policy blocks workers started from plain strings.

interface Policy {
  createScriptURL(url: string): string;
}

declare const trustedTypes: { createPolicy(name: string, rules: Policy): Policy } | undefined;

/** Returns a function that marks a URL as trusted. The policy in site/serve must list `name`. */
export function scriptURLPolicy(name: string): (url: string) => string {
  if (typeof trustedTypes === 'undefined') return (url) => url;
  const policy = trustedTypes.createPolicy(name, { createScriptURL: (url) => url });
  return (url) => policy.createScriptURL(url);
}
