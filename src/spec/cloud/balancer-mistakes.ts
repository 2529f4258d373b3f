// Load balancers that Octavia would refuse, or would accept without doing what the spec says. Pure.
// Upstream: octavia/api/v2/controllers (16.0.0); ovn_octavia_provider/driver.py and helper.py (8.0.0)
import { nearest } from '../../lib/nearest.ts';
import type { Cluster } from '../../model/cluster.ts';
import { contains, isUsable, parseAddress } from '../addresses.ts';
import { entriesOf, own } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from '../rules/rule.ts';
import type { BalancerSpec, ListenerSpec } from '../schema/cloud-balancers.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { SHORTEST_UDP_INTERVAL } from './balancers.ts';
import type { ProjectSpec } from './courses.ts';
import { byHand, cidrsOf } from './mistakes.ts';

/** Undefined for a cloud that hastack did not deploy. */
type Services = Cluster['services'] | undefined;

/** Whether it applies, where, what is wrong, and the fix. */
type Rule = readonly [boolean, SpecPath, string, string];

interface Place {
  readonly path: SpecPath;
  readonly balancer: BalancerSpec;
  readonly project: Omit<ProjectSpec, 'domain'>;
  readonly shared: NonNullable<CloudSpec['networks']>;
}

const ADD_OCTAVIA = 'Write services: { octavia: true }, or remove this.';

export function balancerMistakes(spec: CloudSpec, all: readonly CloudSpec[], services: Services): readonly Hit[] {
  const shared = Object.fromEntries(all.flatMap(({ networks }) => entriesOf(networks)));
  const projects = (['projects', 'courses'] as const).flatMap((kind) =>
    entriesOf<Place['project']>(spec[kind]).map(([name, project]) => ({ at: [kind, name], project })),
  );
  const balancers = projects.flatMap(({ at, project }) =>
    entriesOf(project.loadBalancers).flatMap(([name, balancer]) => {
      const place = { path: [...at, 'loadBalancers', name], balancer, project, shared };
      return [
        ...hits(place.path, [...serviceRules(balancer, services), ...addressRules(place)]),
        ...networkWarnings(place),
        ...balancer.listeners.flatMap((listener, index) => listenerMistakes(place, listener, index)),
      ];
    }),
  );
  const absent = services !== undefined && !('octavia' in services);
  const quotas = [{ at: [], project: spec }, ...projects].flatMap(({ at, project }) =>
    hits(at, [[absent && project.quota?.loadBalancers !== undefined, ['quota', 'loadBalancers'], 'A quota of load balancers needs Octavia.', ADD_OCTAVIA]]),
  ); // prettier-ignore
  return [...balancers, ...quotas];
}

function hits(at: SpecPath, rules: readonly Rule[]): readonly Hit[] {
  return rules
    .filter(([applies]) => applies)
    .map(([, path, message, remediation]) => ({ path: [...at, ...path], message, remediation }));
}

function serviceRules({ provider = 'ovn' }: BalancerSpec, services: Services): readonly Rule[] {
  if (services === undefined) return [];
  const octavia = own(services, 'octavia');
  if (octavia === undefined) return [[true, [], 'A load balancer needs Octavia.', ADD_OCTAVIA]];
  const [amphora, backend] = [own(octavia, 'amphora') ?? false, own(own(services, 'neutron'), 'backend')];
  return [
    [provider === 'amphora' && amphora === false, ['provider'], 'The cluster has no amphora provider.', 'Write services.octavia.amphora: true, or use provider: ovn.'],
    [provider === 'ovn' && backend === 'ovs', ['provider'], "The OVN provider needs Neutron's backend ovn.", 'Use provider: amphora.'],
  ]; // prettier-ignore
}

function addressRules({ path, balancer, project, shared }: Place): readonly Rule[] {
  const { network, address, floatingIp, floatingAddress } = balancer;
  const external = own(shared, floatingIp ?? '');
  const inside = (key: string, given: string | undefined, cidrs: readonly (string | undefined)[]): Rule => [
    given !== undefined && !cidrs.some((cidr) => cidr === undefined || isUsable(cidr, given)),
    [key],
    `${given} is not an address that hosts can have in ${cidrs.join(' or ')}.`,
    'Write one from that subnet, or leave it out.',
  ];
  return [
    inside('address', address, cidrsOf(own(project.networks, network) ?? own(shared, network))),
    inside('floatingAddress', floatingAddress, cidrsOf(external)),
    [floatingAddress !== undefined && floatingIp === undefined, ['floatingAddress'], 'floatingAddress needs the network of the floating IP.', 'Add floatingIp with the name of an external network.'],
    [floatingAddress !== undefined && path[0] === 'courses', ['floatingAddress'], `Each student has a load balancer, and all would be ${floatingAddress}.`, 'Leave it out.'],
    [parseAddress(floatingIp ?? '') !== undefined, ['floatingIp'], 'floatingIp names a network, not an address.', `Write the name of an external network, and floatingAddress: ${floatingIp}.`],
    [external !== undefined && external.external !== true, ['floatingIp'], `The network ${floatingIp} is not external, so it has no floating IPs.`, 'Name an external network.'],
    [floatingIp !== undefined && `${address}${floatingAddress}`.includes(':'), ['floatingIp'], 'Floating IPs exist only for IPv4.', 'Use IPv4 addresses, or remove floatingIp.'],
  ]; // prettier-ignore
}

/** Networks and routers may have been created by hand. */
function networkWarnings({ path, balancer: { network, floatingIp }, project, shared }: Place): readonly Hit[] {
  const known = Object.keys({ ...project.networks, ...shared });
  if (!known.includes(network)) return [byHand([...path, 'network'], network, known)];
  if (floatingIp === undefined || parseAddress(floatingIp) !== undefined) return [];
  if (own(shared, floatingIp) === undefined) return [byHand([...path, 'floatingIp'], floatingIp, Object.keys(shared))];
  const routers = Object.values(project.routers ?? {});
  if (routers.some(({ external, networks }) => external === floatingIp && networks?.includes(network))) return [];
  return [
    {
      path: [...path, 'floatingIp'],
      severity: 'warning',
      message: `No router of this project connects ${network} to ${floatingIp}.`,
      impact: 'Without one, Neutron refuses the floating IP.',
      remediation: `Add routers: { gate: { external: ${floatingIp}, networks: [${network}] } }.`,
    },
  ];
}

function listenerMistakes(place: Place, listener: ListenerSpec, index: number): readonly Hit[] {
  const { provider = 'ovn', listeners } = place.balancer;
  const { port, protocol, members } = listener;
  const path = [...place.path, 'listeners', index];
  const clash = listeners
    .slice(0, index)
    .some((other) => other.port === port && (other.protocol === 'udp') === (protocol === 'udp'));
  return [
    ...hits(path, [
      [clash, ['port'], `Another listener already has port ${port}.`, 'Use another port, or merge the two.'],
      ...(provider === 'ovn' ? ovnRules(listener) : amphoraRules(listener)),
      ...timeRules(listener),
    ]),
    ...members.flatMap((member, position) => [
      ...hits([...path, 'members', position], memberRules(place.balancer, members, position)),
      ...memberWarnings(place, member).map((hit) => ({ ...hit, path: [...path, 'members', position] })),
    ]),
  ];
}

function ovnRules({ protocol = 'tcp', algorithm, persistence, proxyProtocol, monitor }: ListenerSpec): readonly Rule[] {
  return [
    [protocol.startsWith('http'), ['protocol'], `The OVN provider has no ${protocol.toUpperCase()} listeners.`, 'Use protocol: tcp, which also carries HTTP and TLS.'],
    [proxyProtocol !== undefined, ['proxyProtocol'], 'The OVN provider does not support the PROXY protocol.', "Use provider: amphora, or remove the key: with OVN, members see the client's address anyway."],
    [(algorithm ?? 'source-ip-port') !== 'source-ip-port', ['algorithm'], `The OVN provider has only the algorithm source-ip-port, not ${algorithm}.`, 'Remove the key.'],
    // It accepts SOURCE_IP, but sets OVN's affinity_timeout only from persistence_timeout, which the API refuses for TCP.
    [persistence !== undefined, ['persistence'], 'Session persistence is not supported with the OVN provider, which would not keep clients on their member.', 'Use provider: amphora, or remove the key.'],
    [hasPath(monitor), ['monitor', 'path'], 'The OVN provider has no HTTP health monitors.', 'Remove path to check only that the port is open.'],
  ]; // prettier-ignore
}

function amphoraRules({ protocol, algorithm, persistence, proxyProtocol, monitor }: ListenerSpec): readonly Rule[] {
  return [
    [algorithm === 'source-ip-port', ['algorithm'], 'Only the OVN provider has the algorithm source-ip-port.', 'Write round-robin, least-connections or source-ip.'],
    [protocol === 'udp' && proxyProtocol !== undefined, ['proxyProtocol'], 'The PROXY protocol does not work over UDP.', 'Remove the key.'],
    [protocol === 'udp' && hasPath(monitor), ['monitor', 'path'], 'A UDP port cannot answer an HTTP request.', 'Remove the key.'],
    [protocol !== 'http' && persistence === 'http-cookie', ['persistence'], 'Only an HTTP listener can set a cookie.', 'Write protocol: http, or persistence: source-ip.'],
  ]; // prettier-ignore
}

function hasPath(monitor: ListenerSpec['monitor']): boolean {
  return typeof monitor === 'object' && monitor.path !== undefined;
}

/** A mistaken unit, rather than a limit of Octavia's. */
const LONGEST_CHECK = 86_400;

function timeRules({ protocol, monitor }: ListenerSpec): readonly Rule[] {
  if (typeof monitor !== 'object') return [];
  return (['interval', 'timeout'] as const).map((key) => {
    const least = key === 'interval' && protocol === 'udp' ? SHORTEST_UDP_INTERVAL : 1;
    const seconds = monitor[key] ?? least;
    const wrong = !Number.isInteger(seconds) || seconds < least || seconds > LONGEST_CHECK;
    return [wrong, ['monitor', key], `This ${key} must be whole seconds, from ${least}s to 1d.`, 'Write 5s, for example.'];
  }); // prettier-ignore
}

function memberRules({ provider, address }: BalancerSpec, members: readonly string[], index: number): readonly Rule[] {
  const all = members.map((each) => parseAddress(each) ?? each);
  const member = all[index] ?? '';
  const isAddress = parseAddress(member) !== undefined;
  const otherFamily = isAddress && member.includes(':') !== (address ?? '').includes(':');
  return [
    [all.indexOf(member) < index, [], `${member} is listed twice.`, 'Remove one.'],
    [!isAddress && /:\d+$/.test(member), [], `${member} is neither an instance nor an address.`, 'Write the port as memberPort, beside members.'],
    [!isAddress && /^[\d./]+$/.test(member) && member.includes('.'), [], `${member} is not an IP address.`, 'Write one address, such as 192.168.10.11.'],
    [provider !== 'amphora' && otherFamily, [], 'With the OVN provider, members must have the IP version of the VIP.', 'Set its address to one of the same version.'],
  ]; // prettier-ignore
}

function memberWarnings({ balancer, project, shared }: Place, member: string): readonly Omit<Hit, 'path'>[] {
  const warning = (message: string, remediation: string) => [{ severity: 'warning' as const, message, remediation }];
  if (parseAddress(member) === undefined) {
    const meant = nearest(member, Object.keys(project.instances ?? {}));
    if (meant === undefined || meant === member) return [];
    return warning(`The spec has no instance ${member}, so it must already exist.`, `Did you mean ${meant}?`);
  }
  const vip = own(project.networks, balancer.network) ?? own(shared, balancer.network);
  const cidrs = [vip, ...Object.values(project.networks ?? {})].flatMap(cidrsOf);
  if (balancer.provider === 'amphora' || cidrs.some((cidr) => cidr === undefined || contains(cidr, member))) return [];
  return warning(
    `${member} is on no subnet of this project in the spec, and the OVN provider needs its subnet.`,
    `Use an address from ${[...new Set(cidrs)].join(' or ')}.`,
  );
}
