# Local root disks, and volumes outside Ceph. srv1 needs no kernel of its own. The test runs restic's REST server on srv1.
cluster: test-stores
release: epoxy
networks:
  management: { cidr: 10.84.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.84.1.10 }
  internal: { network: management, address: 10.84.1.14 }
hosts:
  srv1: { roles: [control, network], addresses: { management: 10.84.1.11 } }
  srv2: { roles: [compute], addresses: { management: 10.84.1.12 } }
  sto1: { roles: [storage], addresses: { management: 10.84.1.13 } }
  db1: { roles: [database], addresses: { management: 10.84.1.15 } }
services:
  glance: { store: file }
  cinder: { store: nfs, server: '10.84.1.50:/cinder', hosts: [sto1] }
  # A service is set up on a host that has the database.
  galera: { hosts: [srv1, sto1, db1] }
  horizon: false
  heat: false
  rabbitmq: { hosts: [srv1] }
# Each restore stops a blank instance, which ignores the power button for a minute.
config: { nova.conf: { DEFAULT: { shutdown_timeout: 1 } } }
backups:
  repository: rest:http://127.0.0.1:8000/cloud
  key: backups.key
  projects: [resident]
  proofs: 1
