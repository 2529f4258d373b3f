# srv1 runs the scheduler, and reaches the guests of srv2 through the agent. The test runs restic's REST server on srv1.
cluster: test-backups
release: epoxy
networks:
  management: { cidr: 10.83.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.83.1.10 }
  internal: { network: management, address: 10.83.1.14 }
hosts:
  srv1: { roles: [control, network, storage], addresses: { management: 10.83.1.11 } }
  srv2: { roles: [compute], addresses: { management: 10.83.1.12 } }
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  horizon: false
  heat: false
  monitoring: { hosts: [srv1] }
# Each restore stops a blank instance, which ignores the power button for a minute.
config: { nova.conf: { DEFAULT: { shutdown_timeout: 1 } } }
backups:
  repository: rest:http://127.0.0.1:8000/cloud
  key: backups.key
  projects: [resident]
  proofs: 1
