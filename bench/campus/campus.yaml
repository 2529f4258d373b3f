# The campus benchmark's cloud. site.ts adds the compute hosts and the courses.
cluster: bench-campus
release: epoxy
tuning: vdi
networks:
  management: { cidr: 10.96.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.96.1.10 }
  internal: { network: management, address: 10.96.1.14 }
  desk: { network: management, address: 10.96.1.15 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.96.1.11 }, bmc: { kind: redfish, address: 10.96.9.11 } }
  ctl2: { roles: [control], addresses: { management: 10.96.1.12 }, bmc: { kind: redfish, address: 10.96.9.12 } }
  ctl3: { roles: [control], addresses: { management: 10.96.1.13 }, bmc: { kind: redfish, address: 10.96.9.13 } }
  # What runs only once, to save memory.
  aux1: { roles: [network, storage], addresses: { management: 10.96.1.20 } }
services:
  ceph: { devices: { empty: true }, monitors: [aux1] }
  glance: { store: ceph, hosts: [aux1] }
  cinder: false
  heat: false
  horizon: false
  # The default; twins would get 2.
  instance-ha: { atOnce: 5 }
  desktops: { vip: desk, spice: false }
  # For `hastack usage`.
  ceilometer: { hosts: [aux1] }
  gnocchi: { hosts: [aux1] }
  valkey: { hosts: [aux1] }
config:
  nova-compute.conf:
    DEFAULT:
      compute_driver: fake.FakeDriverWithoutFakeNodes
      # Fake guests never change their state, and checking 1,000 of them takes a third of a core.
      sync_power_state_interval: -1
  # Without guests these agents have no work, and on 30 hosts they would take 9 GiB.
  neutron-ovn-metadata-agent.service: &idle { Service: { ExecStart: ['', /usr/bin/sleep infinity], Type: simple } }
  ceilometer-agent-compute.service: *idle
  # Here all hosts share the controllers' CPUs. A command that asks all of them would starve the load balancers and move the VIPs.
  keepalived.conf: { vrrp_script haproxy: { interval: 2, timeout: 8 } }
# Two controllers may have all screens.
lab: { memory: 10G }
backups:
  repository: rest:http://10.96.1.20:8000/cloud
  key: backups.key
cloud:
  flavors:
    tiny: { vcpus: 1, ram: 128M, disk: 1 }
  images:
    blank: { file: blank.raw, format: raw }
  users:
    teacher: {}
