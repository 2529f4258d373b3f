# One controller with Keystone and Horizon. test/real/ldap.test.ts adds the directory.
cluster: test-directory
release: epoxy
networks:
  management: { cidr: 10.77.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.77.1.10 }
  internal: { network: management, address: 10.77.1.14 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.77.1.11 } }
services: { horizon: true }
