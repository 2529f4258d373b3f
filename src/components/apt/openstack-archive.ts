// The archive of an OpenStack release that Debian 13 does not have, on the hosts that run OpenStack's programs.
// osbpo.asc is the Debian OpenStack team's key, from Debian's package extrepo-offline-data.
// Manuals: sources.list(5), apt_preferences(5)
import teamKey from '#programs/apt/osbpo.asc';
import { managedHeader } from '../../formats/managed-header.ts';
import type { Cluster } from '../../model/cluster.ts';
import { releaseOn } from '../../model/release.ts';
import type { Resource } from '../../model/resource.ts';
import { absent, file } from '../../resources/file.ts';
import { OPENSTACK_SERVICES } from '../../spec/services.ts';

export const ARCHIVE_SOURCES = '/etc/apt/sources.list.d/hastack-openstack.sources';
const ARCHIVE_PINS = '/etc/apt/preferences.d/hastack-openstack';

const PROGRAMS = [...OPENSTACK_SERVICES, { name: 'swift', packages: 'swift' }];
/** Quorum members need upgrade steps of their own, so they stay Debian's. */
const KEPT =
  'mariadb-server* galera-* rabbitmq-server erlang-* ovn-* ceph-mon ceph-mgr ceph-osd corosync pacemaker* etcd-*';

/** The OpenStack service that a package belongs to. */
export function serviceOfPackage(name: string): string | undefined {
  return PROGRAMS.find(({ packages }) => name.startsWith(packages))?.name;
}

export function servicesOfPackages(names: readonly string[]): readonly string[] {
  return [...new Set(names.flatMap((name) => serviceOfPackage(name) ?? []))];
}

/** Undefined: the host gets Debian's packages. */
export function archiveFiles(cluster: Cluster, host: string): { sources: string; pins: string } | undefined {
  const { archive } = releaseOn(cluster, host);
  if (archive === undefined) return undefined;
  const { mirror = archive.mirror, suites = archive.suites, key = teamKey } = cluster.apt.openstack ?? {};
  const inline = key
    .trim()
    .split(/\r?\n/)
    .map((line) => ` ${line || '.'}\n`)
    .join('');
  return {
    sources: `${managedHeader('#')}Types: deb\nURIs: ${mirror}\nSuites: ${suites.join(' ')}\nComponents: main\nSigned-By:\n${inline}`,
    pins:
      managedHeader('#') +
      suites.map((suite) => `Package: ${KEPT}\nPin: release n=${suite}\nPin-Priority: -1\n`).join('\n'),
  };
}

/** `packages`: all that the host gets. */
export function openstackArchive(cluster: Cluster, host: string, packages: readonly string[]): readonly Resource[] {
  if (servicesOfPackages(packages).length === 0) return [];
  const files = archiveFiles(cluster, host);
  if (files === undefined) return [absent(ARCHIVE_SOURCES), absent(ARCHIVE_PINS)];
  return [file({ path: ARCHIVE_PINS, content: files.pins }), file({ path: ARCHIVE_SOURCES, content: files.sources })];
}
