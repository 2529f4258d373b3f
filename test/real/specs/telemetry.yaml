# Three controllers for Sentinel, two compute hosts for evacuation, and Heat for scaling. Disks are local.
cluster: metered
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
  tm1: { roles: [control], domains: { rack: r1 }, addresses: { management: 10.79.1.11, data: 10.79.10.11 } }
  tm2: { roles: [control, network], domains: { rack: r2 }, addresses: { management: 10.79.1.12, data: 10.79.10.12 } }
  tm3: { roles: [control, network], domains: { rack: r3 }, addresses: { management: 10.79.1.13, data: 10.79.10.13 } }
  cmp1: { roles: [compute], domains: { rack: r1 }, addresses: { management: 10.79.1.21, data: 10.79.10.21 } }
  cmp2: { roles: [compute], domains: { rack: r2 }, addresses: { management: 10.79.1.22, data: 10.79.10.22 } }
services:
  horizon: false
  # On one host, to save memory: the test never powers that one off.
  glance: { hosts: [tm1] }
  placement: { hosts: [tm1] }
  nova: { hosts: [tm1] }
  neutron: { hosts: [tm1] }
  heat: { hosts: [tm1] }
  monitoring: { hosts: [tm1] }
  aodh: true
