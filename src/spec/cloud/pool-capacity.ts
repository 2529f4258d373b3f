// External networks with fewer IPv4 addresses than routers: each router's gateway takes one from an allocation pool. Pure.
import { hostCount, parseAddress, parseCidr } from '../../lib/cidr.ts';
import { grouped } from '../../lib/grouped.ts';
import { keyOf, outerKey, ownName } from '../../model/cloud-objects.ts';
import type { WantedObject } from '../../model/cloud-objects.ts';
import type { Finding } from '../../model/finding.ts';
import { inRange, parseRange } from '../addresses.ts';
import type { AddressRange } from '../addresses.ts';

export function exhaustedPools(objects: readonly WantedObject[]): readonly Omit<Finding, 'rule' | 'source'>[] {
  const ipv4 = objects.filter(({ kind, key }) => kind === 'subnet' && !ownName(key).includes(':'));
  const routers = objects.filter(({ kind }) => kind === 'router');
  return [...grouped(routers, ({ fields }) => fields['external'])].flatMap(([network, attached]) => {
    if (typeof network !== 'string') return [];
    const subnets = ipv4.filter(({ key }) => outerKey(key) === keyOf(network));
    const available = subnets.reduce((sum, subnet) => sum + poolSize(subnet), 0);
    const pooled = attached.filter((router) => subnets.some((subnet) => usesPool(router, subnet)));
    const firstWithout = pooled[available];
    if (firstWithout === undefined) return [];
    return [
      {
        at: firstWithout.at,
        severity: 'warning',
        message: `${pooled.length} routers each need an address on ${network}, which has ${available}.`,
        impact: 'Some routers get no gateway, and no address is left for floating IPs.',
        remediation: `Enlarge the pool of ${network}, or attach the instances to a shared network without these routers.`,
      },
    ];
  });
}

function poolSize(subnet: WantedObject): number {
  const pool = poolOf(subnet);
  const number = (address: string): number => Number(parseAddress(address)?.number);
  if (pool !== undefined) return number(pool.last) - number(pool.first) + 1;
  const cidr = parseCidr(ownName(subnet.key));
  return cidr === undefined ? 0 : Number(hostCount(cidr)) - (subnet.fields['gateway'] === null ? 0 : 1);
}

function usesPool({ fields: { address } }: WantedObject, subnet: WantedObject): boolean {
  const pool = poolOf(subnet);
  return typeof address !== 'string' || pool === undefined || inRange(pool, address);
}

function poolOf({ fields: { pool } }: WantedObject): AddressRange | undefined {
  return typeof pool === 'string' ? parseRange(pool) : undefined;
}
