// What becomes of a running instance when its compute host fails, and which hosts can take over each other's disks.
// `check`, `simulate` and the console share these terms; simulate/evacuation.ts makes the prediction. Pure.
import { hostsWithRole } from './cluster.ts';
import type { Cluster } from './cluster.ts';
import { sharedDiskStore } from './instance-disks.ts';

export const EVACUATION_OUTCOMES = [
  'no-instance-ha',
  'no-fencing',
  'local-disk',
  'no-capacity',
  'evacuation-blocked',
  'lvm-volume',
  'not-evacuable',
  'tpm',
  'pci-device',
  'opted-out',
  'rebuilt',
  'reboots',
] as const;
export type EvacuationOutcome = (typeof EVACUATION_OUTCOMES)[number];

/** Compute hosts whose root and ephemeral disks no other compute host can open. */
export function localDiskHosts(cluster: Cluster): readonly string[] {
  const hosts = hostsWithRole(cluster, 'compute').map(({ name }) => name);
  const stores = hosts.map((host) => sharedDiskStore(cluster, host));
  return hosts.filter((_, index) => {
    const store = stores[index];
    // A single compute host with shared storage lacks an evacuation target, not storage.
    return store === undefined || (hosts.length > 1 && stores.indexOf(store) === stores.lastIndexOf(store));
  });
}

/** Instance HA may discard local disks and rebuild the instance from its image. */
export function rebuildsLocalDisks({ services }: Pick<Cluster, 'services'>): boolean {
  return services['instance-ha']?.['rebuild'] === true;
}

export function sharedStorageAdvice({ services }: Pick<Cluster, 'services'>): string {
  if ('ceph' in services || services['drbd']?.['share'] !== undefined)
    return 'remove the override of images_type, images_rbd_pool or instances_path under config:, once the host is drained';
  const store = 'drbd' in services ? 'drbd: { share: ADDRESS }' : 'ceph: { devices: ... }';
  return `keep instance disks on shared storage (services: { ${store} }), or boot instances from volumes on NFS`;
}
