// What Swift needs of a spec: a disk for each replica, disks that nothing else takes, and a hash that stays as it is.
import { listed, plural } from '../../lib/text.ts';
import { hostNamed } from '../../model/cluster.ts';
import type { Cluster } from '../../model/cluster.ts';
import { diskClaims, isRule } from '../../model/disks.ts';
import { hasSwift, isBlockDevice, isPathList, ringShape, swiftDisks, swiftOptions } from '../../model/swift.ts';
import type { SwiftDisk } from '../../model/swift.ts';
import { own } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { Hit } from './rule.ts';
import { groupsOfSame, specRule } from './rule.ts';

const PATH = ['services', 'swift'];

export default specRule({
  id: 'spec.swift-storage',
  severity: 'critical',
  impact: 'Swift cannot store every replica of an object.',
  source: 'https://docs.openstack.org/swift/2025.1/overview_ring.html',
  reads: ['hosts', 'services', 'preset', 'config', 'firewall'],
  check: ({ spec, cluster }) => {
    if ((own(spec.services, 'swift') ?? false) === false) return [];
    if (!hasSwift(cluster)) return [WITHOUT_DEVICES];
    const named = [...unknownHosts(cluster), ...unknownDrained(cluster)];
    return [
      ...(named.length > 0 ? named : tooFew(cluster)),
      ...sameName(cluster),
      ...swiftDisks(cluster).flatMap((disk) => [...badPath(cluster, disk), ...takenByOthers(cluster, disk)]),
      ...ringOverrides(cluster),
      ...('memcached' in cluster.services ? [] : [WITHOUT_CACHE]),
      ...(cluster.firewall === 'none' ? [WITHOUT_FIREWALL] : []),
    ].filter((hit, index, all) => all.findIndex(({ message }) => message === hit.message) === index);
  },
});

const WITHOUT_DEVICES: Hit = {
  path: PATH,
  on: 'key',
  severity: 'warning',
  impact: 'It is left out: the cloud has no object storage.',
  message: 'Swift is named without devices.',
  remediation:
    'Name the empty disks that it may format: swift: { devices: [/dev/disk/by-path/...] }, or write swift: false. With Ceph, radosgw: true needs no disks.',
};

const WITHOUT_CACHE: Hit = {
  path: PATH,
  on: 'key',
  impact: 'The proxies have no cache for tokens and containers.',
  message: 'Swift needs memcached, which the spec leaves out.',
  remediation: 'Remove memcached: false.',
};

const WITHOUT_FIREWALL: Hit = {
  path: ['firewall'],
  severity: 'warning',
  impact: 'Anyone who reaches the storage addresses can read and delete all objects.',
  message: "Swift's storage servers authenticate nobody, and the firewall is off.",
  remediation:
    "Remove firewall: none, or admit only the cluster's hosts to TCP ports 873 and 8200 to 8202 in your own firewall.",
};

function unknownHosts(cluster: Cluster): readonly Hit[] {
  const { devices = [], drain = {} } = swiftOptions(cluster);
  return Object.entries({ devices: isPathList(devices) ? {} : devices, drain }).flatMap(([key, byHost]) =>
    Object.keys(byHost)
      .filter((host) => hostNamed(cluster, host) === undefined)
      .map((host) => ({
        path: [...PATH, key, host],
        on: 'key' as const,
        message: `${host} is not a host of this spec.`,
        remediation: `Write one of ${listed(cluster.hosts.map(({ name }) => name))}.`,
      })),
  );
}

function unknownDrained(cluster: Cluster): readonly Hit[] {
  const disks = swiftDisks(cluster);
  return Object.entries(swiftOptions(cluster).drain ?? {})
    .filter(([host]) => hostNamed(cluster, host) !== undefined)
    .flatMap(([host, paths]) =>
      paths.flatMap((path, index) =>
        disks.some((disk) => disk.host === host && disk.path === path)
          ? []
          : {
              path: [...PATH, 'drain', host, index],
              impact: 'Nothing is drained.',
              message: `${path} is not among the devices of ${host}.`,
              remediation: 'Keep a disk in devices while it drains; afterwards remove it from both lists.',
            },
      ),
    );
}

function tooFew(cluster: Cluster): readonly Hit[] {
  const { replicas } = ringShape(cluster);
  const all = swiftDisks(cluster);
  const disks = all.filter(({ draining }) => !draining);
  const hosts = [...new Set(disks.map(({ host }) => host))];
  const draining = disks.length < all.length;
  const at = { path: [...PATH, draining ? 'drain' : 'devices'], on: 'key' } as const;
  if (disks.length < replicas) {
    const message = `Swift has ${plural(disks.length, 'disk')}${draining ? ' left after draining' : ''} for ${replicas} replicas.`;
    return [{ ...at, message, remediation: `Add ${plural(replicas - disks.length, 'disk')} to devices.` }];
  }
  if (hosts.length >= replicas) return [];
  return [
    {
      ...at,
      // Who has one or two hosts knows.
      severity: cluster.hosts.length < replicas ? 'info' : 'warning',
      impact: 'Several replicas of an object are on one host, and are lost with it.',
      message: `Swift keeps ${replicas} replicas on ${plural(hosts.length, 'host')} (${hosts.join(', ')}).`,
      remediation: `Give it disks on ${replicas} hosts.`,
    },
  ];
}

function sameName(cluster: Cluster): readonly Hit[] {
  return groupsOfSame(swiftDisks(cluster), ({ host, name }) => `${host}/${name}`).map(([first, second = first]) => ({
    path: pathOf(cluster, second),
    impact: 'Swift names a disk by the last part of its path, and cannot tell these apart.',
    message:
      first.path === second.path
        ? `${first.path} is listed twice.`
        : `${first.path} and ${second.path} end in the same name.`,
    remediation: 'List each disk once, under a name of its own.',
  }));
}

function badPath(cluster: Cluster, disk: SwiftDisk): readonly Hit[] {
  const path = pathOf(cluster, disk);
  if (
    /\/\.|\/\/|\/$|^\/(?:srv\/node|dev|proc|sys|run|tmp)$|^\/(?:srv\/node|proc|sys|run|tmp|dev\/shm)\//.test(disk.path)
  ) {
    return [
      {
        path,
        message: `${disk.path} cannot hold objects.`,
        remediation:
          'Name a disk, or a directory that survives a reboot and is not below /srv/node; leave out dots and extra slashes.',
      },
    ];
  }
  if (isBlockDevice(disk.path)) return [];
  return [
    {
      path,
      severity: 'info',
      impact: 'Objects fill the file system that it is on.',
      message: `${disk.path} is not below /dev, so it is taken as a directory.`,
      remediation: 'In production, name whole disks.',
    },
  ];
}

function takenByOthers(cluster: Cluster, disk: SwiftDisk): readonly Hit[] {
  return diskClaims(cluster, disk.host)
    .filter(({ choice }) =>
      isRule(choice)
        ? isBlockDevice(disk.path) && choice.except?.includes(disk.path) !== true
        : choice.includes(disk.path),
    )
    .map(({ by, choice }) => ({
      path: pathOf(cluster, disk),
      impact: 'Both would format it.',
      message: `${by} may take ${disk.path} too.`,
      remediation: isRule(choice)
        ? `Add it to except in the rule for ${by}'s devices.`
        : 'Give the disk to one of them.',
    }));
}

function ringOverrides({ overrides }: Cluster): readonly Hit[] {
  const places = [
    { path: ['config'], files: overrides.all },
    ...Object.entries(overrides.hosts).map(([host, files]) => ({ path: ['config', 'hosts', host], files })),
  ];
  return places.flatMap(({ path, files }) =>
    ['swift.conf', '/etc/swift/swift.conf'].flatMap((file) =>
      Object.keys(own(files, file) ?? {})
        .filter((section) => section === 'swift-hash' || section.startsWith('storage-policy'))
        .map((section) => ({
          path: [...path, file, section],
          on: 'key' as const,
          impact: 'Swift would not find the objects that it has stored.',
          message: `[${section}] of swift.conf belongs to the rings, which hastack manages.`,
          remediation: 'Remove the section.',
        })),
    ),
  );
}

function pathOf(cluster: Cluster, { host, path }: SwiftDisk): SpecPath {
  const { devices = [] } = swiftOptions(cluster);
  return isPathList(devices)
    ? [...PATH, 'devices', devices.lastIndexOf(path)]
    : [...PATH, 'devices', host, own(devices, host)?.lastIndexOf(path) ?? 0];
}
