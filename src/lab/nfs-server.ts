// The NFS server that a spec names for images or volumes is not ours, and twins cannot reach it. One more twin stands in for it:
// on the storage network, with a kernel of its own and its empty disk for the exports. Nothing is deployed to it and no drill hits it.
// Manuals: exports(5), nfs.conf(5)
import type { Cluster, Host } from '../model/cluster.ts';
import { foreignNfsUsers } from '../model/nfs.ts';
import { standInAddress } from './topology.ts';
import type { TwinFile } from './twin-files.ts';

export const NFS_PACKAGES = ['e2fsprogs', 'nfs-kernel-server'] as const;
/** Of Debian's package. */
const GLANCE_ID = 64_062;

/** Undefined: the cluster needs none. */
export function nfsServer(cluster: Cluster): Host | undefined {
  const network = cluster.uses.storage;
  if (network === undefined || foreignNfsUsers(cluster).length === 0) return undefined;
  const address = standInAddress(cluster, network);
  let name = 'nfs';
  while (cluster.hosts.some((host) => host.name === name)) name = `${name}0`;
  const wired = { addresses: { [network]: address }, interfaces: { [network]: 'eth0' } };
  return { name, roles: [], domains: {}, ...wired, sshAddress: address };
}

const EXPORTS_UNIT = `[Unit]
Description=The disk of the exports
Before=nfs-server.service nfs-mountd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -c 'blkid /dev/ubdb || mkfs.ext4 -q /dev/ubdb'
ExecStart=/usr/bin/mount /dev/ubdb /srv
ExecStart=/usr/bin/install -d -o ${GLANCE_ID} -g ${GLANCE_ID} -m 0750 /srv/glance
ExecStart=/usr/bin/install -d /srv/cinder
`;

export const NFS_FILES: readonly TwinFile[] = Object.entries({
  '/etc/systemd/system/exports.service': EXPORTS_UNIT,
  '/etc/systemd/system/multi-user.target.d/exports.conf': '[Unit]\nWants=exports.service nfs-server.service\n',
  '/etc/exports.d/lab.exports': '/srv *(rw,sync,no_root_squash,no_subtree_check,fsid=0)\n',
  '/etc/nfs.conf.d/lab.conf': '[nfsd]\nvers3=n\n',
}).map(([path, content]) => ({ path, content, mode: 0o644 }));
