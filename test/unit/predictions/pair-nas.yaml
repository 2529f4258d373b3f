cluster: campus
preset: two-node-drbd
release: epoxy # OpenStack 2025.1 on Debian 13 (trixie)
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  srv1:
    {
      roles: [control, network, compute, storage],
      domains: { rack: r1, power: a },
      addresses: { management: 10.10.1.11, data: 10.10.10.11 },
      bmc: { kind: redfish, address: 10.10.9.11 },
    }
  srv2:
    {
      roles: [control, network, compute, storage],
      domains: { rack: r2, power: b },
      addresses: { management: 10.10.1.12, data: 10.10.10.12 },
      bmc: { kind: redfish, address: 10.10.9.12 },
    }
  tie1: { roles: [arbiter], domains: { rack: r3, power: c }, addresses: { management: 10.10.1.13, data: 10.10.10.13 } }
availability:
  engine: pacemaker
  tiers:
    critical: { survives: [host], within: 2min }
    standard: { survives: [host], within: 3min }
    relaxed: { survives: [host], within: 3min }
  capabilities: { identity: critical, images: standard, dashboard: standard, instances: relaxed }
ssh: { user: root }
services:
  drbd:
    devices: { empty: true }
  glance: { store: nfs, server: 'nas.example.org:/volume1/glance' }
  cinder: { store: nfs, server: 'nas.example.org:/volume1/cinder' }
  instance-ha: true
