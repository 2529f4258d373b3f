// Neutron's ports, and what each kind of port is for.
// Upstream: neutron_lib/constants.py (DEVICE_OWNER_*)
import { listAll } from '../../openstack/pages.ts';
import type { Making } from './maker.ts';

export interface Port {
  readonly id: string;
  readonly name?: string;
  readonly project_id: string;
  readonly description?: string;
  readonly fixed_ips: readonly { readonly subnet_id: string; readonly ip_address: string }[];
  readonly device_id: string;
  readonly device_owner: string;
}

export async function portsOf(
  { session, signal }: Pick<Making, 'session' | 'signal'>,
  query: string,
): Promise<readonly Port[]> {
  return listAll<Port>(session, 'network', { path: `/ports?${query}`, key: 'ports', signal });
}

export function isRouterInterface({ device_owner: owner }: Port): boolean {
  return /router_interface|ha_router_replicated/.test(owner);
}

/** DHCP, metadata and the like: Neutron removes these itself, with the network or the router interface. The OVN
 * provider removes its health check port with the last member on the subnet. */
export function isServicePort({ device_owner: owner }: Port): boolean {
  return /^(?:network:(?:dhcp|distributed|floatingip_agent_gateway|router_centralized_snat)|ovn-lb-hm:distributed)$/.test(
    owner,
  );
}

/** Created by hastack for a router, in a run that was interrupted before it attached the port. */
export function isSparePort({ mark }: Pick<Making, 'mark'>, port: Port): boolean {
  return port.device_id === '' && port.description === mark.description;
}
