# Three controllers, two of which run instances.
cluster: test-upgrade
release: epoxy
networks:
  management: { cidr: 10.88.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.88.1.10 }
  internal: { network: management, address: 10.88.1.9 }
hosts:
  srv1: { roles: [control, network, storage], addresses: { management: 10.88.1.11 } }
  srv2: { roles: [control, network, compute], addresses: { management: 10.88.1.12 } }
  srv3: { roles: [control, compute], addresses: { management: 10.88.1.13 } }
services:
  ceph: { devices: { empty: true }, monitors: [srv1] }
  glance: { store: ceph, hosts: [srv1, srv3] }
  cinder: false
  horizon: false
  heat: false
