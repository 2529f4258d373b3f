# Three controllers whose twins have a clock and memory of their own: for `clock-jump` and `memory-short`.
cluster: clocks
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.10.1.11, data: 10.10.10.11 } }
  ctl2: { roles: [control], addresses: { management: 10.10.1.12, data: 10.10.10.12 } }
  ctl3: { roles: [control], addresses: { management: 10.10.1.13, data: 10.10.10.13 } }
services:
  horizon: false
lab: { ownKernel: [ctl1, ctl2, ctl3], memory: 2G }
