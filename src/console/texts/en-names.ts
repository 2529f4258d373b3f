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
  'backend-tls': 'TLS to the API servers',
  neutron: 'Neutron (networking)',
  'ovn-central': 'OVN databases',
  cinder: 'Cinder (volumes)',
  swift: 'Swift (objects)',
  radosgw: 'RADOS Gateway (objects)',
  heat: 'Heat (orchestration)',
  horizon: 'Horizon (dashboard)',
  'ceph-mon': 'Ceph monitors',
  'ceph-osd': 'Ceph OSDs',
  etcd: 'etcd',
  valkey: 'Valkey',
  gnocchi: 'Gnocchi (metrics)',
  ceilometer: 'Ceilometer (metering)',
  octavia: 'Octavia (load balancers)',
  aodh: 'Aodh (alarms)',
  barbican: 'Barbican (keys)',
};

export const EN_PINS = {
  tpm: 'It has a TPM, so it cannot be live-migrated or evacuated.',
  pci: 'It has a PCI device, so it cannot be live-migrated.',
};
