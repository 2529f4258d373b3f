# The negative control of pair.yaml: MariaDB does not flush at commit, and power-cut-total must lose rows.
cluster: campus
preset: two-node-drbd
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.10.10.0/24, speed: 10G, interface: bond0 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.example.org }
  internal: { network: data, address: 10.10.10.10 }
hosts:
  srv1: { roles: [control], addresses: { management: 10.10.1.11, data: 10.10.10.11 }, bmc: { kind: redfish, address: 10.10.9.11 } }
  srv2: { roles: [control], addresses: { management: 10.10.1.12, data: 10.10.10.12 }, bmc: { kind: redfish, address: 10.10.9.12 } }
  tie1: { roles: [arbiter], addresses: { management: 10.10.1.13, data: 10.10.10.13 } }
availability:
  tiers:
    critical: { survives: [host], within: 2min }
  capabilities: { identity: critical }
services:
  drbd: { devices: { empty: true } }
lab: { disk: 2G }
config:
  my.cnf: { mariadbd: { innodb_flush_log_at_trx_commit: 2 } }
