// Volumes as files on an NFS server, that of the mirror or one that is not ours: mounted by Cinder on each of its hosts,
// and by Nova on the host of an instance when one is attached there.
// Manual: https://docs.openstack.org/cinder/2025.1/configuration/block-storage/drivers/nfs-volume-driver.html
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { hostsWithRole, serviceHosts } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { Resource } from '../model/resource.ts';
import { managedHeader } from '../formats/managed-header.ts';
import { file } from '../resources/file.ts';
import { SHARES_FILE } from './cinder/config.ts';
import { volumeStore } from '../model/volume-store.ts';

export default component({
  id: 'cinder-nfs',
  title: 'Cinder volumes on NFS',
  service: 'cinder',
  roles: [],
  placedOn: (cluster) => [
    ...serviceHosts(cluster, 'cinder'),
    ...hostsWithRole(cluster, 'compute').map(({ name }) => name),
  ],
  after: ['certificates', 'firewall', 'mirror-share'],
  when: (cluster) => volumeStore(cluster) === 'nfs',
  packages: ['nfs-common'],
  ownKernel: true,
  steps: [{ on: 'each', resources: shares }],
  // One server that fails: simulate/rules says so as `volume-store`.
  failure: () => [],
});

function shares(ctx: HostContext): readonly Resource[] {
  // Compute hosts need the client only.
  if (!serviceHosts(ctx.cluster, 'cinder').includes(ctx.host.name)) return [];
  const server = ctx.options('cinder')['server'];
  if (typeof server !== 'string') {
    throw new HastackError({
      code: 'spec-invalid',
      message: 'Cinder is to keep volumes on NFS, but the spec names no server',
      hint: 'write services: { cinder: { store: nfs, server: "10.10.10.50:/cinder" } }',
    });
  }
  return [
    file({
      path: SHARES_FILE,
      content: `${managedHeader('#')}${server}\n`,
      mode: '0640',
      group: 'cinder',
      notifies: ['unit:cinder-volume'],
    }),
  ];
}
