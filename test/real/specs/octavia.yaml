# Two gateways, and a third controller with what the test never powers off. Disks are local.
cluster: balanced
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.81.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.81.10.0/24, speed: 10G, interface: bond0 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.81.1.10 }
  internal: { network: data, address: 10.81.10.10 }
hosts:
  lb1: { roles: [control], domains: { rack: r1 }, addresses: { management: 10.81.1.11, data: 10.81.10.11 } }
  lb2: { roles: [control, network], domains: { rack: r2 }, addresses: { management: 10.81.1.12, data: 10.81.10.12 } }
  lb3: { roles: [control, network], domains: { rack: r3 }, addresses: { management: 10.81.1.13, data: 10.81.10.13 } }
  cmp1: { roles: [compute], domains: { rack: r1 }, addresses: { management: 10.81.1.21, data: 10.81.10.21 } }
  cmp2: { roles: [compute], domains: { rack: r2 }, addresses: { management: 10.81.1.22, data: 10.81.10.22 } }
services:
  heat: false
  # On one host, to save memory.
  glance: { hosts: [lb1] }
  placement: { hosts: [lb1] }
  nova: { hosts: [lb1] }
  neutron: { hosts: [lb1] }
  horizon: { hosts: [lb1] }
  monitoring: { hosts: [lb1] }
  octavia: true
