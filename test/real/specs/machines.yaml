# Two machines that are installed from `hastack image`, and a twin as controller, which keeps the APIs out of the emulator.
# It is deployed without --lab, so `services` and `config` hold what the twin and 6 GiB of memory need.
cluster: test-machines
release: epoxy
tuning: small
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1, gateway: 10.10.1.1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.9 }
hosts:
  ctl1: { roles: [control, storage], addresses: { management: 10.10.1.11 }, devices: [/var/lib/ceph/osd.img] }
  uefi: { roles: [network, storage, compute], addresses: { management: 10.10.1.12 }, systemDisk: SYSTEM }
  bios: { roles: [network, storage, compute], addresses: { management: 10.10.1.13 }, systemDisk: SYSTEM }
ssh: { user: deployer, identity: id_ed25519 }
apt: { proxy: 'http://10.10.1.254:3142' }
operators: [10.10.1.254]
services:
  ceph: { devices: { empty: true }, monitors: [ctl1] }
  glance: { store: ceph }
  heat: true
  neutron: { hosts: [ctl1] }
  chrony: { adjustClock: false }
  haproxy: { maxConnections: 4000 }
config:
  ceph.conf: { osd: { osd_memory_target: 939524096, osd_mclock_skip_benchmark: true } }
  nova.conf: { DEFAULT: { reserved_host_memory_mb: 3072 } }
lab: { machines: [uefi, bios], memory: 6G }
