// KA: what the hosts of a virtual router say of themselves and of each other, and what nobody has changed since the example.
// Manual: keepalived.conf(5)
import type { PlacedNode } from '../../../formats/keepalived-conf-read.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { addressesFor, ownName, shortName } from '../../views/names.ts';
import { bare, contests, elections, entries, placeOf, priorityOf, setting, vrrpInstances } from '../../views/vrrp.ts';
import type { VrrpInstance } from '../../views/vrrp.ts';

/** Addresses of keepalived.conf.sample, which packages install as the configuration. */
const EXAMPLE = /^(?:192\.168\.200\.(?:1[1-3678]|100)|10\.10\.10\.[23])$/;
/** The priority of a host whose own address it is. */
const OWNER = 255;

const rules: readonly Rule[] = [
  {
    id: 'KA38', letter: 'M', effect: 'errors', source: 'keepalived.conf(5): state, priority (the highest one wins, whatever the state says); comparison of the hosts',
    title: 'The backup has a higher priority than the master',
    explanation: 'The host that is called MASTER loses its address to the one that is called BACKUP as soon as both run: whoever looks for the address looks on the wrong host.',
    remediation: 'Give the host with `state MASTER` the highest priority, or write `state BACKUP` on all.',
    evaluate: (estate) => contests(estate).flatMap((group) => {
      const state = (each: (typeof group)[number]): string => setting(each.node, 'state')?.words[1] ?? 'BACKUP';
      const master = group.find((each) => state(each) === 'MASTER');
      const most = master === undefined ? Infinity : priorityOf(master.node);
      return group.filter((each) => state(each) === 'BACKUP' && priorityOf(each.node) > most).map((each) => hit(each.file, placeOf(each, 'priority'), `priority ${priorityOf(each.node)} here, ${most} on the master in ${master?.file.path ?? ''}`));
    }),
  },
  {
    id: 'KA39', letter: 'C', effect: 'outage', source: 'RFC 5798 section 6.1: only the owner of an address (priority 255) has it as its own; comparison of the hosts',
    title: 'The floating address is the fixed one of a host',
    explanation: 'While another host has it, that host is not reached, and answers beside the holder: connections break at random.',
    remediation: 'Write a free address into virtual_ipaddress.',
    evaluate: (estate) => {
      const fixed = fixedAddresses(estate);
      if (fixed.size === 0) return [];
      const shared = elections(estate).filter((group) => !group.some(({ node }) => priorityOf(node) === OWNER)).flat();
      return shared.flatMap(({ file, node }) => ['virtual_ipaddress', 'virtual_ipaddress_excluded'].flatMap((block) => entries(node, block)).flatMap((entry): readonly Hit[] => {
        const owner = fixed.get(bare(entry.words[0] ?? ''));
        return owner === undefined ? [] : [hit(file, entry, `${bare(entry.words[0] ?? '')} is also the address of ${owner}`)];
      }));
    },
  },
  {
    id: 'KA40', letter: 'M', effect: 'upkeep', source: 'https://github.com/acassen/keepalived/blob/master/keepalived/etc/keepalived/keepalived.conf.sample.in',
    title: 'Parts of the example are left',
    explanation: 'keepalived takes addresses that may be those of others, looks for servers that nobody has, and fills the log with their failures: real ones are lost among them.',
    remediation: 'Remove the blocks `virtual_server` and the addresses that came with the package.',
    evaluate: (estate) => estate.of('keepalived').flatMap((file) => {
      const servers = file.document.nodes.filter(({ words }) => words[0] === 'virtual_server');
      const addresses = vrrpInstances(estate).filter((instance) => instance.file === file).flatMap(({ node }) => entries(node, 'virtual_ipaddress'));
      const addressOf = ({ keyword, words }: PlacedNode) => (keyword === 'virtual_server' ? (words[1] ?? '') : keyword);
      const left = [...addresses, ...servers].filter((node) => EXAMPLE.test(bare(addressOf(node))));
      // One of them may be somebody's own.
      return (left.length < 2 ? [] : left.slice(0, 1)).map((node) => hit(file, node, `${addressOf(node)} is an address of the example`));
    }),
  },
  {
    id: 'KA46', letter: 'H', effect: 'outage', source: 'keepalived.conf(5): unicast_src_ip, unicast_peer; comparison of the instances',
    title: 'Instances of one file disagree on the address of their host',
    explanation: 'An instance that sends from the address of another host is not heard, or does not hear the others: several hosts take its floating address.',
    remediation: 'Write the own address of the host as unicast_src_ip in every instance, and those of the other hosts in unicast_peer.',
    evaluate: (estate) => [...grouped(vrrpInstances(estate, 'unicast_src_ip').flatMap(senderOf), ({ instance }) => instance.file).values()].flatMap(foreignSources),
  },
]; // prettier-ignore

export default rules;

/** Address → whose it is: what members say of themselves, and what /etc/hosts says of hosts that are known. */
function fixedAddresses(estate: Estate): ReadonlyMap<string, string> {
  const members = vrrpInstances(estate, 'unicast_src_ip', 'mcast_src_ip').flatMap(({ file, node }) =>
    ['unicast_src_ip', 'mcast_src_ip'].flatMap((key) => {
      const address = setting(node, key)?.words[1];
      return address === undefined ? [] : [[address, file.host ?? file.path] as const];
    }),
  );
  const named = estate.hosts.flatMap((host) => {
    const name = shortName(ownName(host) ?? '');
    return addressesFor(host, name).map(({ line }) => [line.address, name] as const);
  });
  return new Map([...named, ...members]);
}

interface Sender {
  readonly instance: VrrpInstance;
  readonly source: PlacedNode;
  readonly address: string;
  readonly device: string | undefined;
  readonly peers: readonly string[];
}

/** Lines with a condition are for several hosts; in a VRF, or local to a link, one address may be that of several. */
function senderOf(instance: VrrpInstance): readonly Sender[] {
  const { node } = instance;
  const source = setting(node, 'unicast_src_ip');
  const address = source?.words[1] ?? '';
  if (source === undefined || (node.condition ?? source.condition ?? setting(node, 'vrf')) !== undefined) return [];
  if (/^(?:$|\$|fe80:|169\.254\.)/i.test(address)) return [];
  const peers = entries(node, 'unicast_peer').flatMap(({ words, condition }) =>
    condition === undefined ? words.slice(0, 1) : [],
  );
  return [{ instance, source, address, peers, device: setting(node, 'interface')?.words[1] }];
}

/** An interface may have several addresses: two sources alone are no fault while each has peers of its own. */
function foreignSources(all: readonly Sender[]): readonly Hit[] {
  const named = grouped(all, ({ instance }) => instance.name);
  const calls = all.flatMap((sender) => sender.peers.map((peer) => ({ sender, peer })));
  const callers = grouped(
    calls.filter(({ sender, peer }) => sender.address !== peer),
    ({ peer }) => peer,
  );
  const ways = grouped(calls, ({ sender, peer }) => `${sender.device ?? ''} ${peer}`);
  // Of those on one way: the first, and the first with another address.
  const firsts = new Map(
    [...ways].map(([way, own]) => [
      way,
      [own[0], own.find(({ sender }) => sender.address !== own[0]?.sender.address)].flatMap(
        (call) => call?.sender ?? [],
      ),
    ]),
  );
  return all.flatMap(({ instance: { file, name }, source, address, device, peers }) => {
    // One name twice: the files of several hosts, pasted into one.
    if (named.get(name)?.length !== 1) return [];
    const calling = callers.get(address)?.[0]?.sender;
    if (calling !== undefined)
      return [
        hit(file, source, `${address} is unicast_src_ip of ${name}, and also a peer of ${calling.instance.name}`),
      ];
    if (device === undefined) return [];
    const beside = peers
      .flatMap((peer) => firsts.get(`${device} ${peer}`) ?? [])
      .find((other) => other.address !== address && other.source.line < source.line);
    if (beside === undefined) return [];
    return [
      hit(
        file,
        source,
        `unicast_src_ip is ${address} here and ${beside.address} in ${beside.instance.name}, on one interface and to the same peer`,
      ),
    ];
  });
}
