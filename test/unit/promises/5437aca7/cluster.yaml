# Keystone and Swift on three hosts with two disks each.
cluster: objects
preset: three-controllers
release: epoxy
networks:
  management: { cidr: 10.78.1.0/24, speed: 1G, interface: eno1 }
  data: { cidr: 10.78.10.0/24, speed: 10G, interface: bond0 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno3, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.78.1.10 }
  internal: { network: data, address: 10.78.10.10 }
hosts:
  sw1: { roles: [control], domains: { rack: r1 }, addresses: { management: 10.78.1.11, data: 10.78.10.11 } }
  sw2: { roles: [control], domains: { rack: r2 }, addresses: { management: 10.78.1.12, data: 10.78.10.12 } }
  sw3: { roles: [control], domains: { rack: r3 }, addresses: { management: 10.78.1.13, data: 10.78.10.13 } }
services:
  rabbitmq: false
  horizon: false
  swift:
    partitionPower: 8
    devices:
      sw1: [/dev/disk/by-path/bay-1, /dev/disk/by-path/bay-2]
      sw2: [/dev/disk/by-path/bay-1, /dev/disk/by-path/bay-2]
      sw3: [/dev/disk/by-path/bay-1, /dev/disk/by-path/bay-2]
