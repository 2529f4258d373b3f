# Volumes, volume backups and images on the hosts' own disks. No instances: only the storage hosts need their own kernel.
cluster: test-local
release: epoxy
networks:
  management: { cidr: 10.85.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.85.1.10 }
  internal: { network: management, address: 10.85.1.14 }
hosts:
  srv1: { roles: [control], addresses: { management: 10.85.1.11 } }
  sto1: { roles: [storage], addresses: { management: 10.85.1.12 } }
  sto2: { roles: [storage], addresses: { management: 10.85.1.13 } }
services:
  glance: { store: file }
  cinder: { store: lvm, hosts: [sto1, sto2] }
  horizon: false
  heat: false
