// What an interface carries on a host. One that becomes a port of a bridge of Open vSwitch loses its addresses, and with
// them ssh and the VIPs: https://docs.openvswitch.org/en/latest/faq/issues/. The edge networks of hosts with the roles
// network and compute are such ports (components/shared/provider-networks.ts), and tunnels with datapath: netdev.
// A VLAN of a port is an interface of its own: the kernel takes its packets out before the bridge sees them.
import { listed } from '../../lib/text.ts';
import type { Host } from '../../model/cluster.ts';
import { uplinkOf } from '../../model/host-links.ts';
import { own } from '../lookup.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';
import { formatPath } from './wording.ts';

export default specRule({
  id: 'spec.shared-interface',
  severity: 'critical',
  impact: 'The interface becomes a port of a bridge and its addresses stop answering: ssh and VIPs are cut off.',
  source: 'Open vSwitch FAQ, "Common Configuration Issues"',
  reads: ['networks', 'uses', 'hosts', 'services', 'preset', 'prepare'],
  check: (input) => {
    const places = input.cluster.hosts.flatMap((host) => placesOf(input, host));
    return [
      ...tunnelsOnly(input),
      ...merged(
        input,
        places.flatMap((place) => judge(input, place)),
      ),
    ];
  },
});

/** A network of a host, with its interface there. */
interface Place {
  readonly host: Host;
  readonly network: string;
  readonly interface: string;
  /** Open vSwitch takes the interface. */
  readonly port: boolean;
  readonly addressed: boolean;
  /** Those before it, in the order of the spec. */
  readonly earlier: readonly Place[];
}

/** What is wrong at one place; the same on several hosts is told once. */
interface Found extends Pick<Hit, 'severity' | 'impact' | 'remediation'> {
  readonly message: (hosts: string) => string;
}

const JOINS_SWITCH = ['network', 'compute'] as const;

function placesOf({ cluster }: RuleInput, host: Host): readonly Place[] {
  const joins = JOINS_SWITCH.some((role) => host.roles.includes(role));
  const tunnel = cluster.services['neutron']?.['datapath'] === 'netdev' ? cluster.uses.tunnel : undefined;
  return cluster.networks.reduce<readonly Place[]>((earlier, { name, zone }) => {
    const found = own(host.interfaces, name);
    if (found === undefined) return earlier;
    const port = joins && (zone === 'edge' || name === tunnel);
    // The address that tunnels use moves to the bridge.
    const addressed = own(host.addresses, name) !== undefined && !(port && name === tunnel);
    return [...earlier, { host, network: name, interface: found, port, addressed, earlier }];
  }, []);
}

type Judged = readonly { readonly place: Place; readonly found: Found }[];

function judge(input: RuleInput, place: Place): Judged {
  const itself = place.port && place.addressed ? [{ place, found: ownAddress(input, place) }] : [];
  return [...itself, ...place.earlier.flatMap((other) => together(place, other))];
}

function together(place: Place, other: Place): Judged {
  const both = [other.network, place.network].join(' and ');
  const name = uplinkOf(place.host, place.interface);
  if (other.interface !== place.interface) {
    const [port, vlan] = place.port ? [place, other] : [other, place];
    return port.port && vlan.interface.startsWith(`${port.interface}.`)
      ? [{ place: port, found: besideVlan(port, vlan) }]
      : [];
  }
  const separate = `a second NIC, or a VLAN such as ${name}.120`;
  const port = place.port ? place : other;
  if (port.port) {
    const shareable = place.host.links === undefined && place.port !== other.port && !port.addressed;
    const share = shareable ? ` Or let hastack bridge ${name} for both: prepare: { network: true }.` : '';
    const found: Found = {
      message: (hosts) =>
        `${both} are both on ${name} of ${hosts}, and Open vSwitch takes ${name} for the instances on ${port.network}.`,
      remediation: `Name another interface for ${port.network}, one without an address: ${separate}.${share}`,
    };
    return [{ place: port, found }];
  }
  if (!place.addressed || !other.addressed) return [];
  const found: Found = {
    severity: 'warning',
    impact: 'They fail together, and the load of one slows the other down.',
    message: (hosts) => `${both} are both on ${name} of ${hosts}.`,
    remediation: `Give ${place.network} an interface of its own: ${separate}.`,
  };
  return [{ place, found }];
}

function besideVlan(port: Place, vlan: Place): Found {
  return {
    severity: 'info',
    impact: 'Instances on that VLAN reach nobody.',
    message: (hosts) =>
      `Instances on ${port.network} have all of ${port.interface} on ${hosts} but ${vlan.interface}, the VLAN of ${vlan.network}.`,
    remediation: 'Use other VLANs for the networks of instances.',
  };
}

function ownAddress({ cluster }: RuleInput, { network, interface: name }: Place): Found {
  // Without Neutron there are no bridges yet.
  const later = {
    severity: 'warning',
    impact: 'It stops answering as soon as the cluster gets compute hosts.',
  } as const;
  return {
    ...('neutron' in cluster.services ? {} : later),
    message: (hosts) =>
      `Open vSwitch takes ${name} for the instances on ${network}, and there is an address of ${hosts} on it.`,
    remediation: `Write zone: underlay on ${network} when instances get no addresses there. Else take the addresses off it, or give the role network to other hosts.`,
  };
}

function tunnelsOnly({ cluster }: RuleInput): readonly Hit[] {
  const { uses, services } = cluster;
  const shared = Object.entries(uses).filter(([use, network]) => use !== 'tunnel' && network === uses.tunnel);
  if (services['neutron']?.['datapath'] !== 'netdev' || shared.length === 0) return [];
  return [
    {
      path: ['services', 'neutron', 'datapath'],
      message: `With datapath: netdev tunnels need a network of their own, but ${uses.tunnel ?? ''} also carries ${listed(shared.map(([use]) => use))} traffic.`,
      remediation:
        'Add one (networks: { tunnel: ... } and uses: { tunnel: tunnel }), or leave datapath out where the kernel has the openvswitch module.',
    },
  ];
}

function merged({ spec }: RuleInput, judged: Judged): readonly Hit[] {
  const groups = new Map<
    string,
    { readonly hit: Omit<Hit, 'message'>; readonly found: Found; readonly hosts: string[] }
  >();
  for (const { place, found } of judged) {
    const { host, network } = place;
    // Where the user named it: on the host, else on the network.
    const named = own(own(spec.hosts, host.name)?.interfaces, network) !== undefined;
    const path = named ? ['hosts', host.name, 'interfaces', network] : ['networks', network, 'interface'];
    const { message, ...hit } = found;
    const key = `${formatPath(path)} ${message('')}`;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { hit: { ...hit, path }, found, hosts: [host.name] });
    else group.hosts.push(host.name);
  }
  return [...groups.values()].map(({ hit, found, hosts }) => ({ ...hit, message: found.message(listed(hosts)) }));
}
