// Interfaces of the spec: they exist, are up, and have the address the spec gives the host there. Of the links
// that hastack configures, only the NICs must be there before the first apply.
import { contains, parseAddress, parseCidr } from '../lib/cidr.ts';
import type { InterfaceFacts } from '../facts/interfaces.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import { bondsOf } from '../model/host-links.ts';
import { hostCheck, onEachHost } from './check.ts';
import type { Outcome } from './check.ts';

export default hostCheck({
  id: 'host.network-interface',
  severity: 'critical',
  impact: 'Services cannot bind their address, or cannot reach the other hosts.',
  source: 'interfaces(5), systemd.network(5)',
  check: (input) =>
    onEachHost(input, 'interfaces', (host, found) => {
      const bridges = input.needs.get(host.name)?.bridgePorts ?? [];
      if (!isConfigured(host, found))
        return [...nicFaults(host, found, false), { missing: `the interfaces that apply configures on ${host.name}` }];
      const networks = Object.keys(host.interfaces).flatMap((network) => {
        const bridge = bridges.find((port) => port.network === network)?.bridge;
        return judge(input.cluster, host, { network, found, bridge });
      });
      return [...networks, ...nicFaults(host, found, true)];
    }),
});

function isConfigured({ links = [] }: Host, found: readonly InterfaceFacts[]): boolean {
  const held = found.flatMap(({ addresses }) => addresses);
  return links.every(
    (link) => found.some(({ name }) => name === link.name) && link.addresses.every((each) => held.includes(each)),
  );
}

/** A bond or bridge stays up when one of its NICs loses its link. */
function nicFaults(host: Host, found: readonly InterfaceFacts[], configured: boolean): readonly Outcome[] {
  const place = { path: ['hosts', host.name], host: host.name };
  return (host.links ?? []).flatMap(({ name, kind, master }): readonly Outcome[] => {
    if (kind !== 'nic') return [];
    const nic = found.find((each) => each.name === name);
    if (nic === undefined) {
      const names = found.map((each) => each.name).filter((each) => each !== 'lo');
      const remediation = 'Correct the name; if only this host differs, under its interfaces or bonds.';
      return [{ ...place, message: `${host.name} has no NIC ${name}; it has ${names.join(', ')}.`, remediation }];
    }
    if (!configured || nic.up || master === undefined) return [];
    const message = `${name} of ${host.name}, part of ${master}, is down or has no link.`;
    const degraded = { severity: 'warning', impact: 'The bond has lost its redundancy.' } as const;
    const bonded = Object.hasOwn(bondsOf(host), master);
    return [{ ...place, ...(bonded ? degraded : {}), message, remediation: 'Check the cable and the switch port.' }];
  });
}

interface Place {
  readonly network: string;
  readonly found: readonly InterfaceFacts[];
  /** Takes the interface, and the address of tunnels with it, when Open vSwitch is deployed. */
  readonly bridge: string | undefined;
}

type Hit = (message: string, remediation: string) => Outcome;

function judge(cluster: Cluster, host: Host, { network, found, bridge }: Place): readonly Outcome[] {
  const name = host.interfaces[network] ?? '';
  const wanted = host.addresses[network];
  const hit: Hit = (message, remediation) => ({
    path: wanted === undefined ? ['networks', network] : ['hosts', host.name, 'addresses', network],
    host: host.name,
    message,
    remediation,
  });
  const link = found.find((each) => each.name === name);
  if (link === undefined) {
    const names = found.map((each) => each.name).filter((each) => each !== 'lo');
    const message = `${host.name} has no interface ${name} for the network ${network}; it has ${names.join(', ')}.`;
    const write = `hosts: { ${host.name}: { interfaces: { ${network}: NAME } } }`;
    return [hit(message, `Write the right one: ${write}, or set it up on the host.`)];
  }
  // Debian's installer leaves a second NIC down, and apply brings the ports of bridges up.
  if (link.disabled === true && wanted === undefined && bridge !== undefined) {
    const message = `${name} of ${host.name} (network ${network}) is administratively down, so its cable was not checked.`;
    const remediation = `None needed: apply brings it up. To check the cable first, run ip link set ${name} up on the host.`;
    return [{ ...hit(message, remediation), severity: 'info', impact: 'A missing cable shows only after apply.' }];
  }
  const message = `${name} of ${host.name} (network ${network}) is down or has no link.`;
  const down = link.up
    ? []
    : [hit(message, `Check the cable and the switch port, and that ${name} is set up at boot.`)];
  return [
    ...down,
    ...(wanted === undefined ? [] : judgeAddress({ cluster, host, network, found, bridge }, { link, wanted }, hit)),
  ];
}

function judgeAddress(
  { cluster, host, network, found, bridge }: Place & { readonly cluster: Cluster; readonly host: Host },
  { link, wanted }: { readonly link: InterfaceFacts; readonly wanted: string },
  hit: Hit,
): readonly Outcome[] {
  const { name } = link;
  const holder = found.find((each) => each.addresses.some((address) => address.split('/')[0] === wanted));
  if (holder === undefined) {
    const message = `${host.name} does not have the address ${wanted} (network ${network}).`;
    return [hit(message, `Give it to ${name} on the host, or correct the spec.`)];
  }
  if (holder.name !== name && holder.name !== bridge) {
    const message = `${host.name} has the address ${wanted} on ${holder.name}, the spec says ${name}.`;
    return [hit(message, `Write interfaces: { ${network}: ${holder.name} } for the host, or move the address.`)];
  }
  return wrongPrefix(cluster, { network, wanted, link: holder }).map((text) =>
    hit(`${host.name}: ${text}`, `Use the prefix of the network on the host, or correct networks.${network}.cidr.`),
  );
}

function wrongPrefix(
  cluster: Cluster,
  at: { readonly network: string; readonly wanted: string; readonly link: InterfaceFacts },
): readonly string[] {
  const cidr = cluster.networks.find((each) => each.name === at.network)?.cidr ?? '';
  const written = at.link.addresses.find((address) => address.split('/')[0] === at.wanted) ?? '';
  const [network, own] = [parseCidr(cidr), parseCidr(written)];
  const address = parseAddress(at.wanted);
  if (network === undefined || own === undefined || address === undefined || !contains(network, address)) return [];
  return network.prefix === own.prefix ? [] : [`the address is ${written} on the host, but the network is ${cidr}.`];
}
