// The part of the mirrored file system that its server gives to the hosts of instances, by NFS at an address that moves with it.
import type { Cluster } from './cluster.ts';

/** Directories of it, as clients name them. */
export const SHARED = { instances: 'instances', volumes: 'volumes' } as const;

/** Undefined: there is no mirror, or it is not shared. */
export function shareAddress({ services }: Pick<Cluster, 'services'>): string | undefined {
  const address = services['drbd']?.['share'];
  return typeof address === 'string' ? address : undefined;
}

/** As `mount` takes it. */
export function nfsExport(address: string, directory: string): string {
  return `${address.includes(':') ? `[${address}]` : address}:/${directory}`;
}

export function sharedAt(address: string, directory: keyof typeof SHARED): string {
  return nfsExport(address, SHARED[directory]);
}

export function volumesAreShared(cluster: Pick<Cluster, 'services'>): boolean {
  const address = shareAddress(cluster);
  const cinder = cluster.services['cinder'];
  return address !== undefined && cinder?.['store'] === 'nfs' && cinder['server'] === sharedAt(address, 'volumes');
}

/** With Ceph they are there. */
export function instancesAreShared(cluster: Pick<Cluster, 'services'>): boolean {
  return shareAddress(cluster) !== undefined && 'nova' in cluster.services && !('ceph' in cluster.services);
}

/**
 * Seconds. What a client has open is its own until it was silent for the lease: so long the disks of a lost server's instances
 * cannot be opened on the other one. After a move clients have the grace to say what they had open, and nothing else is opened.
 * They try again at least once in a lease; one that comes too late has lost its locks, and its instances get errors.
 */
export const SHARE_TIMES = { lease: 10, grace: 20 } as const;
