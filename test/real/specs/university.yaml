# Three controllers for what a login and a key depend on. The other services run once: three of each do not fit on two cores.
cluster: test-university
release: epoxy
networks:
  management: { cidr: 10.86.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.86.1.10 }
  internal: { network: management, address: 10.86.1.14 }
  desk: { network: management, address: 10.86.1.15 }
hosts:
  srv1: { roles: [control, network, storage], addresses: { management: 10.86.1.11 } }
  srv2: { roles: [control, compute], addresses: { management: 10.86.1.12 } }
  srv3: { roles: [control, compute], addresses: { management: 10.86.1.13 } }
services:
  ceph: { devices: { empty: true }, monitors: [srv1] }
  rabbitmq: { hosts: [srv1] }
  glance: { store: ceph, hosts: [srv1] }
  placement: { hosts: [srv1] }
  nova: { hosts: [srv1] }
  cinder: { hosts: [srv1] }
  horizon: { hosts: [srv1] }
  heat: false
  barbican: true
  desktops: { vip: desk, spice: false }
# Each restore stops a blank instance, which ignores the power button for a minute.
config: { nova.conf: { DEFAULT: { shutdown_timeout: 1 } } }
backups:
  repository: rest:http://127.0.0.1:8000/cloud
  key: backups.key
  projects: [resident]
  proofs: 0
