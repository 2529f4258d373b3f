# Debian testing's packages of 2026.1 on two controllers and two compute hosts. It has no 2026.1 of Keystone or Glance,
# so those stay on Debian 13 with the database, RabbitMQ and Ceph.
cluster: test-forky
release: epoxy
networks:
  management: { cidr: 10.89.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.89.1.10 }
  internal: { network: management, address: 10.89.1.9 }
hosts:
  db1: { roles: [database, messaging, storage], addresses: { management: 10.89.1.11 } }
  ctl1: { roles: [control, network], addresses: { management: 10.89.1.12 } }
  ctl2: { roles: [control, network], addresses: { management: 10.89.1.13 } }
  cmp1: { roles: [compute], addresses: { management: 10.89.1.21 } }
  cmp2: { roles: [compute], addresses: { management: 10.89.1.22 } }
services:
  ceph: { devices: { empty: true }, monitors: [db1] }
  etcd: { hosts: [db1] }
  keystone: { hosts: [db1] }
  glance: { store: ceph, hosts: [db1] }
  horizon: false
  heat: true
