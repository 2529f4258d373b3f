// Addresses in answers: lists and ranges of them, who has one already, and free ones to propose. IPv4 only: services
// among themselves and floating addresses need it.
import { compareAddresses, formatAddress, hostCount, hostsOf, parseAddress, parseCidr } from '../../lib/cidr.ts';
import { plural } from '../../lib/text.ts';
import { inRange, isUsable, parseNetwork, parseRange } from '../addresses.ts';
import { NONE } from './question.ts';
import type { Given, Taken } from './question.ts';

/** No list of servers is longer. */
const MOST = 1000;
/** Below are routers, in most networks. */
const FIRST_FREE = 10;

/** `10.10.1.11-10.10.1.13`, `10.10.1.11-13`, `10.10.1.11, 10.10.1.12`; undefined when a part is no address. */
export function addressesIn(text: string): readonly string[] | undefined {
  const parts = text
    .replaceAll(/\s*-\s*/g, '-')
    .split(/[\s,]+/)
    .filter((part) => part !== '')
    .map(addressesOf);
  return parts.length === 0 || parts.includes(undefined) ? undefined : parts.flatMap((part) => part ?? []);
}

function addressesOf(part: string): readonly string[] | undefined {
  const [from = '', to = from, ...rest] = part.split('-');
  const first = parseAddress(from);
  const last = parseAddress(/^\d{1,3}$/.test(to) ? from.replace(/\d+$/, to) : to);
  if (first?.family !== 4 || last?.family !== 4 || rest.length > 0 || compareAddresses(first, last) > 0)
    return undefined;
  const count = Number(last.number - first.number) + 1;
  if (count > MOST) return undefined;
  return Array.from({ length: count }, (_, index) =>
    formatAddress({ family: 4, number: first.number + BigInt(index) }),
  );
}

/** As short as it can be read again: a range where they follow each other. */
export function addressText(addresses: readonly string[]): string {
  const [first = '', last = first] = [addresses[0], addresses.at(-1)];
  const range = `${first}-${last}`;
  return addresses.length > 1 && addressesIn(range)?.join() === addresses.join() ? range : addresses.join(', ');
}

/** A network, also given as the address of a server in it. */
export function takeNetwork(answer: string, room: number): Taken {
  const network = parseNetwork(answer)?.network;
  const parsed = parseCidr(network ?? '');
  if (network === undefined || parsed?.family !== 4) {
    return {
      wrong: `${quoted(answer)} is not a network`,
      write: 'write an address in it and its size, as `ip -brief address` shows them on a server: 192.168.1.11/24',
    };
  }
  const there = Number(hostCount(parsed));
  if (there >= room) return { value: network };
  return {
    wrong: `${network} has room for ${plural(there, 'address', 'addresses')}, and ${room} are needed`,
    write: `is it larger, for example ${network.replace(/\/.*/, '/24')}?`,
  };
}

/** As many addresses as there are servers, in their network, each once. */
export function takeServerAddresses(answer: string, network: string, servers: number): Taken {
  const addresses = addressesIn(answer);
  if (addresses === undefined) {
    return {
      wrong: `${quoted(answer)} is not a list of addresses`,
      write: `write them like ${exampleAddresses(network, Math.max(2, servers))}, or with commas`,
    };
  }
  const outside = addresses.find((address) => !isUsable(network, address));
  if (outside !== undefined) return notIn(outside, network);
  const twice = addresses.find((address, index) => addresses.indexOf(address) !== index);
  if (twice !== undefined) return { wrong: `${twice} is there twice`, write: 'every server has its own' };
  if (addresses.length === servers) return { value: addressText(addresses) };
  return {
    wrong: `these are ${plural(addresses.length, 'address', 'addresses')} for ${plural(servers, 'server')}`,
    write: 'write one for each, in the order of their names',
  };
}

/** An address of a network that nothing has yet. */
export function takeFree(answer: string, network: string, given: Given): Taken {
  const address = parseAddress(answer);
  if (freeAddress(network, given) === '' && answer === '')
    return { wrong: `${network} has no free address left`, write: 'start again with a larger network' };
  if (address?.family !== 4) {
    return { wrong: `${quoted(answer)} is not an address`, write: `write one like ${freeAddress(network, given)}` };
  }
  const text = formatAddress(address);
  if (!isUsable(network, text)) return notIn(text, network);
  const owner = ownerOf(text, given);
  return owner === undefined
    ? { value: text }
    : {
        wrong: `${text} is the address of ${owner}`,
        write: `write a free one, for example ${freeAddress(network, given)}`,
      };
}

/** First to last address for instances, none of which anything else has. */
export function takeRange(answer: string, network: string, given: Given): Taken {
  const range = parseRange(answer.replace(/^(.*\.)(\d+)(\s*-\s*)(\d{1,3})$/, '$1$2$3$1$4'));
  if (range === undefined || range.first === range.last) {
    return {
      wrong: `${quoted(answer)} is not a range of addresses`,
      write: `write the first and the last one: ${exampleRange(network, given)}`,
    };
  }
  const outside = [range.first, range.last].find((address) => !isUsable(network, address));
  if (outside !== undefined) return notIn(outside, network);
  const taken = owned(given).find(({ address }) => inRange(range, address));
  if (taken === undefined) return { value: `${range.first}-${range.last}` };
  return {
    wrong: `${taken.address} is in it, the address of ${taken.owner}`,
    write: `write a range of free ones, for example ${exampleRange(network, given)}`,
  };
}

function notIn(address: string, network: string): Taken {
  return {
    wrong: `${address} is not an address that a server can have in ${network}`,
    write: 'look at the numbers again, also at those of the network',
  };
}

interface Owned {
  readonly address: string;
  readonly owner: string;
}

/** Who has which address, by the answers so far. */
function owned(given: Given): readonly Owned[] {
  const names = given.names.split(', ');
  const servers = (['addresses', 'dataAddresses'] as const).flatMap((key) =>
    (addressesIn(given[key]) ?? []).map((address, index) => ({ address, owner: names[index] ?? 'a server' })),
  );
  return [
    ...servers,
    ...(addressesIn(given.bmcAddresses) ?? []).map((address) => ({ address, owner: 'a BMC' })),
    ...[given.quorumDevice, given.quorumDataAddress].map((address) => ({ address, owner: 'the quorum device' })),
    ...[given.nfsImages, given.nfsVolumes].map((path) => ({ address: hostOf(path), owner: 'the NFS server' })),
    { address: given.share, owner: 'the NFS share' },
    { address: given.vip, owner: 'the cloud' },
    { address: given.internalVip, owner: 'the services' },
    { address: given.gateway, owner: 'the router' },
  ].filter(({ address }) => parseAddress(address) !== undefined);
}

/** Of an NFS export. */
export function hostOf(path: string): string {
  return path.replace(/:\/.*/, '');
}

export function ownerOf(address: string, given: Given): string | undefined {
  return owned(given).find((each) => each.address === address)?.owner;
}

/** Where most routers are. */
export function routerAddress(network: string, given: Given): string {
  const [first = ''] = usable(network);
  return ownerOf(first, given) === undefined ? first : freeAddress(network, given);
}

export function freeAddress(network: string, given: Given): string {
  return freeOnes(network, given)[0] ?? '';
}

/** So many addresses that follow each other, beside the usual places of routers where there is room. */
export function exampleAddresses(network: string, count: number): string {
  const all = usable(network);
  const start = all.length >= FIRST_FREE + count + 2 ? FIRST_FREE : all.length > count + 3 ? 1 : 0;
  return addressText(all.slice(start, start + count));
}

const MOST_FLOATING = 50;

/** The end of the longest row of free addresses, but for a few after them: others may live there too. */
export function exampleRange(network: string, given: Given): string {
  const taken = new Set(owned(given).map(({ address }) => address));
  const rows: string[][] = [[]];
  for (const address of usable(network)) {
    if (taken.has(address)) rows.push([]);
    else rows.at(-1)?.push(address);
  }
  const longest = rows.reduce((best, row) => (row.length > best.length ? row : best));
  const after = Math.min(5, Math.floor(longest.length / 4));
  const free = longest.slice(0, longest.length - after).slice(-Math.min(MOST_FLOATING, Math.ceil(longest.length / 2)));
  return `${free[0] ?? ''}-${free.at(-1) ?? ''}`;
}

function freeOnes(network: string, given: Given): readonly string[] {
  const all = usable(network);
  const servers = new Set([given.addresses, given.dataAddresses].flatMap((text) => addressesIn(text) ?? []));
  const firstServer = all.slice(0, FIRST_FREE).findIndex((address) => servers.has(address));
  // New servers take the addresses after the last one, so count down: from below the servers, then from the top.
  // The first and the last address are often a router's, and come last.
  const below = all.slice(1, firstServer === -1 ? FIRST_FREE : firstServer).toReversed();
  const taken = new Set(owned(given).map(({ address }) => address));
  return [...below, ...all.slice(0, -1).toReversed(), ...all.slice(-1)].filter((address) => !taken.has(address));
}

function usable(network: string): readonly string[] {
  const parsed = parseCidr(network);
  return parsed === undefined ? [] : [...hostsOf(parsed, MOST)];
}

export function isThere(network: string): boolean {
  return network !== '' && network !== NONE;
}

export function quoted(answer: string): string {
  return answer === '' ? 'nothing' : `"${answer}"`;
}
