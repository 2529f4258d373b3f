// glance-api.conf: one store, RBD in the cluster's Ceph, the object store, or files (of an NFS server, or of the only Glance
// host), and where uploads wait.
// Manual: https://docs.openstack.org/glance/2025.1/configuration/
import type { ConfigTree, OptionTable } from '../../formats/config-tree.ts';
import type { Cluster } from '../../model/cluster.ts';
import { cephUser, poolName } from '../../model/ceph.ts';
import type { HostContext } from '../../model/component.ts';
import { workersOf } from '../oslo/accounts.ts';
import { databaseSection } from '../oslo/database.ts';
import { authtokenSection } from '../oslo/identity.ts';
import { isMirrored } from '../shared/mirror.ts';
import { MIRROR_DIRECTORY } from '../shared/mirror-place.ts';
import { MIDDLEWARE, POLICY, concurrencySection } from '../oslo/sections.ts';
import { swiftSection } from './object-store.ts';
import { keyManagerSections } from '../oslo/key-manager.ts';

export const NAME = 'glance';
export const PORT = 9292;
export const CONF = '/etc/glance/glance-api.conf';
export const DATA = '/var/lib/glance';

/** Where images are: as the spec says, else in Ceph when there is one, else in files on the host. */
export function storeOf(cluster: Cluster): string {
  const wanted = cluster.services[NAME]?.['store'];
  if (typeof wanted === 'string') return wanted;
  return 'ceph' in cluster.services ? 'ceph' : 'file';
}

export function glanceConf(ctx: HostContext): ConfigTree {
  const ceph = storeOf(ctx.cluster) === 'ceph';
  const address = ctx.address('internal');
  const backend = backendName(ctx.cluster);
  return {
    DEFAULT: {
      log_dir: '/var/log/glance',
      bind_host: address,
      bind_port: PORT,
      workers: workersOf(ctx.cluster, NAME),
      enabled_backends: `${backend}:${backend}`,
      // An image that was staged here is imported by this host, whichever one is asked to.
      worker_self_reference_url: `http://${address}:${PORT}`,
      // Nova and Cinder clone an image of the same Ceph instead of copying it; only where the answer is of use.
      show_image_direct_url: ceph,
      // Nova registers a snapshot that it cloned inside Ceph by setting the image's location: see LOCATION_POLICY.
      ...(ceph ? { show_multiple_locations: true } : {}),
    },
    ...(ceph ? CONVERT_TO_RAW : {}),
    glance_store: { default_backend: backend },
    [backend]: backendSection(ctx),
    os_glance_staging_store: { filesystem_store_datadir: `${DATA}/staging` },
    os_glance_tasks_store: { filesystem_store_datadir: `${DATA}/tasks` },
    database: databaseSection(ctx, NAME),
    keystone_authtoken: authtokenSection(ctx, NAME, 'image'),
    ...keyManagerSections(ctx, NAME),
    paste_deploy: { flavor: 'keystone' },
    oslo_concurrency: concurrencySection(NAME),
    oslo_middleware: MIDDLEWARE,
    oslo_policy: POLICY,
  };
}

/** Nova and Cinder clone only raw images. Applies to the import workflow; a plain upload is stored as it is. */
const CONVERT_TO_RAW: ConfigTree = {
  image_import_opts: { image_import_plugins: '[image_conversion]' },
  image_conversion: { output_format: 'raw' },
};

const SERVICES_ONLY = 'role:admin or role:service or service_roles:service';

/**
 * By default every member may set the location of an own image, and so read or delete the data of another project's
 * (OSSN-0090). Nova and Cinder send their service token along with the user's.
 */
export const LOCATION_POLICY: Readonly<Record<string, string>> = {
  set_image_location: SERVICES_ONLY,
  add_image_location: SERVICES_ONLY,
};

/** Also how the locations of its images begin. */
export function backendName(cluster: Cluster): string {
  const store = storeOf(cluster);
  if (store === 'ceph') return 'rbd';
  return store === 'swift' ? 'swift' : 'file';
}

function backendSection(ctx: HostContext): OptionTable {
  const store = storeOf(ctx.cluster);
  if (store === 'ceph') return rbdSection(ctx.cluster);
  return store === 'swift' ? swiftSection(ctx) : { filesystem_store_datadir: imagesOf(ctx.cluster) };
}

export function imagesOf(cluster: Cluster): string {
  return isMirrored(cluster, NAME) ? `${MIRROR_DIRECTORY}/${NAME}` : `${DATA}/images`;
}

function rbdSection(cluster: Cluster): OptionTable {
  return {
    rbd_store_pool: poolName(cluster, 'images'),
    rbd_store_user: cephUser(cluster, NAME),
    rbd_store_ceph_conf: '/etc/ceph/ceph.conf',
    // MiB per object; RBD clones want objects of this size.
    rbd_store_chunk_size: 8,
    // Runs of zeros take no room.
    rbd_thin_provisioning: true,
  };
}
