# Two load balancers in front of one controller with Keystone. test/real/acme.test.ts adds tls.acme.
cluster: test-acme
release: epoxy
networks:
  management: { cidr: 10.78.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.78.1.10, name: cloud.example.org }
  internal: { network: management, address: 10.78.1.14 }
hosts:
  lb1: { roles: [balancer], addresses: { management: 10.78.1.51 } }
  lb2: { roles: [balancer], addresses: { management: 10.78.1.52 } }
  ctl1: { roles: [control], addresses: { management: 10.78.1.11 } }
services: { horizon: false, monitoring: { webhook: 'http://127.0.0.1:9/' } }
