// Decision 11: our own nftables table from the components' ports. Ports for members are open to the cluster's
// hosts, VIPs and operators only; ports for anyone are open on their network. Everything else that arrives on the
// cluster's networks is dropped, and so is what non-members send to its addresses through any other interface.
// SSH is open to anyone, unless `ssh.from` limits it to members.
// Provider bridges are for instances: there the host answers nothing, not even SSH.
// Loaded with a rollback that a new SSH connection must confirm.
// Manual: nft(8).
import { writeNftTableBody } from '../formats/nft-ruleset.ts';
import type { NftChain, NftMatch, NftRule } from '../formats/nft-ruleset.ts';
import { outermost } from '../lib/cidr.ts';
import { CHALLENGE_PORT, acmeVips } from '../model/acme.ts';
import { component } from '../model/component.ts';
import type { HostContext, PortContribution } from '../model/component.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { absent } from '../resources/file.ts';
import { nftTable } from '../resources/nftables.ts';
import { unit } from '../resources/unit.ts';
import { closedInterfaces } from './shared/provider-networks.ts';
import { balancedVips, portsAtVip } from './shared/vips.ts';

const RULES_PATH = '/etc/hastack/nftables/inet-hastack.nft';
/** `raw` in nft(8). */
const BEFORE_CONNTRACK = -300;

/**
 * As Debian's nftables.service. With the default dependencies it would come after sysinit.target, which on hosts with
 * cloud-init comes after the network: a cycle, out of which systemd drops one of them. Debian's own unit empties all
 * tables before it loads its file.
 */
const BEFORE_THE_NETWORK = {
  Description: 'Firewall of the cluster',
  DefaultDependencies: 'no',
  Wants: 'network-pre.target',
  Before: 'network-pre.target shutdown.target',
  After: 'local-fs.target nftables.service',
  Conflicts: 'shutdown.target',
} as const;

export default component({
  id: 'firewall',
  title: 'Firewall',
  roles: ['control', 'network', 'compute', 'storage', 'balancer', 'database', 'messaging', 'arbiter'],
  after: ['base'],
  startedBy: 'host',
  when: (cluster) => cluster.firewall === 'managed',
  steps: [{ on: 'each', resources: firewallResources }],
  failure: () => ({ needs: { kind: 'at-least', count: 0 }, interruption: {} }),
});

function firewallResources(ctx: HostContext): readonly Resource[] {
  return [
    nftTable({ family: 'inet', name: 'hastack', ruleset: ruleset(ctx), path: RULES_PATH }),
    configFile(ctx, {
      path: '/etc/systemd/system/hastack-firewall.service',
      format: 'systemd',
      tree: {
        Unit: BEFORE_THE_NETWORK,
        Service: { Type: 'oneshot', RemainAfterExit: 'yes', ExecStart: `/usr/sbin/nft -f ${RULES_PATH}` },
        Install: { WantedBy: 'sysinit.target' },
      },
    }),
    // Where earlier versions enabled it; without the link the unit counts as disabled and is enabled anew.
    absent('/etc/systemd/system/multi-user.target.wants/hastack-firewall.service'),
    unit('hastack-firewall', { onChange: 'nothing' }),
  ];
}

function ruleset(ctx: HostContext): string {
  const all = members(ctx);
  return writeNftTableBody({
    sets: [
      { name: 'members4', type: 'ipv4_addr', elements: all.filter((address) => !address.includes(':')) },
      { name: 'members6', type: 'ipv6_addr', elements: all.filter((address) => address.includes(':')) },
    ],
    chains: [
      {
        name: 'input',
        hook: { hook: 'input', priority: 0 },
        policy: 'accept',
        rules: [
          { match: { states: ['established', 'related'] }, verdict: 'accept' },
          { match: { inputInterface: 'lo' }, verdict: 'accept' },
          ...providerRules(ctx),
          { match: { protocol: 'icmp' }, verdict: 'accept' },
          { match: { protocol: 'icmpv6' }, verdict: 'accept' },
          ...edgeRules(ctx),
          ...sshRules(ctx),
          ...portRules(ctx),
          ...vipRules(ctx),
          ...challengeRules(ctx),
          ...clusterInterfaces(ctx).map((inputInterface): NftRule => ({
            match: { inputInterface },
            counter: true,
            verdict: 'drop',
          })),
          ...otherInterfaceRules(ctx),
        ],
      },
      ...untrackedTunnels(ctx),
    ],
  });
}

/** Instances' packets are not affected: Open vSwitch forwards them without the input hook. */
function providerRules(ctx: HostContext): readonly NftRule[] {
  const switches = [...ctx.members('ovn-host'), ...ctx.members('neutron-ovs-agent')];
  if (!switches.some(({ name }) => name === ctx.host.name)) return [];
  return closedInterfaces(ctx.cluster, ctx.host).map((inputInterface) => ({
    match: { inputInterface },
    counter: true,
    verdict: 'drop',
  }));
}

/** The source port of a tunnel packet is a hash of the inner flow, so each flow would take more entries in the table. */
function untrackedTunnels(ctx: HostContext): readonly NftChain[] {
  const ports = ctx
    .contributions('port')
    .filter(({ use, protocol, hosts }) => use === 'tunnel' && protocol === 'udp' && hosts.includes(ctx.host.name))
    .map(({ port }) => port);
  if (ports.length === 0) return [];
  return (['prerouting', 'output'] as const).map((hook) => ({
    name: `untracked_${hook}`,
    hook: { hook, priority: BEFORE_CONNTRACK },
    policy: 'accept',
    rules: [{ match: { protocol: 'udp', ports }, verdict: 'notrack' }],
  }));
}

/**
 * Hosts, VIPs and operators. Sorted, so that the order of the spec does not change the text. The network of the
 * operators may be that of the hosts, and nft refuses elements that overlap.
 */
function members(ctx: HostContext): readonly string[] {
  const { hosts, vips, operators } = ctx.cluster;
  const all = [
    ...hosts.flatMap((host) => Object.values(host.addresses)),
    ...vips.map(({ address }) => address),
    ...operators,
  ];
  return outermost(all).toSorted();
}

/** A VIP that may face the Internet answers on its web ports and on no other, not even SSH. */
function edgeRules(ctx: HostContext): readonly NftRule[] {
  const edges = ctx.contributions('endpoint').filter(({ edge }) => edge !== undefined);
  return edges.flatMap((endpoint) =>
    balancedVips(ctx, endpoint)
      .filter(({ hosts }) => hosts.includes(ctx.host.name))
      .flatMap(({ address }): readonly NftRule[] => [
        { match: { destination: [address], protocol: 'tcp', ports: portsAtVip(endpoint) }, verdict: 'accept' },
        { match: { destination: [address] }, counter: true, verdict: 'drop' },
      ]),
  );
}

/** On every interface. `ssh.port` may be a port that a gateway forwards to sshd's own. */
function sshRules({ cluster: { ssh } }: HostContext): readonly NftRule[] {
  if (ssh.from !== 'operators') return [{ match: { protocol: 'tcp', ports: [ssh.port] }, verdict: 'accept' }];
  const match: NftMatch = { protocol: 'tcp', ports: [...new Set([22, ssh.port])] };
  return [...fromMembers(match), { match, counter: true, verdict: 'drop' }];
}

function portRules(ctx: HostContext): readonly NftRule[] {
  const own = ctx.contributions('port').filter((port) => port.hosts.includes(ctx.host.name));
  const byKey = new Map(
    own.map(
      (port) => [`${port.protocol} ${String(port.port).padStart(5, '0')} ${port.use} ${port.from}`, port] as const,
    ),
  );
  return [...byKey].toSorted(([a], [b]) => a.localeCompare(b)).flatMap(([, port]) => portRule(ctx, port));
}

function portRule(ctx: HostContext, { protocol, port, through, from, use }: PortContribution): readonly NftRule[] {
  const ports = protocol === 'vrrp' ? {} : { ports: [through === undefined ? port : `${port}-${through}`] };
  if (from === 'members') return fromMembers({ protocol, ...ports });
  return [{ match: { inputInterface: ctx.interfaceOf(use), protocol, ...ports }, verdict: 'accept' }];
}

/** What HAProxy serves: for anybody where users are answered, for members elsewhere. */
function vipRules(ctx: HostContext): readonly NftRule[] {
  if (!ctx.members('haproxy').some(({ name }) => name === ctx.host.name)) return [];
  return ctx.contributions('endpoint').flatMap((endpoint) => {
    if (endpoint.edge !== undefined) return [];
    const forUsers = endpoint.vips.includes('public') ? ctx.vipOf(endpoint.component, 'public') : undefined;
    return balancedVips(ctx, endpoint).flatMap(({ name, address }) => {
      const match: NftMatch = { destination: [address], protocol: 'tcp', ports: [endpoint.port] };
      return name === forUsers ? [{ match, verdict: 'accept' as const }] : fromMembers(match);
    });
  });
}

/** An ACME server validates from addresses that it does not publish. */
function challengeRules(ctx: HostContext): readonly NftRule[] {
  if (!ctx.members('acme').some(({ name }) => name === ctx.host.name)) return [];
  return acmeVips(ctx.cluster).map(({ address }) => ({
    match: { destination: [address], protocol: 'tcp', ports: [CHALLENGE_PORT] },
    verdict: 'accept',
  }));
}

function fromMembers(match: NftMatch): readonly NftRule[] {
  const families = match.destination?.some((address) => address.includes(':'))
    ? ['@members6']
    : match.destination === undefined
      ? ['@members4', '@members6']
      : ['@members4'];
  return families.map((source) => ({ match: { ...match, source: [source] }, verdict: 'accept' }));
}

/** Linux answers for an address on every interface, also on a bridge, VPN or uplink that the spec does not name. */
function otherInterfaceRules({ cluster, host }: HostContext): readonly NftRule[] {
  const addresses = cluster.networks
    .filter(({ zone }) => zone === 'underlay')
    .flatMap(({ name }) => host.addresses[name] ?? []);
  const vips = cluster.vips.filter(({ hosts }) => hosts.includes(host.name)).map(({ address }) => address);
  return [
    ...fromMembers({}),
    // `ssh.port` may be a port that a gateway forwards to sshd's own.
    ...(cluster.ssh.port === 22 ? [] : [{ match: { protocol: 'tcp', ports: [22] }, verdict: 'accept' } as const]),
    ...[...new Set([...addresses, ...vips])]
      .toSorted()
      .map((address): NftRule => ({ match: { destination: [address] }, counter: true, verdict: 'drop' })),
  ];
}

/** Interfaces of the cluster's own networks; edge networks carry tenants' traffic and are not ours to filter. */
function clusterInterfaces(ctx: HostContext): readonly string[] {
  const underlay = ctx.cluster.networks.filter((network) => network.zone === 'underlay').map((network) => network.name);
  return [...new Set(underlay.flatMap((name) => ctx.host.interfaces[name] ?? []))];
}
