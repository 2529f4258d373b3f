// Settings of Kolla-Ansible that a spec has no counterpart for. A setting that is neither taken over nor about the way
// Kolla builds is named, by its key only: values may be passwords.
import type { FlatDocument } from '../../formats/document.ts';
import type { Lost } from './found.ts';

/** What importing reads, or what hastack decides by itself. */
const TAKEN =
  /^(?:network_interface|api_interface|tunnel_interface|storage_interface|migration_interface|dns_interface|neutron_external_interface|neutron_bridge_name|neutron_physical_networks|neutron_plugin_agent|neutron_ovn_distributed_fip|kolla_(?:internal|external)_(?:vip_address|fqdn|vip_interface)|openstack_region_name|keepalived_virtual_router_id|nova_libvirt_cpu_mode|nova_compute_virt_type|(?:glance|cinder|nova)_backend_(?:ceph|file)|ceph_cluster|ceph_(?:glance|cinder|cinder_backup|nova)_(?:user|keyring|pool_name)|external_ceph(?:_cephx_enabled)?|cinder_backup_driver|cinder_volume_group)$/;

/** How Kolla makes and runs its containers. */
const OF_KOLLA =
  /^(?:kolla_|docker_|containerd_|podman_|config_strategy|openstack_(?:release|tag|logging)|node_(?:config|custom_config)|workaround_|ansible_|virtualenv|.*_(?:tag|image|dimensions|install_type)$|.*healthcheck)/;

/** Services that hastack always has, has instead, or needs nothing for. */
const THERE =
  /^enable_(?:openstack_core|keystone|glance|nova|neutron|placement|horizon(?:_\w+)?|heat|cinder(?:_backup|_backend_\w+)?|ceph|mariadb|mariabackup|memcached|rabbitmq|haproxy|keepalived|proxysql|chrony|openvswitch|ovn|etcd|redis|valkey|iscsid|multipathd|nova_ssh|container_healthchecks|neutron_(?:agent_ha|dvr|provider_networks))$/;

/** Services that do the same here, when the spec asks for them. */
const INSTEAD: Readonly<Record<string, string>> = {
  enable_masakari:
    'instance-ha: true below services, once every host has its BMC (bmc), runs instances again elsewhere',
  enable_ceph_rgw: 'the gateway stays with your Ceph; this version does not register it in Keystone',
  enable_prometheus: 'monitoring below services has Prometheus, and sends mails',
};

export function missingIn(document: FlatDocument, isOn: (key: string) => boolean): readonly Lost[] {
  const counting = new Map(document.options.map((option) => [option.key.split('.')[0] ?? '', option]));
  const left = [...counting].flatMap(([key, { line, column, value }]) =>
    TAKEN.test(key) || OF_KOLLA.test(key) || THERE.test(key) || value === ''
      ? []
      : [{ key, at: { file: document.file, line, column } }],
  );
  const services = left.filter(({ key }) => key.startsWith('enable_') && isOn(key));
  const [first, ...rest] = left.filter(({ key }) => !key.startsWith('enable_'));
  return [
    ...services.map(({ key, at }) => ({ at, message: `${key}: ${INSTEAD[key] ?? 'this version does not deploy it'}` })),
    ...(first === undefined
      ? []
      : [{ at: first.at, message: `not taken over: ${[first, ...rest].map(({ key }) => key).join(', ')}` }]),
  ];
}
