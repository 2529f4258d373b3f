// Debian must not restart a quorum by itself (decision 8): cluster packages are kept out of unattended
// upgrades, and needrestart only lists. Manuals: apt.conf(5), needrestart(1).
import type { Cluster } from '../../model/cluster.ts';
import { objectStoreOf } from '../../model/object-store.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { OPENSTACK_SERVICES } from '../../spec/services.ts';

/** Every release writes it on every host, before any package is installed. */
export const UPDATE_GUARD = '/etc/apt/apt.conf.d/60hastack-cluster-packages';

const CLUSTER_PACKAGES = [
  'mariadb-',
  'galera-',
  'rabbitmq-server',
  'erlang-',
  'haproxy',
  'keepalived',
  'corosync',
  'pacemaker',
  'drbd-',
  'ceph',
  'openvswitch-',
  'ovn-',
  'etcd-',
  'memcached',
  ...OPENSTACK_SERVICES.filter(({ addOn }) => addOn !== true).map(({ packages }) => packages),
  'libvirt-',
  'qemu-',
];
const STORE_PACKAGES = { swift: ['swift', 'python3-swift$'], radosgw: ['radosgw', 'librgw'] } as const;

export function updateGuards(cluster: Cluster): readonly Resource[] {
  const store = objectStoreOf(cluster);
  const addOns = OPENSTACK_SERVICES.filter(({ name, addOn }) => addOn === true && name in cluster.services);
  const guarded = [
    ...CLUSTER_PACKAGES,
    ...(store === undefined ? [] : STORE_PACKAGES[store]),
    ...('valkey' in cluster.services ? ['valkey-'] : []),
    ...addOns.flatMap(({ name, packages }) => [packages, `python3-${name}$`]),
  ];
  return [
    file({
      path: UPDATE_GUARD,
      content: `// Written by hastack: cluster packages are upgraded one host at a time, by hastack.
Unattended-Upgrade::Package-Blacklist {
${guarded.map((name) => `  "^${name}";\n`).join('')}};
Unattended-Upgrade::Automatic-Reboot "false";
`,
    }),
    file({
      path: '/etc/needrestart/conf.d/60-hastack.conf',
      content: `# Written by hastack: restarts of cluster services are rolling and gated; needrestart only lists.\n$nrconf{restart} = 'l';\n`,
    }),
  ];
}
