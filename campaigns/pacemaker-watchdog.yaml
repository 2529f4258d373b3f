# instance-ha.yaml with one more compute host, which has a watchdog.
cluster: campus
preset: pacemaker-all
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  ctl1: { roles: [control, network, storage], addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  ctl2: { roles: [control], addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  ctl3: { roles: [control], addresses: { management: 10.10.1.13, data: 10.10.10.13 }, bmc: { kind: redfish, address: 10.10.9.13 } }
  cmp1: { roles: [compute], addresses: { management: 10.10.1.31, data: 10.10.10.31 }, bmc: { kind: redfish, address: 10.10.9.31 } }
  cmp2: { roles: [compute], addresses: { management: 10.10.1.32, data: 10.10.10.32 }, bmc: { kind: redfish, address: 10.10.9.32 } }
  cmp3: { roles: [compute], addresses: { management: 10.10.1.33, data: 10.10.10.33 }, bmc: { kind: redfish, address: 10.10.9.33 }, watchdog: true }
availability:
  engine: pacemaker
services:
  ceph: { devices: { empty: true }, hosts: [ctl1], monitors: [ctl1] }
  glance: { store: ceph, hosts: [ctl1] }
  horizon: { hosts: [ctl1] }
  etcd: { hosts: [ctl1] }
  haproxy: { hosts: [ctl1] }
  keepalived: { hosts: [ctl1] }
  galera: { hosts: [ctl1] }
  rabbitmq: { hosts: [ctl1] }
  memcached: { hosts: [ctl1] }
  keystone: { hosts: [ctl1] }
  placement: { hosts: [ctl1] }
  neutron: { hosts: [ctl1] }
  cinder: { hosts: [ctl1] }
