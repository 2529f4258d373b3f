# Three compute hosts: two for the amphorae of a load balancer, and one for a replacement. Disks are local.
cluster: amphorae
release: epoxy
networks:
  management: { cidr: 10.81.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.81.1.10 }
  internal: { network: management, address: 10.81.1.14 }
hosts:
  ctl1: { roles: [control, network], addresses: { management: 10.81.1.11 } }
  cmp1: { roles: [compute], addresses: { management: 10.81.1.21 } }
  cmp2: { roles: [compute], addresses: { management: 10.81.1.22 } }
  cmp3: { roles: [compute], addresses: { management: 10.81.1.23 } }
services:
  horizon: false
  heat: false
  octavia: { amphora: true }
