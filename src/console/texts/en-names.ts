// English display names by component id. The other components are shown by their title.

export const EN_COMPONENTS: Readonly<Record<string, string>> = {
  galera: 'MariaDB Galera',
  rabbitmq: 'RabbitMQ',
  memcached: 'memcached',
  haproxy: 'HAProxy',
  keepalived: 'Keepalived (VIPs)',
  keystone: 'Keystone (identity)',
  glance: 'Glance (images)',
  placement: 'Placement',
  nova: 'Nova control plane',
  'nova-compute': 'Nova compute',
  'nova-host-mapping': 'Nova cell mapping',
  'token-check': 'API authentication',
  neutron: 'Neutron (networking)',
  'ovn-central': 'OVN databases',
  cinder: 'Cinder (volumes)',
  heat: 'Heat (orchestration)',
  horizon: 'Horizon (dashboard)',
  'ceph-mon': 'Ceph monitors',
  'ceph-osd': 'Ceph OSDs',
  etcd: 'etcd',
};
