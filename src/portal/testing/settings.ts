// Settings of portals on free ports of the loopback address.
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import type { Listener, PortalSettings } from '../../model/portal.ts';

export const SECRET = 'the secret that all these portals share';

export async function freeListeners(count: number): Promise<readonly Listener[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map(async (server) => once(server, 'listening')));
  const listeners = servers.map((server) => ({ address: '127.0.0.1', port: (server.address() as AddressInfo).port }));
  await Promise.all(servers.map(async (server) => once(server.close(), 'close')));
  return listeners;
}

export function urlOf({ address, port }: Listener, scheme = 'http'): string {
  return `${scheme}://${address}:${port}`;
}

/** Two portals that know each other. */
export async function pairSettings(
  api: string,
  own: Pick<PortalSettings, 'origin' | 'consoles' | 'novnc'> & Partial<PortalSettings>,
): Promise<readonly [PortalSettings, PortalSettings]> {
  const [a, b, c, d] = (await freeListeners(4)) as [Listener, Listener, Listener, Listener];
  const shared = {
    secret: SECRET,
    api: { identity: api, compute: api, volume: api },
    domains: ['campus', 'Default'],
    computeHosts: [],
    ...own,
  };
  return [
    { ...shared, listen: a, internal: b, peers: [urlOf(d)] },
    { ...shared, listen: c, internal: d, peers: [urlOf(b)] },
  ];
}
