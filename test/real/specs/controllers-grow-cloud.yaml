# Three controllers with every quorum and every service that keeps records of its hosts, and one host for instances.
cluster: test-grow
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.10.1.10 }
  internal: { network: management, address: 10.10.1.20 }
hosts:
  ctl1: { roles: [control, network], addresses: { management: 10.10.1.11 } }
  ctl2: { roles: [control, network], addresses: { management: 10.10.1.12 } }
  ctl3: { roles: [control, network], addresses: { management: 10.10.1.13 } }
  cmp1: { roles: [storage, compute], addresses: { management: 10.10.1.21 } }
# Five replicas of every API do not fit on two cores: only Keystone, Nova and Neutron follow the controllers.
services:
  ceph: { devices: { empty: true } }
  glance: { store: ceph, hosts: [ctl2] }
  placement: { hosts: [ctl3] }
  cinder: { hosts: [ctl1, ctl2] }
  heat: { hosts: [ctl1, ctl3] }
  etcd: true
  horizon: false
# Fewer health checks and heartbeats: with the defaults, the idle twins use most of two slow cores.
lab:
  config:
    haproxy.cfg: { defaults: { default-server: inter 8s fastinter 300ms downinter 2500ms fall 2 rise 2 } }
    etcd.conf: { ETCD_HEARTBEAT_INTERVAL: 500, ETCD_ELECTION_TIMEOUT: 5000 }
