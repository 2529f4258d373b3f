# examples/pacemaker-all.yaml with one more compute host, which has a watchdog.
cluster: campus
preset: pacemaker-all
release: epoxy                    # OpenStack 2025.1 on Debian 13 (trixie)
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  ctl1: { roles: [control, network, storage], domains: { rack: r1, power: a }, addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  ctl2: { roles: [control, network, storage], domains: { rack: r2, power: b }, addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  ctl3: { roles: [control, network, storage], domains: { rack: r3, power: a }, addresses: { management: 10.10.1.13, data: 10.10.10.13 }, bmc: { kind: redfish, address: 10.10.9.13 } }
  cmp1: { roles: [compute], domains: { rack: r1, power: a }, addresses: { management: 10.10.1.31, data: 10.10.10.31 }, bmc: { kind: redfish, address: 10.10.9.31 } }
  cmp2: { roles: [compute], domains: { rack: r2, power: b }, addresses: { management: 10.10.1.32, data: 10.10.10.32 }, bmc: { kind: redfish, address: 10.10.9.32 } }
  cmp3: { roles: [compute], domains: { rack: r3, power: b }, addresses: { management: 10.10.1.33, data: 10.10.10.33 }, bmc: { kind: redfish, address: 10.10.9.33 }, watchdog: true }
availability:
  engine: pacemaker
  tiers:
    critical: { survives: [host, rack], within: 10s }
    standard: { survives: [host], within: 60s }
    relaxed: { survives: [host], within: 3min }
  capabilities: { identity: critical, images: standard, dashboard: standard, instances: relaxed }
ssh: { user: root }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  etcd: true
