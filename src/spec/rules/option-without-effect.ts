// Keys that are valid, and that nothing reads beside the rest of this spec.
import { serviceHosts } from '../../model/cluster.ts';
import { diskClaims, isRule } from '../../model/disks.ts';
import { volumeStore } from '../../model/volume-store.ts';
import { own } from '../lookup.ts';
import { UNREAD, unreadKeys } from '../unread-keys.ts';
import type { Unread } from '../unread-keys.ts';
import type { RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.option-without-effect',
  severity: 'warning',
  impact: UNREAD,
  source: 'hastack check --explain shows what applies',
  reads: ['networks', 'uses', 'vips', 'hosts', 'services', 'preset', 'apt', 'firewall', 'operators', 'ssh'],
  check: (input) =>
    unreadKeys(input.spec, [
      ...storeOptions(input),
      ...databaseOptions(input),
      ...diskOptions(input),
      ...networkUses(input),
      ...accessOptions(input),
    ]),
});

function storeOptions({ cluster }: RuleInput): readonly Unread[] {
  const { services } = cluster;
  const images = services['glance'] && (services['glance']['store'] ?? ('ceph' in services ? 'ceph' : 'file'));
  const only = (service: string, option: string, store: string): Unread => {
    const found = service === 'glance' ? images : volumeStore(cluster);
    const actual = typeof found === 'string' ? found : '';
    return {
      path: ['services', service, option],
      when: actual !== '' && actual !== store,
      because: `the store of ${service} is ${actual}`,
      fix: `Write store: ${store} (existing data does not move)`,
    };
  };
  return [
    only('glance', 'server', 'nfs'),
    only('cinder', 'server', 'nfs'),
    only('cinder', 'volumeGroup', 'lvm'),
    { path: ['services', 'barbican', 'volumeType'], when: !('cinder' in services), because: 'there is no Cinder' },
  ];
}

function databaseOptions({ cluster: { services } }: RuleInput): readonly Unread[] {
  return [
    {
      path: ['services', 'mariadb', 'mode'],
      when: services['mariadb']?.['mode'] === 'active-active',
      because: 'the database runs on the DRBD primary only',
      fix: 'Use Galera on three hosts',
    },
  ];
}

/** With Ceph, spec.ceph-storage and spec.existing-ceph report disks that it does not take. */
function diskOptions({ cluster }: RuleInput): readonly Unread[] {
  const osds = serviceHosts(cluster, 'ceph')
    .flatMap((host) => diskClaims(cluster, host))
    .filter(({ by }) => by === 'Ceph');
  return [
    {
      path: ['services', 'ceph', 'fileSize'],
      when: osds.length > 0 && osds.every(({ choice }) => isRule(choice) || choice.every(isDevice)),
      because: 'every OSD is on a disk',
      fix: 'To choose disks by size, write devices: { size: ... }',
    },
    ...cluster.hosts
      .filter(({ devices }) => devices !== undefined)
      .map(({ name }) => ({
        path: ['hosts', name, 'devices'],
        when: !('ceph' in cluster.services) && diskClaims(cluster, name).length === 0,
        because: `neither Ceph nor DRBD runs on ${name}`,
      })),
  ];
}

function isDevice(path: string): boolean {
  return path.startsWith('/dev/');
}

function networkUses({ spec, cluster }: RuleInput): readonly Unread[] {
  const { uses, networks } = cluster;
  const vip = own(spec.vips, 'public')?.network;
  return [
    {
      path: ['uses', 'provider'],
      when: networks.some(({ name, zone }) => name === uses.provider && zone !== 'edge'),
      because: `${uses.provider} is not an edge network`,
      fix: 'Name a network with zone: edge',
    },
    {
      path: ['uses', 'public'],
      when: vip !== undefined && vip !== uses.public,
      because: `users reach the public VIP, which is on ${vip}`,
      fix: 'Change vips.public.network',
    },
    {
      path: ['uses', 'ceph-cluster'],
      when: serviceHosts(cluster, 'ceph').length === 0,
      because: 'hastack deploys no Ceph here',
    },
  ];
}

function accessOptions({ cluster }: RuleInput): readonly Unread[] {
  return [
    ...['securityMirror', 'key'].map((key) => ({
      path: ['apt', key],
      when: cluster.apt.mirror === undefined,
      because: 'without apt.mirror the hosts keep their package sources',
      fix: 'Add mirror',
    })),
    {
      path: ['ssh', 'from'],
      when: cluster.firewall === 'none' && cluster.ssh.from === 'operators',
      because: 'hastack manages no firewall (firewall: none)',
      fix: 'Let hastack manage it',
    },
    {
      path: ['operators'],
      when: cluster.firewall === 'none' && cluster.operators.length > 0,
      because: 'hastack manages no firewall (firewall: none)',
      fix: 'Let hastack manage it',
    },
  ];
}
