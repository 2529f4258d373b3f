# Eight clients at a time. Manual: https://rally.readthedocs.io/en/latest/plugins/plugin_reference.html
Authenticate.keystone:
  - runner: { type: constant, times: 320, concurrency: 8 }
    context: { users: { tenants: 2, users_per_tenant: 2 } }
NovaServers.boot_and_list_server:
  # Without a network: a port takes longer than the rest of a boot, and only Neutron's settings would count.
  - args: { flavor: { name: tiny }, image: { name: ^blank$ }, detailed: true }
    runner: { type: constant, times: 32, concurrency: 8 }
    context:
      users: { tenants: 2, users_per_tenant: 1 }
      quotas: { nova: { instances: -1, cores: -1, ram: -1 } }
