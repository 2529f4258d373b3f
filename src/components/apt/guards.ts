// Debian must not restart a quorum by itself (decision 8): cluster packages are kept out of unattended
// upgrades, and needrestart only lists. Manuals: apt.conf(5), needrestart(1).
import type { Cluster } from '../../model/cluster.ts';
import type { Resource } from '../../model/resource.ts';
import { hasSwift } from '../../model/swift.ts';
import { file } from '../../resources/file.ts';
import { OPENSTACK_SERVICES } from '../../spec/services.ts';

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

export function updateGuards(cluster: Cluster): readonly Resource[] {
  const addOns = OPENSTACK_SERVICES.filter(({ name, addOn }) => addOn === true && name in cluster.services);
  const guarded = [
    ...CLUSTER_PACKAGES,
    ...(hasSwift(cluster) ? ['swift', 'python3-swift$'] : []),
    ...('valkey' in cluster.services ? ['valkey-'] : []),
    ...addOns.flatMap(({ name, packages }) => [packages, `python3-${name}$`]),
  ];
  return [
    file({
      path: '/etc/apt/apt.conf.d/60hastack-cluster-packages',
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
