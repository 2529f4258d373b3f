# Three servers that all do everything and have no BMC. Alerts go to the operator's address in the lab.
cluster: test-no-bmc
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.149 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.14 }
hosts:
  srv1: { roles: [control, network, storage, compute], addresses: { management: 10.10.1.11 } }
  srv2: { roles: [control, network, storage, compute], addresses: { management: 10.10.1.12 } }
  srv3: { roles: [control, network, storage, compute], addresses: { management: 10.10.1.13 } }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  etcd: true
  horizon: false
  instance-ha: { fencing: watchdog }
  monitoring:
    mail: { to: [ops@example.org], server: '10.10.1.254:2525', tls: false }
