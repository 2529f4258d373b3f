# Four members of Pacemaker with a quorum device, and services at VIPs of their own: the control plane alone.
cluster: campus
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
  identity: { network: data, address: 10.10.10.9 }
  database: { network: data, address: 10.10.10.8 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  ctl2: { roles: [control], addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  ctl3: { roles: [control], addresses: { management: 10.10.1.13, data: 10.10.10.13 }, bmc: { kind: redfish, address: 10.10.9.13 } }
  ctl4: { roles: [control], addresses: { management: 10.10.1.14, data: 10.10.10.14 }, bmc: { kind: redfish, address: 10.10.9.14 } }
  tie1: { roles: [arbiter], addresses: { management: 10.10.1.21, data: 10.10.10.21 } }
availability:
  engine: pacemaker
  tiers:
    critical: { survives: [host], within: 10s }
  capabilities: { identity: critical }
services:
  qdevice: true
  keystone: { vip: identity }
  galera: { vip: database, hosts: [ctl2, ctl3, ctl4] }
  rabbitmq: { hosts: [ctl1, ctl2, ctl3] }
