// Nova's directory of instances on each compute host is the same one, on the mirror: an instance runs on with its disk on the
// other server. nova-compute waits for it, so that no instance is ever made on the disk below it.
// Manuals: nfs(5), systemd.mount(5); https://docs.openstack.org/nova/2025.1/admin/configuring-migrations.html
import { hostsWithRole } from '../model/cluster.ts';
import { component } from '../model/component.ts';
import type { HostContext } from '../model/component.ts';
import { instancesAreShared, shareAddress, sharedAt } from '../model/mirror-share.ts';
import type { Resource } from '../model/resource.ts';
import { sh } from '../remote/shell.ts';
import { configFile } from '../resources/config-file.ts';
import { runOnce } from '../resources/run.ts';
import { unit } from '../resources/unit.ts';

const INSTANCES = '/var/lib/nova/instances';
const MOUNT_UNIT = 'var-lib-nova-instances.mount';
/** Not `mountpoint`, which would ask the server. */
const MOUNTED = `grep -q ' ${INSTANCES} nfs' /proc/mounts`;

export default component({
  id: 'mirror-share-client',
  title: 'NFS mounts of instance disks',
  service: 'drbd',
  roles: [],
  placedOn: (cluster) => hostsWithRole(cluster, 'compute').map(({ name }) => name),
  after: ['mirror-share'],
  when: instancesAreShared,
  packages: ['nfs-common'],
  ownKernel: true,
  steps: [{ on: 'each', resources }],
  health: () => [
    {
      name: 'the disks of instances answer',
      script: `${MOUNTED} || { echo '${INSTANCES} is not mounted'; exit 1; }
free=$(timeout -s KILL 5 df --output=avail -h ${INSTANCES}) || { echo 'the server with the mirror is silent'; exit 1; }
echo "\${free##*[[:space:]]} free"`,
    },
  ],
  // How it fails with the mirror: simulate/rules/pacemaker.ts.
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  return [
    nothingHidden(ctx.host.name),
    configFile(ctx, {
      path: `/etc/systemd/system/${MOUNT_UNIT}`,
      format: 'systemd',
      tree: {
        Unit: { Description: 'Disks of instances' },
        Mount: {
          What: sharedAt(shareAddress(ctx.cluster) ?? '', 'instances'),
          Where: INSTANCES,
          Type: 'nfs',
          // hard: guests wait for a server that is away. retry is in minutes: after a power cut the other one may come much later.
          Options: 'vers=4.2,hard,noatime,retry=10000',
          TimeoutSec: 'infinity',
        },
      },
      notifies: [`unit:${MOUNT_UNIT}`],
    }),
    configFile(ctx, {
      path: '/etc/systemd/system/nova-compute.service.d/hastack-share.conf',
      format: 'systemd',
      tree: { Unit: { RequiresMountsFor: INSTANCES } },
    }),
    // Instances use it: another address is taken at the next boot.
    unit(MOUNT_UNIT, { enabled: false, onChange: 'nothing' }),
    runOnce({
      name: 'instances-of-nova',
      unless: `${MOUNTED} && [ "$(stat -c %U ${INSTANCES})" = nova ]`,
      script: `chown nova:nova ${INSTANCES}`,
    }),
  ];
}

function nothingHidden(host: string): Resource {
  const why = `${host} has disks of instances in ${INSTANCES}, which the share would hide. Shelve these instances (openstack server shelve --offload) or leave drbd.share out`;
  return runOnce({
    name: 'no-instance-below-the-share',
    unless: `${MOUNTED} || ! ls -d ${INSTANCES}/*-*-*-*-* >/dev/null 2>&1 || { ${sh`echo ${`refused, apply stops here: ${why}`}`} >&3; false; }`,
    script: `${sh`echo ${why} >&2`}; exit 1`,
  });
}
