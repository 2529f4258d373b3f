# What needs the kernel, in the smallest cloud that has all of it: volumes of LVM over iSCSI, images on NFS, and routers on the
# compute hosts with Open vSwitch in the kernel. It shows that these ways work, not that they outlive a host.
cluster: kernels
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.10.1.11, data: 10.10.10.11 } }
  db1: { roles: [database], addresses: { management: 10.10.1.14, data: 10.10.10.14 } }
  db2: { roles: [database], addresses: { management: 10.10.1.16, data: 10.10.10.16 } }
  sto1: { roles: [storage], addresses: { management: 10.10.1.15, data: 10.10.10.15 } }
  cmp1: { roles: [compute, network], addresses: { management: 10.10.1.21, data: 10.10.10.21 } }
  cmp2: { roles: [compute], addresses: { management: 10.10.1.22, data: 10.10.10.22 }, interfaces: { external: eno3 } }
services:
  glance: { store: nfs, server: "nas.example.org:/images", hosts: [sto1] }
  cinder: { store: lvm, hosts: [sto1] }
  neutron: { backend: ovs, dvr: true, hosts: [ctl1] }
  # On containers: a twin with its own kernel would spend its one CPU on the queries of the whole cloud.
  galera: { hosts: [ctl1, db1, db2] }
  horizon: false
