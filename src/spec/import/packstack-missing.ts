// Answers of Packstack that a spec has no counterpart for, when they are given: key without CONFIG_, the values that ask
// for something, and what becomes of it.

export interface Missing {
  readonly key: string;
  readonly when: RegExp;
  readonly says: string;
}

const ON = /^(?:y|yes|true)$/i;
const ANY = /./;
const NOT_YET = 'this version does not deploy it';

export const MISSING: readonly Missing[] = [
  { key: 'SWIFT_INSTALL', when: ON, says: `Swift, ${NOT_YET}` },
  { key: 'CEILOMETER_INSTALL', when: ON, says: `Ceilometer, ${NOT_YET}` },
  { key: 'AODH_INSTALL', when: ON, says: `Aodh, ${NOT_YET}` },
  { key: 'GNOCCHI_INSTALL', when: ON, says: `Gnocchi, ${NOT_YET}` },
  { key: 'PANKO_INSTALL', when: ON, says: 'Panko, which OpenStack has given up' },
  { key: 'SAHARA_INSTALL', when: ON, says: 'Sahara, which OpenStack has given up' },
  { key: 'TROVE_INSTALL', when: ON, says: `Trove, ${NOT_YET}` },
  { key: 'MAGNUM_INSTALL', when: ON, says: `Magnum, ${NOT_YET}` },
  { key: 'MANILA_INSTALL', when: ON, says: `Manila, ${NOT_YET}` },
  { key: 'IRONIC_INSTALL', when: ON, says: `Ironic, ${NOT_YET}` },
  { key: 'LBAAS_INSTALL', when: ON, says: `load balancers for users (Octavia today), ${NOT_YET}` },
  { key: 'NEUTRON_FWAAS', when: ON, says: `firewalls on routers, ${NOT_YET}; security groups are there` },
  { key: 'NEUTRON_VPNAAS', when: ON, says: `VPN on routers, ${NOT_YET}` },
  { key: 'NEUTRON_METERING_AGENT_INSTALL', when: ON, says: `counting the traffic of routers, ${NOT_YET}` },
  { key: 'NEUTRON_ML2_TENANT_NETWORK_TYPES', when: /^(?:vlan|flat)/i, says: 'networks that users make are tunnels here; below cloud a network can be given a VLAN' },
  { key: 'NAGIOS_INSTALL', when: ON, says: 'Nagios: monitoring below services sends mails' },
  { key: 'VMWARE_BACKEND', when: ON, says: 'instances on VMware: they run on KVM here' },
  { key: 'KEYSTONE_IDENTITY_BACKEND', when: /^ldap$/i, says: 'users from LDAP: not supported. An LDAP driver in keystone.conf would hide the administrator and the service accounts' },
  { key: 'GLANCE_BACKEND', when: /^swift$/i, says: 'images in Swift: they are kept in Ceph here' },
  { key: 'CINDER_BACKEND', when: /gluster|netapp|solidfire|vmdk/i, says: 'volumes on this storage: they are kept in Ceph here' },
  { key: 'NEUTRON_ML2_MECHANISM_DRIVERS', when: /sriov|linuxbridge|arista|mlnx|hyperv/i, says: 'networks by this driver: Open vSwitch with OVN does it here' },
  { key: 'NOVA_PCI_PASSTHROUGH_WHITELIST', when: ANY, says: 'PCI devices for instances: write the options below config: { nova.conf: ... }' },
  { key: 'EXCLUDE_SERVERS', when: ANY, says: 'servers that were left as they are: `hastack apply --limit` takes the others' },
  { key: 'PROVISION_DEMO', when: ON, says: 'a project to try it, with network and image: `hastack verify` makes its own and removes it' },
]; // prettier-ignore
