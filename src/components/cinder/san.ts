// Backends on an existing SAN: any of Cinder's drivers, with the operator's options. Their secrets are in a file of its own,
// which a plan never shows.
// Manual: https://docs.openstack.org/cinder/2025.1/configuration/block-storage/volume-drivers.html
import sanCluster from '#programs/cinder/san-cluster.py';
import type { ConfigTree } from '../../formats/config-tree.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sanBackends } from '../../model/storage-tiers.ts';
import { directory, file } from '../../resources/file.ts';
import { VOLUME_SERVICE, volumeServiceMoves } from './moving.ts';
import { importedAtStart } from '../shared/python-module.ts';

/** oslo.config reads it besides cinder.conf, also when that is named on the command line. */
const CONFIG_DIRECTORY = '/etc/cinder/cinder.conf.d';

export function sanSections({ cluster }: HostContext): ConfigTree {
  return Object.fromEntries(
    sanBackends(cluster).map(({ backend, driver, options, multipath }) => [
      backend,
      {
        // The same owner on either server of a pair.
        ...(volumeServiceMoves(cluster) ? { backend_host: cluster.name } : {}),
        use_multipath_for_image_xfer: multipath,
        ...options,
        volume_backend_name: backend,
        volume_driver: driver,
      },
    ]),
  );
}

export function sanFiles(ctx: HostContext): readonly Resource[] {
  const backends = sanBackends(ctx.cluster);
  if (backends.length === 0) return [];
  const notifies = [`unit:${VOLUME_SERVICE}`];
  const sections = backends.flatMap(({ backend, secrets }) =>
    secrets ? `[${backend}]\n${ctx.secret(secrets.name)}\n` : [],
  );
  return [
    directory({ path: CONFIG_DIRECTORY }),
    file({
      path: `${CONFIG_DIRECTORY}/hastack-san.conf`,
      content: managedHeader('#') + sections.join(''),
      mode: '0640',
      group: 'cinder',
      secret: true,
      notifies,
    }),
    ...importedAtStart('hastack_cinder_cluster', sanCluster, notifies),
  ];
}
