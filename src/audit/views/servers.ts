// The servers of HAProxy's proxies, for rules that judge one at a time.
import { flatMapped } from '../../lib/flat-mapped.ts';
import type { Estate } from '../estate.ts';
import { hit } from '../rule.ts';
import type { Hit } from '../rule.ts';
import { serverProxies } from './proxies.ts';
import type { Proxy, Server } from './proxies.ts';

/** One finding at most: the servers of a proxy are mostly written alike. */
export function firstFault(proxy: Proxy, judge: (server: Server) => string | undefined): readonly Hit[] {
  const server = proxy.servers.find((each) => judge(each) !== undefined);
  return server === undefined ? [] : [hit(proxy.file, server.line, `${server.name} ${judge(server) ?? ''}`)];
}

/** Those whose address matches. Many servers are on few hosts. */
export function serversAt(estate: Estate, pattern: RegExp): readonly Server[] {
  if (!estate.view(addresses).some((address) => pattern.test(address))) return [];
  return flatMapped(serverProxies(estate), ({ servers }) => servers.filter(({ address }) => pattern.test(address)));
}

function addresses(estate: Estate): readonly string[] {
  const all = new Set<string>();
  for (const { servers } of serverProxies(estate)) for (const { address } of servers) all.add(address);
  return [...all];
}
