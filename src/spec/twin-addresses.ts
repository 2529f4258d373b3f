// Addresses that the lab assigns to twins: for BMCs and tunnels. A twin keeps its own when other hosts come or go.
import type { Host } from '../model/cluster.ts';
import { contains, nthAddress } from './addresses.ts';

interface Pool {
  readonly cidr: string;
  /** The twins of the lab, if it is up. */
  readonly existing: readonly Host[];
  readonly addressOf: (twin: Host) => string | undefined;
}

/** In the order of `hosts`. A new twin gets the first free address from its position on. */
export function twinAddresses(hosts: readonly Host[], pool: Pool): readonly (string | undefined)[] {
  const kept = new Map(pool.existing.map((twin) => [twin.name, pool.addressOf(twin)]));
  const taken = new Set(kept.values());
  const takeFrom = (position: number): string | undefined => {
    const address = nthAddress(pool.cidr, position);
    if (address !== undefined && taken.has(address)) return takeFrom(position + 1);
    taken.add(address);
    return address;
  };
  return hosts.map(({ name }, index) => {
    const address = kept.get(name);
    return address !== undefined && contains(pool.cidr, address) ? address : takeFrom(index + 1);
  });
}
