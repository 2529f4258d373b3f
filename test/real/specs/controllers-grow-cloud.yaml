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
services: { ceph: { devices: { empty: true } }, glance: { store: ceph }, etcd: true, horizon: false, heat: true }
# Fewer health checks and heartbeats, as in three-servers.yaml.
lab:
  config:
    haproxy.cfg: { defaults: { default-server: inter 8s fastinter 300ms downinter 2500ms fall 2 rise 2 } }
    etcd.conf: { ETCD_HEARTBEAT_INTERVAL: 500, ETCD_ELECTION_TIMEOUT: 5000 }
