// The options of the service `desktops`: where users reach the portal, and with which viewers. Pure.
import type { Cluster, Vip } from './cluster.ts';

export const DESKTOPS = 'desktops';
export const PORTAL_UNIT = 'hastack-portal';
export const IDLE_UNIT = 'hastack-idle-desktops';

/** Undefined: the cluster has no portal. */
export function edgeVip({ services, vips }: Pick<Cluster, 'services' | 'vips'>): Vip | undefined {
  return vips.find(({ name }) => name === services[DESKTOPS]?.['vip']);
}

/** `https://desk.example.org` */
export function edgeOrigin({ dnsName, address }: Vip): string {
  return new URL(`https://${dnsName ?? (address.includes(':') ? `[${address}]` : address)}`).origin;
}

/** Networks whose connections begin with a PROXY header. */
export function proxyFrom({ services }: Pick<Cluster, 'services'>): readonly string[] {
  const networks = services[DESKTOPS]?.['proxyFrom'];
  return Array.isArray(networks) ? networks.map(String) : [];
}

export function hasSpice({ services }: Pick<Cluster, 'services'>): boolean {
  return DESKTOPS in services && services[DESKTOPS]?.['spice'] !== false;
}
