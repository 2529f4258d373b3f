# Three servers that all do everything, with the desktop portal and a course of two. The test creates guest.raw.
cluster: test-desktops
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.14 }
  desk: { network: management, address: 10.10.1.15, name: desk.example.org }
hosts:
  srv1:
    roles: [control, network, storage, compute]
    addresses: { management: 10.10.1.11 }
    bmc: { kind: redfish, address: 10.10.9.11 }
  srv2:
    roles: [control, network, storage, compute]
    addresses: { management: 10.10.1.12 }
    bmc: { kind: redfish, address: 10.10.9.12 }
  srv3:
    roles: [control, network, storage, compute]
    addresses: { management: 10.10.1.13 }
    bmc: { kind: redfish, address: 10.10.9.13 }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  etcd: true
  horizon: false
  instance-ha: true
  monitoring: { hosts: [srv1] }
  # srv3 stands in for an external load balancer.
  desktops: { vip: desk, proxyFrom: [10.10.1.13/32] }
# The disk holds the graphical guest.
lab:
  disk: 16G
cloud:
  flavors:
    tiny: { vcpus: 1, ram: 128M, disk: 1 }
  images:
    guest: { file: guest.raw, format: raw }
  users:
    teacher: {}
  courses:
    algo:
      students: [anna, ben]
      until: 2099-07-31
      users: { teacher: member }
      networks: { lan: { cidr: 192.168.10.0/24 } }
      instances:
        desk: { image: guest, flavor: tiny, networks: [lan], volume: 1, desktop: true }
