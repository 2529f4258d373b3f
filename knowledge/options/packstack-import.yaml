# How `init --from-packstack` reports an answer that it did not write into the spec; see ../README.md.
# Keys are without CONFIG_. Checked against every parameter of Packstack's plugins as of April 2025.

lists:
  # In order: the installer and its RPM sources; credentials between services and the self-signed CA, which hastack
  # generates; features that are off; what hastack always provides; defaults that hastack has an equivalent of.
  harmless: >-
    SSH_KEY UNSUPPORTED USE_EPEL REPO ENABLE_RDO_TESTING (RH|SATELLITE)_.* CLIENT_INSTALL

    .*_(DB|KS)_PW (MARIADB|MYSQL)_(USER|PW) AMQP_(ENABLE_(SSL|AUTH)|AUTH_USER|AUTH_PASSWORD|NSS_CERTDB_PW)
    NEUTRON_METADATA_PW HORIZON_SECRET_KEY HEAT_(AUTH_ENC_KEY|DOMAIN_ADMIN|DOMAIN_PASSWORD) KEYSTONE_ADMIN_TOKEN
    SSL_CERT_(DIR|SUBJECT_.*) SSL_CACERT_SELFSIGN=yes

    .*_INSTALL=no NEUTRON_(FWAAS|VPNAAS)=no (VMWARE_BACKEND|DEBUG_MODE|USE_SUBNETS|RUN_TEMPEST)=no
    PROVISION_(DEMO|TEMPEST)=no ENABLE_CEILOMETER_MIDDLEWARE=no NOVA_MANAGE_FLAVORS=no

    (MARIADB|MYSQL|GLANCE|NOVA|NEUTRON|HEAT_CFN)_INSTALL=yes (CINDER|NOVA)_DB_PURGE_ENABLE=yes HORIZON_SSL=yes
    KEYSTONE_FERNET_TOKEN_ROTATE_ENABLE=yes

    AMQP_BACKEND=rabbitmq KEYSTONE_ADMIN_USERNAME=admin KEYSTONE_ADMIN_EMAIL=root@localhost KEYSTONE_API_VERSION=v3
    KEYSTONE_TOKEN_FORMAT=fernet KEYSTONE_IDENTITY_BACKEND=sql GLANCE_BACKEND=file HEAT_DOMAIN=heat
    CINDER_VOLUME_NAME=cinder-volumes NOVA_COMPUTE_MIGRATE_PROTOCOL=ssh (SERVICE_WORKERS|NOVA_LIBVIRT_VIRT_TYPE)=%.*
    NEUTRON_L3_EXT_BRIDGE=(br-ex|provider) NEUTRON_OV[NS]_EXTERNAL_PHYSNET=extnet NEUTRON_OVS_VXLAN_UDP_PORT=4789
    NEUTRON_OV[NS]_BRIDGE_MAPPINGS=extnet:br-ex NEUTRON_ML2_TYPE_DRIVERS=((geneve|vxlan|flat|vlan),?)+
    NEUTRON_ML2_TENANT_NETWORK_TYPES=(geneve|vxlan) NEUTRON_ML2_MECHANISM_DRIVERS=(ovn|openvswitch)
    NEUTRON_ML2_FLAT_NETWORKS=\* NEUTRON_ML2_VNI_RANGES=10:100

maps:
  # A generated answer file has every key, also those of features that are off.
  inactive:
    CEILOMETER_INSTALL=no: (CEILOMETER|REDIS|MONGODB)_.*
    CINDER_INSTALL=no: CINDER_.* STORAGE_HOST
    CINDER_BACKEND=(?!.*netapp).*: CINDER_NETAPP_.*
    CINDER_BACKEND=(?!.*lvm).*: CINDER_VOLUME.*
    CINDER_VOLUMES_CREATE=no: CINDER_VOLUMES_SIZE
    HEAT_INSTALL=no: HEAT_.*
    KEYSTONE_IDENTITY_BACKEND=sql: KEYSTONE_LDAP_.*
    MANILA_INSTALL=no: MANILA_.*
    NEUTRON_INSTALL=yes: NOVA_NETWORK_.* NOVA_COMPUTE_PRIVIF
    PROVISION_DEMO=no: PROVISION_(DEMO_.*|IMAGE_.*|UEC_.*|OVS_BRIDGE) KEYSTONE_DEMO_PW
    PROVISION_TEMPEST=no: .*TEMPEST_.*
    SAHARA_INSTALL=no: SAHARA_.*
    SSL_CACERT_SELFSIGN=yes: SSL_CACERT_(KEY_)?FILE
    SWIFT_INSTALL=no: SWIFT_.*
    TROVE_INSTALL=no: TROVE_.*
    VMWARE_BACKEND=no: VCENTER_.*

rows:
  notes:
    - [SWIFT_INSTALL, 'yes', 'Swift, which needs empty disks: name them in services.swift.devices']
    - [PANKO_INSTALL, 'yes', 'Panko, which OpenStack has given up']
    - [SAHARA_INSTALL, 'yes', 'Sahara, which OpenStack has given up']
    - [TROVE_INSTALL, 'yes', 'Trove, this version does not deploy it']
    - [MAGNUM_INSTALL, 'yes', 'Magnum, this version does not deploy it']
    - [MANILA_INSTALL, 'yes', 'Manila, this version does not deploy it']
    - [IRONIC_INSTALL, 'yes', 'Ironic, this version does not deploy it']
    - [NEUTRON_FWAAS, 'yes', 'firewalls on routers, this version does not deploy it; security groups are there']
    - [NEUTRON_VPNAAS, 'yes', 'VPN on routers, this version does not deploy it']
    - [NEUTRON_METERING_AGENT_INSTALL, 'yes', 'counting the traffic of routers, this version does not deploy it']
    - [
        NEUTRON_ML2_TENANT_NETWORK_TYPES,
        '.*(vlan|flat).*',
        'networks that users make are tunnels here; below cloud a network can be given a VLAN',
      ]
    - [NAGIOS_INSTALL, 'yes', 'Nagios: monitoring below services sends mails']
    - [VMWARE_BACKEND, 'yes', 'instances on VMware: they run on KVM here']
    - [KEYSTONE_IDENTITY_BACKEND, 'ldap', 'give the directory a domain of its own with services.keystone.ldap']
    - [GLANCE_BACKEND, 'swift', 'add an object store, then set services.glance.store: swift']
    - [
        NEUTRON_ML2_MECHANISM_DRIVERS,
        '.*(sriov|linuxbridge|arista|mlnx|hyperv).*',
        'only OVN and Open vSwitch are supported',
      ]
    - [
        NOVA_PCI_PASSTHROUGH_WHITELIST,
        '.*',
        'PCI devices for instances: list them under services.nova.pci',
      ]
    - [EXCLUDE_SERVERS, '.*', 'servers that were left as they are: `hastack apply --limit` takes the others']
    - [
        PROVISION_DEMO,
        'yes',
        'a project to try it, with network and image: `hastack verify` makes its own and removes it',
      ]
    - ['(MARIADB|MYSQL|GLANCE|NOVA|NEUTRON|HEAT_CFN)_INSTALL', 'no', 'the spec does not turn it off']
    - ['KEYSTONE_ADMIN_PW|DEFAULT_PASSWORD', '.*', 'the new cloud gets generated passwords']
    - [HORIZON_SSL, 'no', 'TLS is always on, with certificates from the internal CA']
    - [NOVA_MANAGE_FLAVORS, 'yes', 'declare flavors under cloud.flavors']
    - [NEUTRON_L2_AGENT, '.*', 'not supported; the spec uses OVN']
    - [SERVICE_WORKERS, '\d+', 'set services.NAME.workers']
    - ['(STORAGE|CINDER)_HOST', '.*', 'Cinder runs on the controller']
