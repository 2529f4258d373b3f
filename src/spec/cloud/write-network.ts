// A network that was found, with its subnets, as it is written: what it would have anyway is not said. Pure.
import { parseCidr, usableRange, formatAddress } from '../../lib/cidr.ts';
import { ownName } from '../../model/cloud-objects.ts';
import type { FoundObject, Value } from '../../model/cloud-objects.ts';

export function writtenNetwork(
  { fields }: FoundObject,
  found: readonly FoundObject[],
): Readonly<Record<string, unknown>> {
  const { physical, vlan, external, shared } = fields;
  const isSix = ({ key }: FoundObject): boolean => ownName(key).includes(':');
  const subnets = found
    .toSorted((a, b) => Number(isSix(a)) - Number(isSix(b)))
    .map((subnet) => subnetOf(subnet, external === true));
  return {
    ...(physical === null ? {} : { physical, ...(vlan === null ? {} : { vlan }) }),
    ...(external === true ? { external } : {}),
    ...(shared === true ? { shared } : {}),
    ...subnets[0],
    ...(subnets.length < 2 ? {} : { subnets: subnets.slice(1) }),
  };
}

function subnetOf({ key, fields }: FoundObject, external: boolean): Readonly<Record<string, unknown>> {
  const cidr = ownName(key);
  const { gateway, pool, dns, dhcp } = fields;
  const usual = usualOf(cidr);
  return {
    cidr,
    ...(gateway === usual.gateway ? {} : { gateway: gateway ?? false }),
    ...(pool === usual.pool || pool === '' ? {} : { pool }),
    ...(isEmpty(dns) ? {} : { dns }),
    ...(dhcp === !external ? {} : { dhcp }),
  };
}

/** The first address is the router's, all others are given out. */
function usualOf(cidr: string): { readonly gateway?: string; readonly pool?: string } {
  const parsed = parseCidr(cidr);
  if (parsed === undefined) return {};
  const { first, last } = usableRange(parsed);
  // In IPv6 Neutron gives the router the address of the network itself.
  if (parsed.family === 6)
    return {
      gateway: formatAddress({ ...first, number: parsed.first }),
      pool: `${formatAddress(first)}-${formatAddress(last)}`,
    };
  const second = formatAddress({ ...first, number: first.number + 1n });
  return { gateway: formatAddress(first), pool: `${second}-${formatAddress(last)}` };
}

function isEmpty(value: Value | undefined): boolean {
  return !Array.isArray(value) || value.length === 0;
}
