# The smallest cloud that can lose a storage host once another has joined: Ceph keeps three replicas.
cluster: test-swap
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.20 }
hosts:
  srv1: { roles: [control, network, storage], addresses: { management: 10.10.1.11 } }
  srv2: { roles: [storage, compute], addresses: { management: 10.10.1.12 } }
  srv3: { roles: [storage], addresses: { management: 10.10.1.13 } }
# The services of backups.yaml, so both use one image. Nothing serves the repository: only the agents matter.
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph }
  horizon: false
  heat: false
  monitoring: { hosts: [srv1] }
backups: { repository: 'rest:http://127.0.0.1:8000/cloud', key: backups.key }
# A blank instance ignores the power button for a minute.
config: { nova.conf: { DEFAULT: { shutdown_timeout: 1 } } }
# Backfill one placement group at a time would take most of the test.
lab:
  config:
    ceph.conf: { osd: { osd_mclock_override_recovery_settings: true, osd_max_backfills: 4 } }
