# examples/three-controllers.yaml under Pacemaker: the control plane alone, for drills that are made many times.
cluster: campus
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  ctl1: { roles: [control, network], addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  ctl2: { roles: [control, network], addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  ctl3: { roles: [control, network], addresses: { management: 10.10.1.13, data: 10.10.10.13 }, bmc: { kind: redfish, address: 10.10.9.13 } }
availability:
  engine: pacemaker
  tiers:
    critical: { survives: [host], within: 10s }
  capabilities: { identity: critical }
