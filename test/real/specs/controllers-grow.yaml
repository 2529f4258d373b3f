# Three controllers with Keystone, three quorums and scheduled backups.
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
  ctl1: { roles: [control], addresses: { management: 10.10.1.11 } }
  ctl2: { roles: [control], addresses: { management: 10.10.1.12 } }
  ctl3: { roles: [control], addresses: { management: 10.10.1.13 } }
services: { rabbitmq: true, etcd: true, horizon: false }
# Nothing serves the repository: only the timers and agents matter.
backups: { repository: 'rest:http://127.0.0.1:8000/cloud', key: backups.key }
# Fewer health checks and heartbeats: with the defaults, the idle twins use most of two slow cores.
lab:
  config:
    haproxy.cfg: { defaults: { default-server: inter 8s fastinter 300ms downinter 2500ms fall 2 rise 2 } }
    etcd.conf: { ETCD_HEARTBEAT_INTERVAL: 500, ETCD_ELECTION_TIMEOUT: 5000 }
