// OS: values in the services' files whose form the service refuses, and names of drivers that it does not have.
// Sources: neutron-lib utils/helpers.py and plugins/utils.py; the entry points of Neutron; nova scheduler/filters, pci/
import { isWithinEdits } from '../../../lib/nearest.ts';
import { installedRelease, isBefore } from '../../releases/openstack.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { checked } from '../../views/oslo-checks.ts';
import type { Checks } from '../../views/oslo-checks.ts';
import { optionsNamed } from '../../views/oslo-options.ts';
import type { OsloOption } from '../../views/oslo-options.ts';

const MAX_VLAN = 4094;
const MAX_BYTE = 255;
const URL_KEYS = /^(?:auth_ur[li]|www_authenticate_uri|endpoint_override|(?:novncproxy|html5proxy)_base_url)$/;
const PORTS: Readonly<Record<string, string>> = { 5000: 'keystone', 8774: 'nova', 8776: 'cinder', 8778: 'placement', 9292: 'glance', 9696: 'neutron' }; // prettier-ignore

const ADDRESSES: Checks = [
  [URL_KEYS, (item) => (/^https?:\/\/[^/\s:]/i.test(item) ? undefined : 'is no URL: it must begin with http:// or https://, then the host')],
  [/^(?:my_ip|local_ip|ovn_encap_ip|server_listen|server_proxyclient_address|nova_metadata_(?:host|ip)|target_ip_address|bind_ip)$/, hostOnly],
  [/^local_ip$/, (item) => (/^[\d.]+$|[:/]/.test(item) ? undefined : 'must be an address, not a name')],
  [/^novncproxy_base_url$/, (item) => (/^https?:\/\/[^/]+:6080\/?$/.test(item) ? 'lacks the page: /vnc_auto.html or /vnc_lite.html' : undefined)],
  [URL_KEYS, (item) => (/\/(?:v3\/auth|v2\.0)\/tokens\/?$/.test(item) ? 'ends with the version: the path of the tokens is added by the service' : undefined)],
  [/^live_migration_uri$/, (item) => (item.includes('%s') ? undefined : 'lacks %s, which stands for the target host')],
  [/^memcached?_servers$/, (item) => (/^https?:\/\//.test(item) ? 'takes HOST:PORT, without http://' : undefined)],
  [/^controller_ip_port_list$/, (item) => (/:\d+$/.test(item) ? undefined : 'takes ADDRESS:PORT')],
  [/^(?:auth_ur[li]|www_authenticate_uri|endpoint_override|url|(?:glance_)?api_servers)$/, otherService],
  [/^(?:glance_)?api_servers$/, (item) => (/^http:\/\/[\w.-]+\/?$/.test(item) ? 'names no port; Glance listens on 9292' : undefined)],
  [/^(?:glance_)?host$/, (item) => (item.includes('://') ? 'takes a name or address alone, not a URL' : undefined)],
]; // prettier-ignore

const NETWORKS: Checks = [
  [/^(?:bridge|physical_interface)_mappings$/, mapping],
  [/^network_vlan_ranges$/, (item) => (!item.includes(':') || isRange(/^[^:]+:(.*)$/.exec(item)?.[1], MAX_VLAN) ? undefined : `has ${item}; it takes NETWORK or NETWORK:FIRST:LAST, from 1 to ${MAX_VLAN}`)],
  [/^(?:vni_ranges|tunnel_id_ranges)$/, (item) => (/^\d+\s*:\s*\d+$/.test(item) ? undefined : `has ${item}; it takes FIRST:LAST`)],
  [/^tunnel_types$/, (item) => (/^(?:vlan|flat|local)$/.test(item) ? `has ${item}, which is no tunnel` : undefined)],
]; // prettier-ignore

const CEPH: Checks = [
  [/^(?:rbd_user|rbd_store_user|backup_ceph_user)$/, (item) => (item.startsWith('client.') ? 'takes the name without "client."' : undefined)],
  [/^rbd_secret_uuid$/, (item) => (/^(?:[\da-f]-?){32}$/i.test(item) ? undefined : 'is no UUID: it names the secret in libvirt, and is not the key')],
]; // prettier-ignore

const FILTERS =
  'Compute ComputeCapabilities ImageProperties ServerGroupAffinity ServerGroupAntiAffinity NUMATopology PciPassthrough ' +
  'AggregateInstanceExtraSpecs AggregateTypeAffinity AggregateIoOps AggregateNumInstances NumInstances IoOps DifferentHost ' +
  'SameHost IsolatedHosts AvailabilityZone AggregateCore AggregateRam AggregateDisk';
const TYPES = 'flat local vlan vxlan gre geneve';
/** Others may bring drivers of their own: only what is nearly one of these is reported. */
const NAMES: readonly (readonly [key: RegExp, names: string])[] = [
  [/^mechanism_drivers$/, 'openvswitch linuxbridge l2population sriovnicswitch macvtap'],
  [/^(?:type_drivers|(?:tenant|project)_network_types|tunnel_types)$/, TYPES],
  [/^extension_drivers$/, 'port_security dns_domain_ports subnet_dns_publish_fixed_ip dns_domain_keywords'],
  [/^service_plugins$/, 'router ovn-router metering segments trunk port_forwarding'],
  [/^interface_driver$/, 'openvswitch linuxbridge'],
  [/^firewall_driver$/, 'openvswitch iptables iptables_hybrid'],
  [/^(?:auth_type|auth_plugin)$/, 'password v2password v3password v3applicationcredential'],
  [/^compute_driver$/, 'libvirt.LibvirtDriver'],
  [/^volume_driver$/, 'lvm.LVMVolumeDriver rbd.RBDDriver nfs.NfsDriver'.replaceAll(/\S+/g, 'cinder.volume.drivers.$&')],
  [
    /^backup_driver$/,
    'ceph swift ceph.CephBackupDriver swift.SwiftBackupDriver nfs.NFSBackupDriver'.replaceAll(
      /\S+/g,
      'cinder.backup.drivers.$&',
    ),
  ],
  [/^backend$/, 'oslo_cache.memcache_pool dogpile.cache.memcached dogpile.cache.bmemcached dogpile.cache.pymemcache'],
  [/^(?:enabled_filters|scheduler_default_filters)$/, FILTERS.replaceAll(/\w+/g, '$&Filter')],
];
const LONG = 10;

/** The first release without it. */
const GONE: readonly (readonly [key: RegExp, item: RegExp, release: string])[] = [
  [/^enabled_filters$/, /^(?:Ram|Core|Disk)Filter$/, 'train'],
  [/^enabled_filters$/, /^(?:Retry|Aggregate(?:Ram|Core|Disk))Filter$/, 'victoria'],
  [/^enabled_filters$/, /^AvailabilityZoneFilter$/, '2023.2'],
  [/^compute_driver$/, /^nova\.virt\./, 'newton'],
  [/^volume_driver$/, /\.lvm\.LVMISCSIDriver$/, 'mitaka'],
  [/^backup_driver$/, /^cinder\.backup\.drivers\.[a-z]+$/, 'stein'],
];

const rules: readonly Rule[] = [
  {
    id: 'OS89', letter: 'H', effect: 'errors', source: 'the declarations of these options in keystoneauth, Nova, Neutron and Octavia; the default ports of the services',
    title: 'An address of the wrong form, or with the port of another service',
    explanation: 'The service refuses the value at its start, or fails each time it calls that address.',
    remediation: 'Write a URL as http://HOST:PORT, and an address without scheme, port or prefix length.',
    evaluate: (estate) => checked(estate, ADDRESSES),
  },
  {
    id: 'OS90', letter: 'H', effect: 'outage', source: 'neutron-lib: parse_mappings(), parse_network_vlan_range(); the Open vSwitch agent: "Invalid tunnel type specified"',
    title: 'A mapping or range of Neutron that it cannot read',
    explanation: 'neutron-server or the agent ends at its next start.',
    remediation: 'Write mappings as NETWORK:BRIDGE, each network and each bridge once, and ranges with colons.',
    evaluate: (estate) => checked(estate, NETWORKS),
  },
  {
    id: 'OS91', letter: 'H', effect: 'outage', source: 'the entry points of Neutron and keystoneauth; nova/scheduler/filters; the drivers of Cinder and oslo.cache',
    title: 'A misspelt driver, plugin or filter',
    explanation: 'The service does not find it, and does not start or does without it.',
    remediation: 'Write the name as the manual has it.',
    evaluate: (estate) => checked(estate, NAMES.map(([key, names]) => [key, (item) => nearly(item, names.split(' '))])),
  },
  {
    id: 'OS92', letter: 'L', effect: 'upkeep', source: 'nova/scheduler/filters, nova/virt/driver.py and cinder/backup/drivers of the releases',
    title: 'A filter or driver name that newer releases do not have',
    explanation: 'From that release on nova-scheduler, nova-compute, cinder-volume or cinder-backup does not start with it.',
    remediation: 'Remove the filter: Placement does its work. Write the drivers as libvirt.LibvirtDriver and cinder.volume.drivers.lvm.LVMVolumeDriver, and with their class: cinder.backup.drivers.ceph.CephBackupDriver.',
    evaluate: (estate) => checked(estate, GONE.filter(([, , release]) => !isBefore(installedRelease(estate) ?? release, release)).map(([key, gone, release]) => [key, (item) => (gone.test(item) ? `has ${item}, which is gone since ${release}` : undefined)])),
  },
  {
    id: 'OS93', letter: 'H', effect: 'errors', source: 'Cinder, Nova and glance_store: the declarations of rbd_user and rbd_secret_uuid',
    title: 'The account for Ceph is written in the wrong form',
    explanation: 'Ceph is asked for client.client.NAME, or libvirt for a secret that cannot exist: disks in Ceph cannot be used.',
    remediation: 'Write the user without "client.", and the UUID that `virsh secret-list` shows.',
    evaluate: (estate) => checked(estate, CEPH),
  },
  {
    id: 'OS94', letter: 'H', effect: 'outage', source: 'nova: pci/request.py, pci/whitelist.py',
    title: 'A PCI device is not written as JSON',
    explanation: 'nova-compute does not start, or every flavor with a device is refused.',
    remediation: 'Write one JSON object with straight double quotes, also around the ids.',
    evaluate: (estate) => optionsNamed(estate, /alias|device_spec|whitelist/).filter(({ section, option }) => /^(?:pci\/(?:alias|device_spec|passthrough_whitelist)|DEFAULT\/pci_(?:alias|passthrough_whitelist))$/.test(`${section}/${option.key}`) && !/^$|[$<]|\{[{%]/.test(option.value) && !isDevice(option.value)).map(({ file, option }) => hit(file, option, `${option.key} cannot be read`)),
  },
]; // prettier-ignore

export default rules;

function hostOnly(item: string, all: readonly string[]): string | undefined {
  if (all.length > 1 && /^\d+$/.test(all[0] ?? '')) return 'has a comma in place of a dot';
  if (/\/|^[\w.-]+:\d+$/.test(item)) return 'takes an address alone, without scheme, port or prefix length';
  const parts = /^\d+\.[\d.]+$/.test(item) ? item.split('.') : undefined;
  if (parts === undefined) return undefined;
  return parts.length === 4 && parts.every((part) => part !== '' && Number(part) <= MAX_BYTE) ? undefined : `is ${item}, which is no address`; // prettier-ignore
}

function otherService(item: string, _all: readonly string[], { section, option }: OsloOption): string | undefined {
  const port = /:(\d{4})(?:\/|$)/.exec(item)?.[1] ?? '';
  const owner = option.key.endsWith('api_servers') ? 'glance' : section;
  const meant = option.key.includes('auth') ? 'keystone' : owner;
  const found = PORTS[port];
  if (found === undefined || found === meant || !Object.values(PORTS).includes(meant)) return undefined;
  return `names port ${port}, which is that of ${found}; it must lead to ${meant}`;
}

function mapping(item: string, all: readonly string[]): string | undefined {
  const sides = (each: string) => each.split(':').map((side) => side.trim());
  const own = sides(item);
  if (own.length !== 2 || own.includes('')) return `has ${item}; it takes NETWORK:BRIDGE or NETWORK:INTERFACE`;
  if (own[1] === 'br-int' || own[1] === 'br-tun') return `names ${own[1]}, which the agent needs for itself`;
  const twice = own.find((side, index) => all.filter((other) => sides(other)[index] === side).length > 1);
  return twice === undefined ? undefined : `has ${twice} twice`;
}

function isRange(text: string | undefined, highest: number): boolean {
  const [, first, last] = /^\s*(\d+)\s*:\s*(\d+)$/.exec(text ?? '') ?? [];
  return Number(first) >= 1 && Number(first) <= Number(last) && Number(last) <= highest;
}

function nearly(item: string, names: readonly string[]): string | undefined {
  if (names.includes(item) || item.length < 'vlan'.length) return undefined;
  const meant = names.find((name) => isWithinEdits(item.toLowerCase(), name.toLowerCase(), (name.length < LONG ? 1 : 2))); // prettier-ignore
  // Drivers of others that are one letter away.
  return meant === undefined || /^(?:vrouter|uvxlan|qinq|svlan)$/.test(item)
    ? undefined
    : `has ${item}; there is ${meant}`;
}

function isDevice(text: string): boolean {
  try {
    return typeof JSON.parse(text) === 'object' && !/"(?:vendor|product)_id"\s*:\s*\d/.test(text);
  } catch {
    return false;
  }
}
