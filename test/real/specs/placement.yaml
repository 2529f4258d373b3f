# Six layouts in one cloud: dedicated database hosts, dedicated network hosts, one VIP per service under Pacemaker,
# Keystone active/standby, an existing Ceph and availability zones.
# To keep it small, only ctl1 runs the services for instances, and no test fails it. hastack deploys nothing to ceph1.
cluster: apart
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.77.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.77.1.100 }
  internal: { network: management, address: 10.77.1.101 }
  identity: { network: management, address: 10.77.1.102, hosts: [ctl2, ctl3] }
  image: { network: management, address: 10.77.1.103 }
  compute: { network: management, address: 10.77.1.104 }
  network: { network: management, address: 10.77.1.105 }
  volume: { network: management, address: 10.77.1.106 }
  # Behind HAProxy; without `hosts`, the members of Galera would hold it.
  database: { network: management, address: 10.77.1.107, hosts: [ctl3, ctl2, ctl1] }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.77.1.11 }, bmc: { kind: redfish, address: 10.77.9.11 } }
  ctl2: { roles: [control], addresses: { management: 10.77.1.12 }, bmc: { kind: redfish, address: 10.77.9.12 } }
  ctl3: { roles: [control], addresses: { management: 10.77.1.13 }, bmc: { kind: redfish, address: 10.77.9.13 } }
  db1: { roles: [database], addresses: { management: 10.77.1.21 } }
  db2: { roles: [database], addresses: { management: 10.77.1.22 } }
  db3: { roles: [database], addresses: { management: 10.77.1.23 } }
  net1: { roles: [network], addresses: { management: 10.77.1.31 } }
  net2: { roles: [network], addresses: { management: 10.77.1.32 } }
  cmp1: { roles: [compute], addresses: { management: 10.77.1.41 } }
  cmp2: { roles: [compute], addresses: { management: 10.77.1.42 } }
  ceph1: { roles: [deploy], addresses: { management: 10.77.1.51 } }
availability: { engine: pacemaker }
services:
  galera: { vip: database }
  keystone: { vip: identity, mode: active-standby, hosts: [ctl2, ctl3] }
  rabbitmq: { hosts: [ctl1] }
  memcached: { hosts: [ctl1] }
  placement: { hosts: [ctl1] }
  glance: { vip: image, hosts: [ctl1], store: ceph }
  neutron: { vip: network, hosts: [ctl1] }
  cinder: { vip: volume, hosts: [ctl1] }
  nova:
    vip: compute
    hosts: [ctl1]
    aggregates: { east: { hosts: [cmp1], zone: east }, west: { hosts: [cmp2], zone: west } }
  horizon: false
  ceph: { existing: { config: ceph/ceph.conf } }
lab:
  existingCeph: true
  # Nova connects as Cinder's user, so the twins' read-ahead for client.nova would not apply.
  config: { ceph.conf: { client.cinder: { rbd_cache_policy: writeback, rbd_readahead_max_bytes: 4194304 } } }
