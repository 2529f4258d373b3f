# A whole cloud on five servers: three controllers that also keep the data (Ceph), two hosts for instances.
# Any one of them may fail. `hastack rehearse` needs 16 GiB of memory for its twins.
# Edit names and addresses, then run: hastack check
cluster: cloud
preset: three-controllers
release: epoxy                    # OpenStack 2025.1 on Debian 13 (trixie)

# The networks between the hosts and towards the users. `interface` is its name on every host;
# a host that differs says so with `interfaces: { data: enp5s0 }`.
networks:
  # ssh, users of the API and the dashboard
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  # service to service, tunnels, storage
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
  # external network with the floating IPs of instances
  external: { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }

# Virtual IPs (VIPs), which fail over between hosts.
vips:
  # public API endpoint; `name` goes into the certificate
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  # internal API endpoint
  internal: { network: data, address: 10.10.10.10 }

# The servers. `domains` names their failure domains: racks, power feeds, switches.
# Power control and fencing need a BMC, with its own address on each host:
#   bmc: { kind: redfish, address: 10.10.9.11 }
hosts:
  ctl1: { roles: [control, network, storage], domains: { rack: r1, power: a }, addresses: { management: 10.10.1.11, data: 10.10.10.11 } }
  ctl2: { roles: [control, network, storage], domains: { rack: r2, power: b }, addresses: { management: 10.10.1.12, data: 10.10.10.12 } }
  ctl3: { roles: [control, network, storage], domains: { rack: r3, power: a }, addresses: { management: 10.10.1.13, data: 10.10.10.13 } }
  cmp1: { roles: [compute], domains: { rack: r1, power: a }, addresses: { management: 10.10.1.21, data: 10.10.10.21 } }
  cmp2: { roles: [compute], domains: { rack: r2, power: b }, addresses: { management: 10.10.1.22, data: 10.10.10.22 } }

# Availability targets: `hastack simulate` checks them, `hastack drill` measures them.
availability:
  engine: keepalived
  tiers:
    critical: { survives: [host, rack], within: 10s }
    standard: { survives: [host], within: 60s }
    # booting instances: requests that the lost host was handling must time out first
    relaxed: { survives: [host], within: 3min }
  capabilities: { identity: critical, images: standard, dashboard: standard, instances: relaxed }

# Who else may read the secrets and the state of this cluster: age public keys (age-keygen makes one).
# recipients: [age1...]

# How the hosts are reached; your ssh_config applies. With another user than root, sudo must not ask for a password.
ssh: { user: root }

# Only what differs from the preset. `false` leaves a service out, `hosts` says where it runs.
services:
  # a whole, empty disk of each storage host
  ceph: { devices: [/dev/disk/by-id/ceph-data] }
  # images and volumes in Ceph; etcd lets several volume services share the work
  glance: { store: ceph }
  etcd: true
  heat: true

# Any option of any configuration file, for all hosts or for one; `hastack plan` shows what it changes.
# config:
#   keystone.conf: { token: { expiration: 7200 } }
#   hosts: { ctl1: { my.cnf: { mariadbd: { innodb_buffer_pool_size: 4G } } } }

# apt: { proxy: "http://10.10.1.5:3142" }     # a mirror or package cache
# dns: [10.10.1.1]                            # resolvers of the hosts
# ntp: [ntp.example.org]                      # time servers
# tls: { public: { certificate: tls/public.crt, key: tls/public.key } }   # your own certificate for the public name
