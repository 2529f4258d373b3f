// Where a compute host keeps the root and ephemeral disks of its instances, after the spec's overrides.
// An evacuation preserves those disks only between hosts with the same shared store; elsewhere Nova creates them anew.
// Source: Nova 2025.1, virt/libvirt/driver.py (_create_image), virt/libvirt/imagebackend.py
import { poolName } from './ceph.ts';
import type { Cluster } from './cluster.ts';
import { instancesAreShared } from './mirror-share.ts';

const STATE_PATH = '/var/lib/nova';
/** In order of precedence. */
const FILES = ['/etc/nova/nova-compute.conf', 'nova-compute.conf', 'nova.conf'];

/** A name that is equal for hosts that see the same disks. Undefined: the disks are local to the host. */
export function sharedDiskStore(cluster: Cluster, host: string): string | undefined {
  const libvirt = overridesOf(cluster, host, 'libvirt');
  const { images_type: type = 'ceph' in cluster.services ? 'rbd' : 'default' } = libvirt;
  if (type === 'rbd') {
    const { images_rbd_pool: pool = poolName(cluster, 'vms') } = libvirt;
    return `rbd:${typeof pool === 'string' ? pool : 'rbd'}`;
  }
  return type !== 'lvm' && instancesAreShared(cluster) && hasDefaultInstancesPath(cluster, host) ? 'nfs' : undefined;
}

export function hasDefaultInstancesPath(cluster: Cluster, host: string): boolean {
  const { state_path: state = STATE_PATH, instances_path: path } = overridesOf(cluster, host, 'DEFAULT');
  if (path === `${STATE_PATH}/instances`) return true;
  return state === STATE_PATH && (path ?? '$state_path/instances') === '$state_path/instances';
}

function overridesOf({ overrides }: Cluster, host: string, section: string): Readonly<Record<string, unknown>> {
  const layers = FILES.flatMap((file) => [overrides.hosts[host]?.[file], overrides.all[file]]).toReversed();
  return Object.fromEntries(layers.flatMap((layer) => Object.entries(layer?.[section] ?? {})));
}
