// Whole lists, however many pages a service makes of them. Each service tells in another way where the next one is:
// `networks_links`, `volume_type_links`, `links.next` or `next`; only its path and query are followed, since the address may be an inner one.
import { HastackError } from '../model/error.ts';
import type { ApiCall, Service, Session } from './session.ts';

export interface ListCall extends Pick<ApiCall, 'path' | 'version' | 'signal'> {
  /** Where the items stand in the answer: `networks`. */
  readonly key: string;
}

const MOST_PAGES = 10_000;
/** Keystone 27 ends these lists at max_db_limit, and says so only with list_limit set (get_limit_or_max in driver_hints.py). */
const CUT_BY_KEYSTONE = /^\/(?:domains|projects|users|groups)(?:\?|$)/;
const MAX_DB_LIMIT = 1000;
const SERVER_DETAILS = '/servers/detail';
/** A busy Nova needs longer for its default of 1,000 than the load balancers wait. */
const NOVA_PAGE = 200;

type Page = readonly { readonly id?: string; readonly status?: string }[];

export async function listAll<T>(session: Session, service: Service, call: ListCall): Promise<readonly T[]> {
  const { key, ...asked } = call;
  const first = asked.path.startsWith(SERVER_DETAILS)
    ? { ...asked, path: withQuery(asked.path, `limit=${NOVA_PAGE}`) }
    : asked;
  const items: T[] = [];
  let path: string | undefined = first.path;
  for (let page = 0; path !== undefined && page < MOST_PAGES; page += 1) {
    // oxlint-disable-next-line no-await-in-loop
    const answer: Readonly<Record<string, unknown>> = await session.request(service, { ...first, path });
    const listed: Page = Array.isArray(answer[key]) ? (answer[key] as Page) : [];
    const found = key === 'servers' ? withoutRepeats(listed, items as Page) : listed;
    const isRepeated: boolean = service === 'identity' && ignoresMarker(path, found);
    if (!isRepeated) items.push(...(found as readonly T[]));
    const next: string | undefined = isRepeated ? undefined : (nextOf(answer) ?? unannounced(first.path, listed));
    if (next === undefined && answer['truncated'] === true) throw truncated(key, items.length);
    path = next === undefined ? undefined : `${first.path.split('?')[0]}${queryOf(next)}`;
  }
  if (path !== undefined) throw new Error(`${service}: the list of ${key} does not end after ${MOST_PAGES} pages`);
  return items;
}

/** As Keystone does for LDAP, and for most of its other lists. */
function ignoresMarker(path: string, found: Page): boolean {
  const marker = new URLSearchParams(queryOf(path)).get('marker');
  return found.some(({ id }) => id === marker);
}

/** After a marker that is still being scheduled, Nova starts over with the scheduled instances. */
function withoutRepeats(listed: Page, earlier: Page): Page {
  const known = new Set(earlier.map(({ id }) => id));
  return listed.filter(({ id }) => !known.has(id));
}

/**
 * Nova counts an instance that is being scheduled twice and lists it once. The page is then short, and has no link
 * (get_all in nova/compute/api.py).
 */
function unannounced(path: string, found: Page): string | undefined {
  const building = path.startsWith(SERVER_DETAILS) ? found.filter(({ status }) => status === 'BUILD').length : 0;
  // Half a page allows for a lowered api.max_limit.
  const isCutByNova = building > 0 && found.length + building >= NOVA_PAGE / 2;
  const isCutByKeystone = found.length >= MAX_DB_LIMIT && CUT_BY_KEYSTONE.test(path);
  if (!isCutByNova && !isCutByKeystone) return undefined;
  return withQuery(path, `marker=${encodeURIComponent(found.at(-1)?.id ?? '')}`);
}

function withQuery(path: string, parameter: string): string {
  return `${path}${path.includes('?') ? '&' : '?'}${parameter}`;
}

function truncated(key: string, count: number): HastackError {
  return new HastackError({
    code: 'refused',
    message: `Keystone truncated the list of ${key} after ${count} entries (list_limit)`,
    hint: 'raise or remove list_limit in keystone.conf: hastack does not act on an incomplete list',
  });
}

function nextOf(answer: Readonly<Record<string, unknown>>): string | undefined {
  const [, links] = Object.entries(answer).find(([name]) => name.endsWith('_links')) ?? [];
  if (Array.isArray(links)) {
    const next = (links as readonly { readonly rel?: string; readonly href?: string }[]).find(
      ({ rel }) => rel === 'next',
    );
    return next?.href;
  }
  const { next } = (answer['links'] ?? answer) as { readonly next?: unknown };
  return typeof next === 'string' ? next : undefined;
}

function queryOf(address: string): string {
  const at = address.indexOf('?');
  return at < 0 ? '' : address.slice(at);
}
