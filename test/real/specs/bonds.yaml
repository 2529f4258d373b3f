# Three controllers whose only uplink is a bond: management and external untagged, Galera's replication on a VLAN.
cluster: test-bonds
release: epoxy
networks:
  management: { cidr: 10.81.1.0/24, interface: bond0 }
  replication: { cidr: 10.81.20.0/24, interface: bond0.20, mtu: 1400 }
  external: { cidr: 10.81.1.0/24, zone: edge, interface: bond0, gateway: 10.81.1.1, floating: 10.81.1.200-10.81.1.249 }
uses: { replication: replication }
prepare:
  network: true
  bonds: { bond0: { nics: [eno1, eno2] } }
vips:
  public: { network: management, address: 10.81.1.10 }
  internal: { network: management, address: 10.81.1.14 }
hosts:
  srv1: { roles: [control, network], addresses: { management: 10.81.1.11, replication: 10.81.20.11 } }
  srv2: { roles: [control, network], addresses: { management: 10.81.1.12, replication: 10.81.20.12 } }
  srv3: { roles: [control, network], addresses: { management: 10.81.1.13, replication: 10.81.20.13 } }
lab: { ownKernel: [srv1, srv2, srv3] }
