# The smallest cloud that can lose a storage host once another has joined: Ceph keeps three replicas.
cluster: test-swap
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.20 }
hosts:
  srv1: { roles: [control, network, storage], addresses: { management: 10.10.1.11 } }
  srv2: { roles: [storage, compute], addresses: { management: 10.10.1.12 } }
  srv3: { roles: [storage], addresses: { management: 10.10.1.13 } }
services: { ceph: { devices: { empty: true } }, glance: { store: ceph }, horizon: false, heat: true }
