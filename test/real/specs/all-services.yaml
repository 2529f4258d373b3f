# Every service that can share a cloud. The quorums have three members; most APIs have fewer, to fit into 24 GiB.
cluster: test-all
release: epoxy
networks:
  management: { cidr: 10.90.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.90.1.10 }
  internal: { network: management, address: 10.90.1.14 }
  desk: { network: management, address: 10.90.1.15 }
hosts:
  srv1: { roles: [control, network, storage, compute], addresses: { management: 10.90.1.11 } }
  srv2: { roles: [control, network, storage, compute], addresses: { management: 10.90.1.12 } }
  srv3: { roles: [control, storage, compute], addresses: { management: 10.90.1.13 } }
tls: { backends: true }
services:
  ceph: { devices: { empty: true, except: [/dev/disk/by-path/bay-1] } }
  etcd: true
  glance: { store: ceph, hosts: [srv1, srv2] }
  placement: { hosts: [srv1, srv2] }
  nova: { hosts: [srv1, srv2] }
  neutron: { hosts: [srv1, srv2] }
  cinder: { hosts: [srv2, srv3] }
  barbican: { hosts: [srv2, srv3] }
  heat: { hosts: [srv3] }
  horizon: { hosts: [srv3] }
  octavia: { hosts: [srv3] }
  aodh: { hosts: [srv3] }
  swift: { partitionPower: 8, devices: [/dev/disk/by-path/bay-1] }
  desktops: { vip: desk, spice: false }
  monitoring: { hosts: [srv1] }
  logs: { hosts: [srv1] }
backups:
  repository: rest:http://10.90.1.11:8000/cloud
  key: backups.key
  projects: [resident]
  proofs: 0
