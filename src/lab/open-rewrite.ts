// Translates between the cloud's origins (https://cloud.example.org) and the browser's (http://127.0.0.1:8480). The cloud sees
// the Host, Origin and cookies of an ordinary user, so its own CSRF and origin checks work unchanged. The browser is kept away
// from the spec's addresses, which outside the lab may be production. Pure.
// Manuals: RFC 9110 section 7.6.1 (hop-by-hop headers), https://www.w3.org/TR/CSP3/
import type { IncomingHttpHeaders } from 'node:http';

export interface Site {
  readonly name: string;
  /** As users of the real cloud reach it. */
  readonly origin: string;
  /** Of its VIP. */
  readonly address: string;
  readonly localPort: number;
}

/** One request: the site it is for, all sites, and the loopback name that the browser used. */
export interface Visit {
  readonly site: Site;
  readonly sites: readonly Site[];
  readonly hostname: string;
}

export const LOOPBACK = '127.0.0.1';

const HOP_BY_HOP = /^(connection|keep-alive|proxy-.*|te|trailer|upgrade|expect)$/;
/** Horizon redirects its AJAX forms with the second. */
const REDIRECTS = ['location', 'x-horizon-location'];
const RELATIVE = 'https://relative.invalid';
/** Browsers accept a cookie named `__Host-...` only with the attribute Secure, which Safari refuses on HTTP. */
const COOKIE_PREFIX = 'lab';

export function localOrigin({ localPort }: Site, hostname = LOOPBACK): string {
  return new URL(`http://${hostname}:${localPort}`).origin;
}

/** The browser's name for this machine. Undefined for a foreign Host (DNS rebinding) or Origin (another site's page). */
export function ownHostname(site: Site, { host, origin }: IncomingHttpHeaders): string | undefined {
  return [LOOPBACK, 'localhost'].find((name) => {
    const own = localOrigin(site, name);
    return `http://${host}` === own && (origin === undefined || origin === own);
  });
}

export function requestHeaders({ site, hostname }: Visit, headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const { origin, referer, cookie, upgrade } = headers;
  const local = `${localOrigin(site, hostname)}/`;
  return {
    ...endToEnd(headers),
    host: new URL(site.origin).host,
    // Pages are rewritten, so they must not be compressed.
    'accept-encoding': 'identity',
    ...(origin !== undefined && { origin: site.origin }),
    ...(referer?.startsWith(local) === true && { referer: `${site.origin}/${referer.slice(local.length)}` }),
    ...(cookie !== undefined && { cookie: cookie.replaceAll(new RegExp(`(^|; )${COOKIE_PREFIX}__`, 'g'), '$1__') }),
    ...(upgrade !== undefined && { connection: 'upgrade', upgrade }),
  };
}

/** Why an answer must not reach the browser, if it would lead out of the lab. */
export function leadsOutside({ site, sites }: Visit, headers: IncomingHttpHeaders): string | undefined {
  // In the format of the portal's refusals, which its page shows.
  if (headers['content-type']?.startsWith('application/x-virt-viewer') === true)
    return JSON.stringify({ error: 'forbidden', reason: 'An installed viewer would connect to the real portal.' });
  const foreign = redirectsOf(headers).find(([, url]) => !sites.some(({ origin }) => origin === url?.origin));
  return foreign && `${site.name} redirects to ${foreign[1]?.origin ?? 'an invalid URL'}, which is not forwarded.`;
}

export function answerHeaders(visit: Visit, headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const { 'strict-transport-security': _hsts, 'transfer-encoding': _framing, ...kept } = endToEnd(headers);
  const origins = visit.sites.map((site) => localOrigin(site, visit.hostname)).join(' ');
  // Also stops requests to addresses that are not rewritten, such as a direct upload to Glance.
  const policy = `default-src 'self' ${origins} ${origins.replaceAll('http:', 'ws:')} 'unsafe-inline' 'unsafe-eval' data: blob:; form-action 'self'`;
  return {
    ...kept,
    ...Object.fromEntries(redirectsOf(headers).map(([name, url]) => [name, localUrl(visit, url)])),
    'set-cookie': (headers['set-cookie'] ?? []).map((line) =>
      line.replace(/^__/, `${COOKIE_PREFIX}__`).replace(/;\s*secure\s*(?=;|$)/i, ''),
    ),
    'content-security-policy': [headers['content-security-policy'] ?? [], policy].flat().join(', '),
  };
}

/** Pages and API answers carry the console's URL. Downloads are users' data and stay as they are. */
export function hasLinks(headers: IncomingHttpHeaders): boolean {
  const isPage = /^(text\/html|application\/json)\b/.test(headers['content-type'] ?? '');
  return isPage && headers['content-disposition'] === undefined && headers['content-encoding'] === undefined;
}

export function localLinks(visit: Visit, text: string): string {
  return text.replaceAll(/https:\/\/[\w.:[\]-]+\//g, (root) => localUrl(visit, URL.parse(root)) ?? root);
}

function localUrl({ sites, hostname }: Visit, url: URL | null): string | undefined {
  const site = sites.find(({ origin }) => origin === url?.origin);
  return site && url ? `${localOrigin(site, hostname)}${url.pathname}${url.search}${url.hash}` : undefined;
}

/** Those that name a scheme or host. Relative ones stay on the site by themselves. */
function redirectsOf(headers: IncomingHttpHeaders): readonly (readonly [string, URL | null])[] {
  return REDIRECTS.flatMap((name) => {
    const url = URL.parse(String(headers[name] ?? ''), RELATIVE);
    return url?.origin === RELATIVE ? [] : [[name, url] as const];
  });
}

function endToEnd(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_BY_HOP.test(name)));
}
