// What Ceph needs of a spec: disks it may take, and enough hosts that a lost one costs neither data nor service.
import { own } from '../lookup.ts';
import { listed, plural } from '../../lib/text.ts';
import type { Cluster } from '../../model/cluster.ts';
import { hostNamed } from '../../model/cluster.ts';
import { disksFor, isRule } from '../../model/disks.ts';
import { nextHosts } from '../../lib/more-members.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from './rule.ts';
import { membersOf, specRule } from './rule.ts';

const COPIES = 3;

export default specRule({
  id: 'spec.ceph-storage',
  severity: 'critical',
  impact: 'Ceph stores nothing, and services that keep their data in it do not start.',
  source: 'https://docs.ceph.com/en/reef/architecture/',
  reads: ['hosts', 'services', 'preset'],
  check: ({ spec, cluster }) => {
    if (own(cluster.services, 'ceph') === undefined) return [];
    const asked = own(spec.services, 'ceph');
    const options = typeof asked === 'object' ? asked : {};
    const hosts = membersOf(cluster, 'ceph') ?? [];
    if (cluster.existingCeph !== undefined) return devicesForNothing(cluster, hosts);
    const hits = [
      ...missingDevices(cluster, hosts),
      ...kernelNames([...PATH, 'devices'], own(options, 'devices')),
      ...cluster.hosts.flatMap(({ name, devices }) => kernelNames(['hosts', name, 'devices'], devices)),
      ...devicesForNothing(cluster, hosts),
      ...hostHits(cluster, hosts, 'hosts' in options),
    ];
    // The preset brings it: there is no line of its own to point at.
    return asked === undefined ? hits.map((hit) => (hit.path === PATH ? { ...hit, path: ['preset'] } : hit)) : hits;
  },
});

const PATH = ['services', 'ceph'];

function missingDevices(cluster: Cluster, hosts: readonly string[]): readonly Hit[] {
  const without = hosts.filter((host) => {
    const devices = disksFor(hostNamed(cluster, host), cluster.services['ceph']);
    return !isRule(devices) && devices.length === 0;
  });
  if (without.length === 0) return [];
  const all = without.length === hosts.length;
  return [
    {
      path: PATH,
      on: 'key',
      message: `Ceph is named without devices${all ? '' : ` for ${listed(without)}`}: no OSD is made${all ? '' : ' there'}.`,
      remediation:
        'Say which disks it may take: ceph: { devices: { empty: true } } for every empty one, or { devices: [/dev/disk/by-id/...] }.',
    },
  ];
}

function kernelNames(path: SpecPath, devices: unknown): readonly Hit[] {
  const unstable = Array.isArray(devices) ? devices.map(String).filter((each) => /^\/dev\/(sd|vd|hd)/.test(each)) : [];
  if (unstable.length === 0) return [];
  return [
    {
      path,
      severity: 'info',
      impact: 'Kernel device names can change at boot, so a later apply could pick another disk.',
      message: `${unstable.join(', ')}: ${unstable.length === 1 ? 'a kernel name' : 'kernel names'} of disks.`,
      remediation: 'Paths below /dev/disk/by-id or by-path stay the same, and a rule needs none: { empty: true }.',
    },
  ];
}

function devicesForNothing(cluster: Cluster, hosts: readonly string[]): readonly Hit[] {
  return cluster.hosts
    .filter(({ name, devices }) => devices !== undefined && !hosts.includes(name))
    .map(({ name }) => ({
      path: ['hosts', name, 'devices'],
      severity: 'warning' as const,
      impact: 'Its disks stay unused.',
      message: `${name} names disks for Ceph, and Ceph does not run there.`,
      remediation:
        cluster.existingCeph === undefined
          ? `Give ${name} the role storage, or take its devices away.`
          : 'Take its devices away.',
    }));
}

function hostHits(cluster: Cluster, hosts: readonly string[], named: boolean): readonly Hit[] {
  if (hosts.length === 0 || hosts.length >= COPIES) return [];
  const more = nextHosts(cluster, hosts);
  const disks = 'with disks as empty as the others have';
  const missing = COPIES - hosts.length - more.length;
  const add =
    missing > 0 ? `Add ${missing === 1 ? 'a host' : `${missing} hosts`} with the role storage, ${disks}.` : '';
  const give = named
    ? `Write ceph: { hosts: [${[...hosts, ...more].join(', ')}] }, ${disks}.`
    : `Give ${listed([...hosts, ...more])} the role storage, ${disks}.`;
  return [
    {
      path: PATH,
      on: 'key',
      // Who has one or two hosts knows; with more, some could keep a copy.
      severity: hosts.length === 1 && cluster.hosts.length < COPIES ? 'info' : 'warning',
      impact: hosts.length === 1 ? 'One replica of the data.' : 'Two replicas: writes block while either host is down.',
      message: `Ceph has ${plural(hosts.length, 'storage host')} (${hosts.join(', ')}).`,
      remediation: [add, more.length === 0 ? '' : give].filter((text) => text !== '').join(' '),
    },
  ];
}
