# A class of 40 with a desktop each, in the browser at https://desk.example.org. Any one server may fail.
# docs/guide/desktops.md explains it. Edit names and addresses, then run: hastack check
cluster: classroom
release: epoxy

networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }

vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
  # The only address that students need: ports 443 and 80.
  desk: { network: management, address: 10.10.1.9, name: desk.example.org }

# Any two of the compute hosts must have the memory for all desktops, here 160 GiB.
hosts:
  ctl1: { roles: [control, network, storage], addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  ctl2: { roles: [control, network, storage], addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  ctl3: { roles: [control, network, storage], addresses: { management: 10.10.1.13, data: 10.10.10.13 }, bmc: { kind: redfish, address: 10.10.9.13 } }
  cmp1: { roles: [compute], addresses: { management: 10.10.1.21, data: 10.10.10.21 }, bmc: { kind: redfish, address: 10.10.9.21 } }
  cmp2: { roles: [compute], addresses: { management: 10.10.1.22, data: 10.10.10.22 }, bmc: { kind: redfish, address: 10.10.9.22 } }
  cmp3: { roles: [compute], addresses: { management: 10.10.1.23, data: 10.10.10.23 }, bmc: { kind: redfish, address: 10.10.9.23 } }

availability:
  tiers:
    lesson: { survives: [host], within: 2min }
  capabilities: { desktops: lesson }

services:
  ceph: { devices: [/dev/disk/by-id/ceph-data] }
  glance: { store: ceph }
  etcd: true
  instance-ha: true
  monitoring: { mail: { to: [ops@example.org], server: "mail.example.org:587" } }
  desktops: { vip: desk }

cloud:
  graceDays: 14
  networks:
    public: { physical: external, external: true }
  flavors:
    desktop: { vcpus: 2, ram: 4G }
    builder: { vcpus: 2, ram: 2G, disk: 8 }
  images:
    debian-13: { known: debian-13 }
  users:
    teacher: {}
  groups:
    teachers: { users: [teacher] }
  courses:
    algorithms:
      students: 40                  # or a CSV file, or a group of the campus directory
      until: 2099-07-31
      groups: { teachers: member }
      networks: { lan: { cidr: 192.168.1.0/24, dns: [10.10.1.1] } }
      routers: { gate: { external: public, networks: [lan] } }
      # Debian's cloud image has a text console only. Build the image xfce first, as the guide shows.
      instances:
        desk: { image: xfce, flavor: desktop, networks: [lan], volume: 40, desktop: { stopAfter: 30min } }
