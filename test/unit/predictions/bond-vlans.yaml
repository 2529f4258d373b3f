cluster: physics
networks:
  management: { cidr: 10.1.10.0/24, interface: bond0.10, gateway: 10.1.10.1, speed: 10G }
  storage: { cidr: 10.1.20.0/24, interface: bond0.20, mtu: 9000, speed: 10G }
  tunnel: { cidr: 10.1.30.0/24, interface: bond0.30, speed: 10G }
  external:
    {
      cidr: 203.0.113.0/24,
      zone: edge,
      interface: bond0.40,
      gateway: 203.0.113.1,
      floating: 203.0.113.100-203.0.113.199,
    }
vips:
  public: { network: management, address: 10.1.10.10, name: cloud.example.org }
  internal: { network: management, address: 10.1.10.9 }
hosts:
  srv1:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.1.10.11, storage: 10.1.20.11, tunnel: 10.1.30.11 },
      bmc: { kind: redfish, address: 10.1.9.11, user: hastack },
    }
  srv2:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.1.10.12, storage: 10.1.20.12, tunnel: 10.1.30.12 },
      bmc: { kind: redfish, address: 10.1.9.12, user: hastack },
    }
  srv3:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.1.10.13, storage: 10.1.20.13, tunnel: 10.1.30.13 },
      bmc: { kind: redfish, address: 10.1.9.13, user: hastack },
    }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  etcd: true
  instance-ha: true
