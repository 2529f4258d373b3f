# Three servers that all do everything, with instances and a course. The test creates guest.raw.
cluster: test-three
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external: { cidr: 10.10.1.0/24, zone: edge, interface: eno2, gateway: 10.10.1.1, floating: 10.10.1.200-10.10.1.249 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.14 }
hosts:
  srv1:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.10.1.11 },
      bmc: { kind: redfish, address: 10.10.9.11 },
    }
  srv2:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.10.1.12 },
      bmc: { kind: redfish, address: 10.10.9.12 },
    }
  srv3:
    {
      roles: [control, network, storage, compute],
      addresses: { management: 10.10.1.13 },
      bmc: { kind: redfish, address: 10.10.9.13 },
    }
availability:
  engine: keepalived
  tiers:
    critical: { survives: [host], within: 10s }
    standard: { survives: [host], within: 60s }
    relaxed: { survives: [host], within: 3min }
  capabilities: { identity: critical, images: standard, dashboard: standard, instances: relaxed }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  etcd: true
  heat: true
  instance-ha: true
cloud:
  networks:
    public: { physical: external, external: true }
  flavors:
    tiny: { vcpus: 1, ram: 128M, disk: 1 }
    small: { vcpus: 1, ram: 192M, disk: 2 }
  images:
    guest: { file: guest.raw, format: raw }
  users:
    anna: {}
  projects:
    physics:
      users: { anna: member }
      networks: { lan: { cidr: 192.168.10.0/24 } }
      routers: { gate: { external: public, networks: [lan] } }
      securityGroups: { default: [ping, ssh] }
      instances:
        a: { image: guest, flavor: tiny, networks: [lan] }
        b: { image: guest, flavor: tiny, networks: [lan], volume: 1 }
        c: { image: guest, flavor: tiny, networks: [lan] }
  courses:
    algo: { students: 9, until: 2099-07-31 }
