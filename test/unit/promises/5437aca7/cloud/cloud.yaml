domains: [school]
flavors: { small: { vcpus: 1, ram: 1G, disk: 5 } }
images: { tiny: { file: tiny.img } }
volumeTypes: { fast: {} }
users: { anna: { keys: { laptop: ssh-ed25519 AAAA } } }
groups: { staff: { users: [anna] } }
projects:
  physics:
    domain: school
    users: { anna: [member, reader] }
    quota: { instances: 3 }
    networks: { lan: { cidr: 192.168.1.0/24 } }
    routers: { gate: { networks: [lan] } }
    securityGroups: { web: [https] }
    instances: { vm: { image: tiny, flavor: small, networks: [lan] } }
courses:
  algo: { students: 9, until: 2099-07-31 }
  os: { students: 10, until: 2099-07-31 }
