# The cloud on which Rally compares settings: the APIs once, so that Debian's worker counts fit in memory, and RabbitMQ three times.
cluster: bench-tuning
release: epoxy
networks:
  management: { cidr: 10.96.2.0/24, interface: eno1 }
  external:
    { cidr: 203.0.113.0/24, zone: edge, interface: eno2, gateway: 203.0.113.1, floating: 203.0.113.100-203.0.113.199 }
vips:
  public: { network: management, address: 10.96.2.10 }
  internal: { network: management, address: 10.96.2.14 }
hosts:
  ctl1: { roles: [control, network], addresses: { management: 10.96.2.11 } }
  mq1: { roles: [messaging], addresses: { management: 10.96.2.21 } }
  mq2: { roles: [messaging], addresses: { management: 10.96.2.22 } }
  mq3: { roles: [messaging], addresses: { management: 10.96.2.23 } }
  cmp01: { roles: [compute], addresses: { management: 10.96.2.101 } }
services: { cinder: false, heat: false, horizon: false }
config:
  nova-compute.conf: { DEFAULT: { compute_driver: fake.FakeDriverWithoutFakeNodes } }
# Debian's 40 API workers do not fit in a twin's default.
lab:
  memory: 16G
cloud:
  flavors:
    tiny: { vcpus: 1, ram: 128M, disk: 1 }
  images:
    blank: { file: blank.raw, format: raw }
