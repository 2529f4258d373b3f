// What every request passes before anybody looks at what it wants, and what every answer says to browsers.
// Other sites are kept out by three things at once: the name that the browser asked for must be ours (a name that somebody
// points at this address is not), what changes anything must come from our own pages, and the cookie is SameSite=Strict.
// Manuals: https://owasp.org/www-community/attacks/csrf, https://www.w3.org/TR/CSP3/, https://www.w3.org/TR/fetch-metadata/
import type { IncomingMessage } from 'node:http';

export interface Refusal {
  readonly status: 403 | 421;
  readonly message: string;
}

/** `isOurs`: of a name or address, without port. */
export function refusalOf(
  { method, headers }: Pick<IncomingMessage, 'method' | 'headers'>,
  { isOurs, scheme }: { readonly isOurs: (name: string) => boolean; readonly scheme: 'http' | 'https' },
): Refusal | undefined {
  const host = headers.host ?? '';
  const name = host
    .replace(/:\d+$/, '')
    .replace(/^\[(.*)\]$/, '$1')
    .toLowerCase();
  if (!isOurs(name)) return { status: 421, message: 'this console has another name' };
  const reads = method === 'GET' || method === 'HEAD';
  if (!reads && headers.origin !== `${scheme}://${host}`)
    return { status: 403, message: 'only pages of this console may do that' };
  return undefined;
}

/** Sent from a page of another site or another port, as browsers say themselves. */
export function isForeign({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  const site = headers['sec-fetch-site'];
  return site === 'cross-site' || site === 'same-site';
}

/** `styles`: hashes of the styles that stand in the page itself. */
export function securityHeaders(styles: readonly string[] = []): Readonly<Record<string, string>> {
  const allowed = ["'self'", ...styles.map((hash) => `'sha256-${hash}'`)].join(' ');
  return {
    'content-security-policy': [
      "default-src 'none'",
      "script-src 'self'",
      `style-src ${allowed}`,
      "img-src 'self' data:",
      "connect-src 'self'",
      "form-action 'self'",
      "base-uri 'none'",
      "frame-ancestors 'none'",
      // Text can never become markup in our pages: the browser refuses to parse any.
      "require-trusted-types-for 'script'",
      "trusted-types 'none'",
    ].join('; '),
    'x-content-type-options': 'nosniff',
    'x-frame-options': 'DENY',
    // With no-referrer browsers send our own forms with `Origin: null`.
    'referrer-policy': 'same-origin',
    'cross-origin-resource-policy': 'same-origin',
    'cross-origin-opener-policy': 'same-origin',
    'permissions-policy': 'camera=(), geolocation=(), microphone=()',
    'cache-control': 'no-store',
  };
}

/** Reports have their style and script in them. They run apart from the console, as a site of their own that can ask nothing. */
export const REPORT_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy':
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; base-uri 'none'; frame-ancestors 'none'; sandbox allow-scripts",
};
