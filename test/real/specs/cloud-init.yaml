# Three controllers, one of them a machine. Control plane only, which keeps most Python out of the emulator.
cluster: test-cloud-init
release: epoxy
networks:
  management: { cidr: 10.10.1.0/24, interface: eno1 }
vips:
  public: { network: management, address: 10.10.1.10, name: cloud.test.example }
  internal: { network: management, address: 10.10.1.9 }
hosts:
  ctl1: { roles: [control], addresses: { management: 10.10.1.11 } }
  ctl2: { roles: [control], addresses: { management: 10.10.1.12 } }
  ctl3: { roles: [control], addresses: { management: 10.10.1.13 } }
services: { rabbitmq: true, horizon: false }
lab: { machines: [ctl3] }
