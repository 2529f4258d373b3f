# A machine as the only compute host. A twin is the controller, which keeps the APIs out of the emulator.
cluster: test-pci
release: epoxy
networks:
  management: { cidr: 10.87.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.87.1.10 }
  internal: { network: management, address: 10.87.1.9 }
hosts:
  ctl1: { roles: [control, network], addresses: { management: 10.87.1.11 } }
  cmp1: { roles: [compute], addresses: { management: 10.87.1.12 } }
services:
  nova: { pci: { edu: { id: '1234:11e8', hosts: [cmp1] } } }
  cinder: false
  heat: false
  horizon: false
cloud:
  flavors:
    card: { vcpus: 1, ram: 128M, disk: 1, devices: { edu: 1 } }
lab: { machines: [cmp1], memory: 6G }
