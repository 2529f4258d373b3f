// Disks of instances and volumes on the mirror: the server that has it gives them to both, by NFS at an address that moves with it.
// Guarantees: what a guest was told is written is on both disks. While the mirror moves, guests of the other server wait for their
// disks and get no error. Why NFS, and no second mirror: docs/design/0042-instances-of-a-pair-are-on-its-mirror.md
// Manuals: nfs.conf(5), nfsd(8), nfsdcld(8), exports(5)
import { managedHeader } from '../formats/managed-header.ts';
import { parseCidr, prefixLength } from '../lib/cidr.ts';
import { hostsWithRole, serviceHosts } from '../model/cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { ClusterContext, HostContext, MirroredContribution } from '../model/component.ts';
import { SHARED, SHARE_TIMES, shareAddress } from '../model/mirror-share.ts';
import type { Resource } from '../model/resource.ts';
import { configFile } from '../resources/config-file.ts';
import { file } from '../resources/file.ts';
import { mirroredDirectory, mirroredGroup, mirroredUnit, runsWithMirror, whereItRuns } from './shared/mirror.ts';
import { addressId } from './shared/mirror-cib.ts';
import { MIRROR_DIRECTORY } from './shared/mirror-place.ts';

const NAME = 'mirror-share';
const SERVER = 'nfs-server';
/** Remembers the clients. Without it the other server would let none of them say what it had open. */
const CLIENTS = 'nfsdcld';
/** Without the server it logs an error as fast as it can, until its turn to stop has come. */
const END_CLIENTS = `-/usr/bin/systemctl kill ${CLIENTS}.service`;
const NOTIFIES = [`unit:${SERVER}`];
const NFS_PORT = 2049;
const SHARE = 'share';
/** Seconds. */
const TIMEOUT = 120;
const ANSWERS = '[ "$(cat /proc/fs/nfsd/threads)" -gt 0 ]';

export default component({
  id: NAME,
  title: 'NFS server on DRBD',
  service: 'drbd',
  roles: [],
  placedOn: (cluster) => serviceHosts(cluster, 'drbd'),
  after: ['drbd'],
  when: (cluster) => shareAddress(cluster) !== undefined,
  packages: ['nfs-kernel-server'],
  units: [`${SERVER}.service`],
  ports: [{ port: NFS_PORT, protocol: 'tcp', use: 'storage', from: 'members' }],
  mirrored: (cluster) => [server(cluster)],
  steps: [
    { on: 'each', resources: hostResources },
    { on: 'one', resources: (ctx) => runsWithMirror(ctx, SERVER) },
    { on: 'members', group },
  ],
  health: () => [
    { name: 'the disks of instances are served where the mirror is', script: whereItRuns(SERVER, ANSWERS) },
  ],
  // How it fails with the mirror: simulate/rules/pacemaker.ts.
  failure: () => [],
});

function server(cluster: Cluster): MirroredContribution {
  const ip = shareAddress(cluster) ?? '';
  const network = parseCidr(cluster.networks.find(({ name }) => name === cluster.uses.storage)?.cidr ?? '');
  if (network === undefined) throw new Error('no network carries the storage');
  const address = { ip, prefix: prefixLength(network) };
  return { unit: SERVER, first: true, address, startTimeout: TIMEOUT, stopTimeout: TIMEOUT };
}

function hostResources(ctx: HostContext): readonly Resource[] {
  const directories = Object.values(SHARED).map((name) => `install -d -m 0755 "$new"/${name}`);
  return [
    configFile(ctx, {
      path: '/etc/nfs.conf.d/hastack.conf',
      format: 'ini',
      tree: {
        nfsd: {
          vers3: 'n',
          // Clients say what they had open only to the server that they knew.
          scope: ctx.cluster.name,
          'lease-time': SHARE_TIMES.lease,
          'grace-time': SHARE_TIMES.grace,
        },
        [CLIENTS]: { storagedir: `${MIRROR_DIRECTORY}/${CLIENTS}` },
      },
      notifies: NOTIFIES,
    }),
    file({ path: '/etc/exports.d/hastack.exports', content: exported(ctx), notifies: NOTIFIES }),
    configFile(ctx, {
      path: `/etc/systemd/system/${SERVER}.service.d/hastack.conf`,
      format: 'systemd',
      tree: { Unit: { Requires: `${CLIENTS}.service` }, Service: { ExecStop: END_CLIENTS } },
      notifies: NOTIFIES,
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${CLIENTS}.service.d/hastack.conf`,
      format: 'systemd',
      tree: { Unit: { AssertPathIsMountPoint: MIRROR_DIRECTORY, PartOf: `${SERVER}.service` } },
      notifies: NOTIFIES,
    }),
    mirroredDirectory({ name: SHARE, owner: 'root', mode: '0755', ofUsers: true, fill: directories.join('\n') }),
    ...mirroredUnit(ctx, SERVER, TIMEOUT),
  ];
}

/** libvirt gives each disk to QEMU, as root. With fsid the handles of files are the same on both servers. */
function exported(ctx: HostContext): string {
  const hosts = [...ctx.members(NAME), ...hostsWithRole(ctx.cluster, 'compute')];
  const clients = new Set(hosts.map(({ name }) => ctx.addressOf(name, 'storage')));
  const options = '-rw,sync,no_root_squash,no_subtree_check,fsid=0';
  return `${managedHeader('#')}${MIRROR_DIRECTORY}/${SHARE} ${options} ${[...clients].join(' ')}\n`;
}

function group(ctx: ClusterContext) {
  return mirroredGroup({
    id: NAME,
    hosts: ctx.members(NAME).map(({ name }) => name),
    resource: addressId(SERVER),
    answers: ANSWERS,
    startTimeout: TIMEOUT,
  });
}
