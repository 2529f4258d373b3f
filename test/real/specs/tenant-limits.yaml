# One host with every service that has limits on tenants. The lab's own address on the management network is .254.
cluster: test-limits
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.14 }
hosts:
  srv1: { roles: [control, network, storage, compute], addresses: { management: 10.10.1.11 } }
services: { ceph: { devices: { empty: true } }, glance: { store: ceph }, heat: true, aodh: true, octavia: true }
# The guests have no operating system that could shut down, and ten of them must fit on two cores.
config: { nova.conf: { DEFAULT: { shutdown_timeout: 1, cpu_allocation_ratio: 8 } } }
operators: [10.10.1.254]
ssh: { from: operators }
tenantUrls: { allow: [10.10.1.254] }
