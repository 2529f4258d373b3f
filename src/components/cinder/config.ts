// cinder.conf: the same on all hosts but for addresses and names.
// Manual: https://docs.openstack.org/cinder/2025.1/configuration/
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import { cephUser, poolName } from '../../model/ceph.ts';
import type { Cluster } from '../../model/cluster.ts';
import { cephTiers, sanBackends, usesMultipath } from '../../model/storage-tiers.ts';
import type { HostContext } from '../../model/component.ts';
import { databaseSection } from '../oslo/database.ts';
import { authtokenSection, clientSection, serviceUserSection } from '../oslo/identity.ts';
import { RABBIT, RPC_TIMEOUT, transportUrl } from '../oslo/messaging.ts';
import { CA_FILE, MIDDLEWARE, concurrencySection } from '../oslo/sections.ts';
import { vipAddress } from '../shared/vips.ts';
import { CEPH_FSID_SECRET, volumeGroup, volumeStore } from '../../model/volume-store.ts';
import type { VolumeStore } from '../../model/volume-store.ts';
import { backupOptions } from './backups.ts';
import { volumeServiceMoves } from './moving.ts';
import { sanSections } from './san.ts';
import { keyManagerSections } from '../oslo/key-manager.ts';

const NAME = 'cinder';
export const BACKUP_KEY_SECRET = 'ceph/client.cinder-backup';
export const CINDER_CONF = '/etc/cinder/cinder.conf';
export const SHARES_FILE = '/etc/cinder/nfs_shares';
/** Seconds that the lock of a dead service keeps others from its volume. */
const LOCK_SECONDS = 30;

type OwnStore = Exclude<VolumeStore, 'san'>;

/** Name of the backend, and of its section. */
const BACKENDS: Readonly<Record<OwnStore, string>> = { ceph: 'rbd', nfs: 'nfs', lvm: 'lvm' };

/** That of the default type. */
export function storeBackend(cluster: Cluster): string {
  const store = volumeStore(cluster) ?? 'lvm';
  return store === 'san' ? (sanBackends(cluster)[0]?.backend ?? '') : BACKENDS[store];
}

export function enabledBackends(cluster: Cluster): readonly string[] {
  const further = [...cephTiers(cluster), ...sanBackends(cluster)].map(({ backend }) => backend);
  return [...new Set([storeBackend(cluster), ...further])];
}

/** Whether the volume services stand in for each other, where a driver supports that (san-cluster.py). It takes etcd's locks. */
export function isClustered(cluster: Cluster): boolean {
  return volumeStore(cluster) === 'ceph' || (sanBackends(cluster).length > 0 && 'etcd' in cluster.services);
}

export function cinderConf(ctx: HostContext): ConfigTree {
  const store = volumeStore(ctx.cluster) ?? 'lvm';
  const backend = storeBackend(ctx.cluster);
  return {
    DEFAULT: {
      log_dir: '/var/log/cinder',
      state_path: '/var/lib/cinder',
      transport_url: transportUrl(ctx, NAME),
      rpc_response_timeout: RPC_TIMEOUT,
      my_ip: ctx.address('internal'),
      host: ctx.host.name,
      // One name for all volume services over Ceph: what one leaves another one takes up. Each keeps a host of its own.
      ...(isClustered(ctx.cluster) ? { cluster: ctx.cluster.name } : {}),
      enabled_backends: enabledBackends(ctx.cluster).join(','),
      glance_catalog_info: 'image:glance:internalURL',
      glance_ca_certificates_file: CA_FILE,
      ...backupOptions(ctx.cluster),
      // For the backup service.
      ...(usesMultipath(ctx.cluster) ? { use_multipath_for_image_xfer: true } : {}),
    },
    ...(store === 'san' ? {} : { [backend]: { volume_backend_name: backend, ...backendSection(ctx, store) } }),
    ...tierSections(ctx),
    ...sanSections(ctx),
    database: databaseSection(ctx, NAME),
    keystone_authtoken: authtokenSection(ctx, NAME, 'volumev3'),
    // Since OSSA-2023-003 Nova and Glance want to see the service's own token too.
    service_user: serviceUserSection(ctx, NAME),
    nova: { ...clientSection(ctx, NAME), interface: 'internal' },
    ...keyManagerSections(ctx, NAME),
    ...coordination(ctx),
    oslo_messaging_rabbit: RABBIT,
    oslo_concurrency: concurrencySection(NAME),
    oslo_middleware: MIDDLEWARE,
    // Not [oslo_policy]: Cinder 2025.1 itself turns the new defaults and scopes off, for it is not ready for them.
  };
}

function tierSections(ctx: HostContext): ConfigTree {
  return Object.fromEntries(
    cephTiers(ctx.cluster).map(({ backend, pool }) => [
      backend,
      { volume_backend_name: backend, ...backendSection(ctx, 'ceph'), rbd_pool: pool },
    ]),
  );
}

function backendSection(ctx: HostContext, store: OwnStore): OptionTable {
  switch (store) {
    case 'ceph':
      return {
        volume_driver: 'cinder.volume.drivers.rbd.RBDDriver',
        rbd_pool: poolName(ctx.cluster, 'volumes'),
        rbd_user: cephUser(ctx.cluster, NAME),
        rbd_ceph_conf: '/etc/ceph/ceph.conf',
        // The libvirt secret with the key has this UUID on every compute host.
        rbd_secret_uuid: ctx.secret(CEPH_FSID_SECRET),
        // Clones of volumes are whole copies. Cinder 26 never frees a volume that has shared its blocks with one, nor the image
        // that it came from (drivers/rbd.py, _delete_volume returns before it). Volumes from images and snapshots still share.
        rbd_max_clone_depth: 0,
        // A Ceph without a majority must not hold every thread of the service.
        rados_connect_timeout: 10,
        report_discard_supported: true,
      };
    case 'nfs':
      return {
        volume_driver: 'cinder.volume.drivers.nfs.NfsDriver',
        // The same owner on either server of a pair.
        ...(volumeServiceMoves(ctx.cluster) ? { backend_host: ctx.cluster.name } : {}),
        nfs_shares_config: SHARES_FILE,
        nfs_mount_point_base: '/var/lib/cinder/mnt',
        nfs_qcow2_volumes: true,
        nfs_snapshot_support: true,
        // The driver refuses snapshots otherwise: libvirt gives a volume that is in use to QEMU, and only root can read it then.
        nas_secure_file_operations: false,
        nas_secure_file_permissions: false,
      };
    case 'lvm':
      return {
        volume_driver: 'cinder.volume.drivers.lvm.LVMVolumeDriver',
        volume_group: volumeGroup(ctx.cluster),
        target_protocol: 'iscsi',
        target_helper: 'tgtadm',
        target_ip_address: ctx.address('storage'),
      };
  }
}

/** Locks over all hosts, through the internal VIP: tooz knows one address only. Without etcd locks hold on one host. */
function coordination(ctx: HostContext): ConfigTree {
  const etcd = ctx.contributions('endpoint').find(({ component }) => component === 'etcd');
  if (etcd === undefined) return {};
  const options = {
    ca_cert: CA_FILE,
    cert_cert: `/etc/hastack/tls/${NAME}.crt`,
    cert_key: `/etc/hastack/tls/${NAME}.key`,
    timeout: 10,
    lock_timeout: LOCK_SECONDS,
    membership_timeout: LOCK_SECONDS,
  };
  const query = Object.entries(options).map(([key, value]) => `${key}=${value}`);
  return {
    coordination: {
      backend_url: `etcd3+https://${vipAddress(ctx, 'etcd', 'internal')}:${etcd.port}?${query.join('&')}`,
    },
  };
}
