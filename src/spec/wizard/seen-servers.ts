// Answers to the questions of `hastack init` that servers give themselves: names, networks, cards, disks. What they do not
// agree on is said. Pure.
import { formatCidr, parseCidr } from '../../lib/cidr.ts';
import { grouped } from '../../lib/grouped.ts';
import { listed, plural } from '../../lib/text.ts';
import { ENOUGH } from './layouts.ts';
import { isPlainCard } from './network-questions.ts';
import { NONE } from './question.ts';
import { plainName } from '../../lib/plain-name.ts';
import type { Key } from './question.ts';

export interface SeenCard {
  readonly name: string;
  /** Switched on, and the cable carries. */
  readonly up: boolean;
  /** `10.10.1.11/24`, IPv4. */
  readonly addresses: readonly string[];
}

export interface SeenServer {
  readonly name: string;
  /** As it was reached. */
  readonly address: string;
  /** Physical ones and bonds; not those that are part of a bond. */
  readonly cards: readonly SeenCard[];
  /** The card with the default route. */
  readonly routed: string | undefined;
  /** Whole disks with nothing on them. */
  readonly emptyDisks: number;
  readonly memoryGiB: number;
  readonly board: boolean;
}

export interface SeenAnswers {
  readonly answers: Readonly<Partial<Record<Key, string>>>;
  readonly notes: readonly string[];
}

/** A card of a server with its address and network. */
interface Place {
  readonly card: string;
  readonly address: string;
  readonly network: string;
}

export function answersOf(servers: readonly SeenServer[]): SeenAnswers {
  const own = servers.map(ownPlace);
  const management = common(own);
  const data = secondNetwork(servers, management?.network);
  const spare = freeCard(servers);
  const plain = [management?.card, data?.card].every((card) => isPlainCard(card ?? ''));
  const shared = spare === undefined && plain ? management?.card : undefined;
  const free = spare ?? shared;
  const disks = servers.slice(0, ENOUGH).every(({ emptyDisks }) => emptyDisks > 0) ? 'empty' : 'file';
  return {
    answers: {
      servers: String(servers.length),
      names: namesOf(servers).join(', '),
      ...(management === undefined ? {} : { network: management.network, addresses: addressesText(own), interface: management.card }),
      ...(data === undefined ? { data: NONE } : { data: data.network, dataAddresses: data.addresses, dataInterface: data.card }),
      ...(free === undefined ? { external: NONE } : { externalInterface: free }),
      disks,
    },
    notes: [
      ...(management === undefined ? [`the servers are in different networks: ${listed([...new Set(own.map((place) => place?.network ?? 'none'))])}`] : []),
      ...unevenMemory(servers),
      ...otherCards(servers, own, { usual: management?.card, shared: shared !== undefined }),
      ...(shared === undefined ? [] : [`no other NIC is free on all of them: instances share ${shared}, which apply puts into a bridge`]),
      ...(free === undefined ? ['no NIC without an address is free on all of them: there are no floating IPs until you add one'] : []),
      ...servers.filter(({ board }) => board).map(({ name }) => `${name} has a BMC, which fencing can use (--bmc-addresses)`),
      ...(disks === 'file' ? [`no empty disk on each of the first ${plural(Math.min(ENOUGH, servers.length), 'server')}: Ceph can use a file instead, DRBD cannot`] : []),
    ],
  };
} // prettier-ignore

/** The first ones run the cloud, the others its instances: those need the memory. */
function unevenMemory(servers: readonly SeenServer[]): readonly string[] {
  const bySize = servers.toSorted((a, b) => b.memoryGiB - a.memoryGiB);
  const large = bySize.find((server) => servers.indexOf(server) < ENOUGH);
  const small = bySize.findLast((server) => servers.indexOf(server) >= ENOUGH);
  if (large === undefined || small === undefined || large.memoryGiB < 1.5 * small.memoryGiB) return [];
  return [
    `${large.name} would be a controller with ${large.memoryGiB} GiB, ${small.name} a compute host with ${small.memoryGiB}: name the smaller servers first`,
  ];
}

function namesOf(servers: readonly SeenServer[]): readonly string[] {
  const names = servers.map(({ name }) => plainName(name.split('.')[0] ?? ''));
  return names.map((name, index) =>
    name === '' || name === 'localhost' || names.indexOf(name) < index ? `srv${index + 1}` : name,
  );
}

function placesOf({ cards }: SeenServer): readonly Place[] {
  return cards.flatMap(({ name, addresses }) =>
    addresses.flatMap((text) => {
      const parsed = parseCidr(text);
      return parsed === undefined
        ? []
        : [{ card: name, address: text.split('/')[0] ?? '', network: formatCidr(parsed) }];
    }),
  );
}

/** Where it was reached; by a name or through a router, where its own way out is. */
function ownPlace(server: SeenServer): Place | undefined {
  const places = placesOf(server);
  return places.find(({ address }) => address === server.address) ?? places.find(({ card }) => card === server.routed);
}

function common(places: readonly (Place | undefined)[]): Place | undefined {
  const [first] = places;
  if (first === undefined || places.some((place) => place?.network !== first.network)) return undefined;
  return { ...first, card: mostFrequent(places.map((place) => place?.card ?? '')) };
}

function secondNetwork(servers: readonly SeenServer[], management: string | undefined) {
  const [first] = servers;
  for (const { network } of first === undefined ? [] : placesOf(first)) {
    const places = servers.map((server) => placesOf(server).find((place) => place.network === network));
    if (network === management || places.includes(undefined)) continue;
    return { network, addresses: addressesText(places), card: mostFrequent(places.map((place) => place?.card ?? '')) };
  }
  return undefined;
}

function freeCard(servers: readonly SeenServer[]): string | undefined {
  const free = servers.map(({ cards }) =>
    cards.filter(({ up, addresses }) => up && addresses.length === 0).map(({ name }) => name),
  );
  return free[0]?.find((name) => free.every((names) => names.includes(name)));
}

function otherCards(
  servers: readonly SeenServer[],
  places: readonly (Place | undefined)[],
  { usual, shared }: { readonly usual: string | undefined; readonly shared: boolean },
): readonly string[] {
  return servers.flatMap(({ name }, index) => {
    const card = places[index]?.card;
    if (card === undefined || usual === undefined || card === usual) return [];
    return [
      `${name} has its address on ${card}: write interfaces: { management: ${card}${shared ? `, external: ${card}` : ''} } there`,
    ];
  });
}

function addressesText(places: readonly (Place | undefined)[]): string {
  return places.map((place) => place?.address ?? '').join(', ');
}

function mostFrequent(words: readonly string[]): string {
  return [...grouped(words, (word) => word)].toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0] ?? '';
}
