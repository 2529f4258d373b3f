# Keystone, Ceph and its RADOS Gateway on three hosts.
cluster: gateway
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.79.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.79.10.0/24, speed: 10G, interface: bond0 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.79.1.10 }
  internal: { network: data, address: 10.79.10.10 }
hosts:
  gw1: { roles: [control, storage], domains: { rack: r1 }, addresses: { management: 10.79.1.11, data: 10.79.10.11 } }
  gw2: { roles: [control, storage], domains: { rack: r2 }, addresses: { management: 10.79.1.12, data: 10.79.10.12 } }
  gw3: { roles: [control, storage], domains: { rack: r3 }, addresses: { management: 10.79.1.13, data: 10.79.10.13 } }
services:
  rabbitmq: false
  horizon: false
  ceph: { devices: [/dev/disk/by-path/bay-1] }
  radosgw: true
