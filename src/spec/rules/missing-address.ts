// Every host has a management address, and every member of a service the addresses that service uses.
// Critical, because the host's configuration cannot be rendered without them.
import type { Cluster, NetworkUse, Role } from '../../model/cluster.ts';
import { hostNamed, hostsWithRole } from '../../model/cluster.ts';
import { shareAddress } from '../../model/mirror-share.ts';
import { swiftHosts } from '../../model/swift.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { own } from '../lookup.ts';
import type { Hit } from './rule.ts';
import { membersOf, specRule } from './rule.ts';
import { misspeltNetworks, nearlyOn } from './unknown-reference.ts';

const NEEDS: Readonly<Record<string, readonly NetworkUse[]>> = {
  ceph: ['storage', 'ceph-cluster'],
  galera: ['internal', 'replication'],
  rabbitmq: ['internal'],
  memcached: ['internal'],
  haproxy: ['internal'],
  keepalived: ['internal'],
  keystone: ['internal'],
  drbd: ['replication'],
  qdevice: ['internal'],
  exporters: ['internal'],
  logs: ['internal'],
  swift: ['internal'],
  radosgw: ['internal', 'storage'],
  valkey: ['internal'],
  gnocchi: ['internal'],
  aodh: ['internal'],
  barbican: ['internal'],
};

/** Without a network of their own copies go where replication goes. */
function carrierOf(use: NetworkUse, { uses }: Cluster): NetworkUse {
  return use === 'ceph-cluster' && uses[use] === undefined ? 'replication' : use;
}

interface Need {
  readonly host: string;
  readonly use: NetworkUse;
  readonly why: string;
}

export default specRule({
  id: 'spec.missing-address',
  severity: 'critical',
  impact: 'Services on the host have nothing to listen on, or nobody reaches it.',
  source: 'the spec itself: hastack check --explain shows uses',
  reads: ['networks', 'uses', 'hosts', 'services', 'preset', 'vips'],
  check: ({ spec, cluster }): readonly Hit[] => {
    const needed: readonly Need[] = cluster.hosts.flatMap((host) => [
      { host: host.name, use: 'management', why: 'every host is managed there' },
    ]);
    const served = Object.entries(NEEDS).flatMap(([service, uses]) =>
      (membersOf(cluster, service) ?? []).flatMap((host) =>
        uses.map((use) => ({ host, use: carrierOf(use, cluster), why: `${service} uses it` })),
      ),
    );
    const misspelt = misspeltNetworks(spec);
    const missing = [...needed, ...served, ...agentNeeds(cluster)].flatMap(({ host, use, why }) => {
      const network = cluster.uses[use];
      if (network === undefined || own(spec.networks, network) === undefined || misspelt.has(network)) return [];
      const has = own(hostNamed(cluster, host)?.addresses, network) !== undefined;
      return has || nearlyOn(spec, host).includes(network) ? [] : [{ host, network, use, why }];
    });
    const firstOfEach = missing.filter(
      (hit, index) => missing.findIndex(({ host, network }) => host === hit.host && network === hit.network) === index,
    );
    return firstOfEach.map(({ host, network, use, why }) => ({
      path: ['hosts', host, 'addresses'],
      on: 'key',
      host,
      message: `${host} has no address on ${network}, which carries ${use} traffic (${why}).`,
      remediation: `Add ${network}: with its address, or map ${use} to another network under uses.`,
    }));
  },
});

/** Agents and storage clients, which the `hosts` of their service does not list. */
function agentNeeds(cluster: Cluster): readonly Need[] {
  const withRole = (service: string, ...roles: readonly Role[]): readonly string[] =>
    service in cluster.services ? hostsWithRole(cluster, ...roles).map(({ name }) => name) : [];
  const cephClients = cluster.existingCeph === undefined ? withRole('ceph', 'control', 'compute') : [];
  const nfsClients = shareAddress(cluster) === undefined ? [] : withRole('drbd', 'compute');
  const nfsServers = shareAddress(cluster) === undefined ? [] : (membersOf(cluster, 'drbd') ?? []);
  const cinder = membersOf(cluster, 'cinder') ?? [];
  return [
    ...needs(withRole('nova', 'compute'), 'internal', 'nova-compute'),
    ...needs(withRole('neutron', 'network', 'compute'), 'tunnel', 'Open vSwitch'),
    ...needs(cephClients, 'storage', 'the Ceph client'),
    ...needs([...nfsServers, ...nfsClients], 'storage', 'the NFS share'),
    ...needs(volumeStore(cluster) === 'lvm' ? cinder : [], 'storage', 'the iSCSI target'),
    ...needs(swiftHosts(cluster), 'storage', 'Swift'),
  ];
}

function needs(hosts: readonly string[], use: NetworkUse, user: string): readonly Need[] {
  return hosts.map((host) => ({ host, use, why: `${user} uses it` }));
}
