// Every Glance host must reach every image. Files on several hosts do not do that: an image is on the host that it was
// uploaded through, and two of three requests do not find it.
import type { Cluster } from '../../model/cluster.ts';
import { objectStoreOf } from '../../model/object-store.ts';
import { own } from '../lookup.ts';
import type { Hit } from './rule.ts';
import { membersOf, specRule } from './rule.ts';
import { nfsFault } from './wording.ts';

/** Stores that this version deploys. */
const STORES = ['file', 'ceph', 'nfs', 'swift'];

export default specRule({
  id: 'spec.image-store',
  severity: 'critical',
  impact: 'Images are not found by most requests, and booting an instance from them fails at random.',
  source: 'Glance administration guide, "Multi store support", filesystem_store_datadir',
  reads: ['hosts', 'services', 'preset'],
  check: ({ spec, cluster }) => {
    const hosts = membersOf(cluster, 'glance') ?? [];
    if (hosts.length === 0) return [];
    const asked = own(spec.services, 'glance');
    const at = typeof asked === 'object' ? { path: ['services', 'glance'], on: 'key' as const } : { path: ['preset'] };
    return storeFaults(cluster, hosts).map((fault) => ({ ...at, ...fault }));
  },
});

const WITHOUT_OBJECT_STORE = {
  message: 'Images are to be in the store swift, but the cluster has no object store.',
  remediation: 'Add swift: { devices: [...] } to services, or radosgw: true where there is Ceph.',
};

function storeFaults(cluster: Cluster, hosts: readonly string[]): readonly Pick<Hit, 'message' | 'remediation'>[] {
  const wanted = own(own(cluster.services, 'glance'), 'store');
  const ceph = 'ceph' in cluster.services;
  const onOne = `services: { glance: { store: file, hosts: [${hosts[0] ?? ''}] } }.`;
  const store = typeof wanted === 'string' ? wanted : ceph ? 'ceph' : 'file';
  if (!STORES.includes(store)) {
    return [
      {
        message: `This version does not set up the store ${store} for images yet.`,
        remediation: `Write store: ceph where there is Ceph, else store: nfs with a server, or keep images on one host: ${onOne}`,
      },
    ];
  }
  if (store === 'ceph' && !ceph) {
    return [
      {
        message: 'Images are to be in Ceph, but the cluster has no Ceph that is deployed.',
        remediation: `Name it with the disks it may take, services: { ceph: { devices: [...] }, etcd: true }, or keep images on one host: ${onOne}`,
      },
    ];
  }
  if (store === 'swift' && objectStoreOf(cluster) === undefined) return [WITHOUT_OBJECT_STORE];
  const unmounted = store === 'nfs' ? nfsFault(own(own(cluster.services, 'glance'), 'server')) : undefined;
  if (unmounted !== undefined) {
    return [
      {
        message: `Images are to be on NFS, but ${unmounted}.`,
        remediation: 'Write it: glance: { store: nfs, server: "10.10.10.50:/glance" }.',
      },
    ];
  }
  const mirrored = 'drbd' in cluster.services && own(own(cluster.services, 'glance'), 'mode') === 'active-standby';
  if (store === 'file' && hosts.length > 1 && !mirrored) {
    return [
      {
        message: `Glance on ${hosts.join(', ')} would keep images in files of its own host: the others do not have them.`,
        remediation: `Use Ceph, services: { ceph: { devices: [...] }, etcd: true } and store: ceph, an NFS server (store: nfs, server: ...), or one host: ${onOne}`,
      },
    ];
  }
  return [];
}
