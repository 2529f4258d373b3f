// What a random drill needs to know of a spec: what can be failed on each host, and who can be fenced. Pure.
import { grouped } from '../../lib/grouped.ts';
import type { Host } from '../../model/cluster.ts';
import type { DrillRun } from '../run-types.ts';

export interface HostLayout {
  readonly name: string;
  /** One network per interface. `addressed`: the host itself has an address on that interface. */
  readonly links: readonly { readonly network: string; readonly addressed: boolean }[];
  readonly units: readonly string[];
}

export interface Layout {
  readonly hosts: readonly HostLayout[];
  readonly compute: readonly string[];
  /** Corosync members. */
  readonly members: readonly string[];
  readonly fenceable: readonly string[];
  readonly drbd: readonly string[];
  readonly quorumDevices: readonly string[];
}

export const DATABASE_UNIT = 'mariadb.service';
export const BROKER_UNIT = 'rabbitmq-server.service';

/** The unit to kill or freeze, by component. */
const UNITS: Readonly<Record<string, string>> = {
  galera: DATABASE_UNIT,
  mariadb: DATABASE_UNIT,
  rabbitmq: BROKER_UNIT,
  'rabbitmq-mirrored': BROKER_UNIT,
  haproxy: 'haproxy.service',
  keepalived: 'keepalived.service',
  keystone: 'keystone.service',
  memcached: 'memcached.service',
  nova: 'nova-conductor.service',
  'nova-compute': 'nova-compute.service',
  'ovn-central': 'ovn-ovsdb-server-sb.service',
  'instance-ha': 'hastack-instance-ha.service',
};

export function layoutOf({ cluster, members }: Pick<DrillRun, 'cluster' | 'members'>): Layout {
  const units = Object.entries(UNITS).map(([component, unit]) => ({ unit, hosts: members(component) }));
  const nodes = new Set([...members('pacemaker'), ...members('pacemaker-remote')]);
  return {
    hosts: cluster.hosts.map((host) => ({
      name: host.name,
      links: linksOf(host),
      units: units.filter(({ hosts }) => hosts.includes(host.name)).map(({ unit }) => unit),
    })),
    compute: members('nova-compute'),
    members: members('pacemaker'),
    fenceable: cluster.hosts.filter(({ name, bmc }) => nodes.has(name) && bmc !== undefined).map(({ name }) => name),
    drbd: members('drbd'),
    quorumDevices: members('qdevice'),
  };
}

function linksOf({ interfaces, addresses }: Host): HostLayout['links'] {
  return [...grouped(Object.keys(interfaces), (network) => interfaces[network] ?? '').values()].map((networks) => {
    const addressed = networks.find((network) => network in addresses);
    return { network: addressed ?? networks[0] ?? '', addressed: addressed !== undefined };
  });
}
