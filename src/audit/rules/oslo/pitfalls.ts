// OT: settings of the services that look right and are refused, or have no effect.
// Sources: oslo.config types.py; oslo.cache _opts.py; the declarations of options in Nova, Cinder, Heat and Octavia
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { isWithinEdits } from '../../../lib/nearest.ts';
import type { Estate } from '../../estate.ts';
import { iniOption, listOf } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { checked, faults } from '../../views/oslo-checks.ts';
import type { Checks, Fault, Get } from '../../views/oslo-checks.ts';
import { osloOptions } from '../../views/oslo-options.ts';

const YES = /^(?:1|yes|true|on)$/i;
const TEMPLATE = /[$<]|\{[{%]|%[({]/;
const SERVICES = /^(?:nova|neutron|cinder|glance|keystone|heat|octavia|masakari|barbican)/;
/** Heat takes the two shorter ones with a warning. */
const KEY_LENGTHS = new Set([16, 24, 32]);
const DNS_DRIVERS = /^(?:dns|dns_domain_ports|subnet_dns_publish_fixed_ip)$/;

const REFUSED: Checks = [
  [/^virt_type$/, (item) => (/^(?:kvm|qemu|lxc|parallels|xen|uml)$/.test(item) ? undefined : `is ${item}; it takes kvm or qemu, in small letters`)],
  [/^core_plugin$/, (item) => (item !== 'ml2' && /^m[l1i]2$/i.test(item) ? `is ${item}; it takes ml2, with the letter L` : undefined)],
  [/^iscsi_helper$/, (item) => (/^(?:iscsiadm|targetcli|tgtd?|lio)$/.test(item) ? `is ${item}; it takes tgtadm or lioadm` : undefined)],
  [/^(?:metadata|osapi_compute)_workers$/, (item, _all, { file }) => (item === '0' && file.name.includes('nova') ? 'is 0; Nova takes 1 or more' : undefined)],
  // A piece without a colon is joined to the next one: only the last must have its own.
  [/^enabled_provider_drivers$/, (_item, all) => (all.at(-1)?.includes(':') === true ? undefined : 'takes NAME:DESCRIPTION for each provider')],
  [/^enabled_backends$/, (item, all, { file }) => (file.name.includes('glance') ? store(item, all) : undefined)],
]; // prettier-ignore

/** Options that a back end cannot do without, and the driver that reads them. */
const OF_BACK_ENDS: readonly (readonly [driver: RegExp, keys: readonly string[]])[] = [
  [/\.RBDDriver$/, ['rbd_pool', 'rbd_user', 'rbd_secret_uuid']],
  [/\.NfsDriver$/, ['nfs_shares_config']],
  [/\.LVMVolumeDriver$/, ['target_ip_address']],
];

const rules: readonly Rule[] = [
  {
    id: 'OT01', letter: 'H', effect: 'outage', source: 'the entry points oslo.messaging.drivers; SQLAlchemy engine URLs',
    title: 'The address of the broker or database begins with a driver that does not exist',
    explanation: 'The first word of the URL names a driver. The service does not find it, and does not start.',
    remediation: 'Begin transport_url with rabbit://, and connection with mysql+pymysql://.',
    evaluate: (estate) => flatMapped(osloOptions(estate), ({ file, option, entry }) => {
      const scheme = entry === undefined ? undefined : /^([\w+.-]+):\/\//.exec(option.value)?.[1];
      const meant = scheme === undefined ? undefined : meantScheme(option.key, scheme);
      return meant === undefined ? [] : [hit(file, option, `${option.key} begins with ${scheme ?? ''}, not with ${meant}`)];
    }),
  },
  {
    id: 'OT02', letter: 'H', effect: 'errors', source: 'OpenStack installation guides: each service has a database of its own',
    title: 'A service uses the database of another one',
    explanation: 'The line was copied from another file. The service is refused there, or does not find its tables.',
    remediation: 'Let connection end in the name of the database that was made for this service.',
    evaluate: (estate) => faults(estate, /\.conf$/, (get, file) => {
      const connection = get('database', 'connection');
      const own = SERVICES.exec(file.name.slice(file.name.lastIndexOf('/') + 1))?.[0];
      const name = /@[^@/]+\/(\w+)(?:\?[^@]*)?$/.exec(connection?.value ?? '')?.[1] ?? '';
      return own !== undefined && name !== own && SERVICES.exec(name)?.[0] === name ? [[connection, `${own} is sent to the database ${name}`]] : [];
    }),
  },
  {
    id: 'OT03', letter: 'H', effect: 'outage', source: 'oslo.config types.py: String, Dict; the declarations of these options; https://github.com/openstack-k8s-operators/nova-operator/issues/434',
    title: 'A value that the service does not take',
    explanation: 'The service fails when it reads the option, mostly at its start.',
    remediation: 'Write the value in the form that the message names.',
    evaluate: (estate) => checked(estate, REFUSED),
  },
  {
    id: 'OT04', letter: 'M', effect: 'errors', source: 'octavia/common/config.py: default_provider_driver (amphora); https://github.com/vexxhost/magnum-cluster-api/issues/347',
    title: 'The default provider of Octavia is not switched on',
    explanation: 'Every load balancer for which no provider is named is refused.',
    remediation: 'Write one of the names of enabled_provider_drivers as default_provider_driver.',
    evaluate: (estate) => faults(estate, /octavia/, (get) => {
      const enabled = get('api_settings', 'enabled_provider_drivers');
      const chosen = get('api_settings', 'default_provider_driver');
      const name = chosen?.value ?? 'amphora';
      if (enabled === undefined || TEMPLATE.test(enabled.value + name)) return [];
      return enabled.value.split(/[^\w-]+/).includes(name) ? [] : [[chosen ?? enabled, `the default provider ${name} is not in enabled_provider_drivers`]];
    }),
  },
  {
    id: 'OT05', letter: 'M', effect: 'errors', source: 'oslo.cache _opts.py: backend (dogpile.cache.null), memcache_servers (localhost:11211); https://github.com/sapcc/helm-charts/pull/9202',
    title: 'The cache of a service does not use the servers that are named',
    explanation: 'Nothing is cached, or it goes to a memcached on the own host: requests are slow, and the controllers do not share what they know.',
    remediation: 'In [cache] write `enabled = true`, `backend = oslo_cache.memcache_pool` and `memcache_servers`. It is memcached_servers only in [keystone_authtoken].',
    evaluate: (estate) => faults(estate, /./, cache),
  },
  {
    id: 'OT06', letter: 'M', effect: 'errors', source: 'nova/api/metadata/handler.py; https://github.com/iesgn/openstack-debian-ansible/issues/18',
    title: 'Nova has the secret for metadata, and does not listen to Neutron',
    explanation: 'Without service_metadata_proxy Nova looks for an instance with the address of the agent, and answers 404: no SSH keys, no user data.',
    remediation: 'Write `service_metadata_proxy = true` in [neutron] of nova.conf where the metadata API runs.',
    needsSection: true,
    evaluate: unheardProxy,
  },
  {
    id: 'OT07', letter: 'H', effect: 'exposure', source: 'neutron/agent/linux/iptables_firewall.py: OVS_HYBRID_PLUG_REQUIRED; https://github.com/crowbar/crowbar-openstack/pull/156',
    title: 'The firewall driver is that of the other agent',
    explanation: 'The rules of security groups are written for devices that do not exist, or that packets do not pass: they filter nothing.',
    remediation: 'For the Open vSwitch agent write openvswitch or iptables_hybrid, for the Linux bridge agent iptables.',
    evaluate: (estate) => faults(estate, /(?:linuxbridge|openvswitch)_agent\.ini$/, (_get, file) => {
      const driver = iniOption(file.document, 'securitygroup', 'firewall_driver');
      const wrong = file.name.endsWith('linuxbridge_agent.ini') ? /^(?:openvswitch|iptables_hybrid)$|[.:]OVS\w+Driver$/ : /^iptables$|[.:]IptablesFirewallDriver$/;
      return wrong.test(driver?.value ?? '') ? [[driver, `${driver?.value ?? ''} does not work with this agent`]] : [];
    }),
  },
  {
    id: 'OT08', letter: 'H', effect: 'errors', source: 'neutron/plugins/ml2/extensions: each of these drivers contains the one before; https://github.com/bigstack-oss/cubecos/pull/1249',
    title: 'Two extension drivers for DNS',
    explanation: 'Both write the same row: a network with a DNS domain fails with "duplicate NetworkDNSDomain".',
    remediation: 'Keep one: subnet_dns_publish_fixed_ip contains dns_domain_ports, which contains dns.',
    evaluate: (estate) => checked(estate, [[/^extension_drivers$/, (_item, all) => {
      const own = [...new Set(all)].filter((name) => DNS_DRIVERS.test(name));
      return own.length > 1 ? `has ${own.join(' and ')}` : undefined;
    }]]),
  },
  {
    id: 'OT09', letter: 'H', effect: 'outage', source: 'heat/common/config.py: startup_sanity_check()',
    title: 'Heat refuses its key or its domain',
    explanation: 'Heat ends at its start with "heat.conf misconfigured".',
    remediation: 'Write stack_domain_admin and stack_domain_admin_password beside the domain. A new key is made by `openssl rand -hex 16`; keep a key that stacks were made with.',
    evaluate: (estate) => faults(estate, /heat\.conf$/, heatStart),
  },
  {
    id: 'OT10', letter: 'M', effect: 'errors', source: 'https://github.com/redhat-openstack/openshift-on-openstack/issues/116',
    title: 'Instances are told to reach Heat on themselves',
    explanation: 'This address is handed to instances: their signals never arrive, and wait conditions and software deployments time out.',
    remediation: 'Write the public address of heat-api-cfn, which instances can reach.',
    evaluate: (estate) => checked(estate, [[/^heat_(?:metadata|waitcondition)_server_url$/, (item) => (/^https?:\/\/(?:127\.[\d.]+|localhost|0\.0\.0\.0)(?:[:/]|$)/.test(item) ? 'names the own host' : undefined)]]),
  },
  {
    id: 'OT11', letter: 'H', effect: 'errors', source: 'cinder/volume/configuration.py: BackendGroupConfiguration reads its section, then [backend_defaults]',
    title: 'An option of a back end of Cinder stands in [DEFAULT]',
    explanation: 'A back end does not read [DEFAULT]: it works with the default pool, user, shares or address.',
    remediation: 'Move the line into the section of the back end, or into [backend_defaults].',
    judgesName: true,
    evaluate: (estate) => faults(estate, /cinder/, (get) => OF_BACK_ENDS.flatMap(([driver, keys]) => keys.flatMap((key): readonly Fault[] => {
      const lacking = listOf(get('DEFAULT', 'enabled_backends')).find((name) => driver.test(get(name, 'volume_driver')?.value ?? '') && (get(name, key) ?? get('backend_defaults', key)) === undefined);
      return lacking === undefined ? [] : [[get('DEFAULT', key), `[${lacking}] does not see this ${key}`]];
    }))),
  },
]; // prettier-ignore

export default rules;

function meantScheme(key: string, scheme: string): string | undefined {
  const isNear = (name: string) => scheme !== name && isWithinEdits(scheme, name, 2);
  if (key === 'transport_url') return isNear('rabbit') || /^https?$/.test(scheme) ? 'rabbit' : undefined;
  if (!/^(?:slave_)?connection$/.test(key) || scheme === 'mysql+cymysql') return undefined;
  return isNear('mysql+pymysql') || /^(?:pymysql|pymysql\+mysql)$/.test(scheme) ? 'mysql+pymysql' : undefined;
}

function store(item: string, all: readonly string[]): string | undefined {
  if (all.at(-1)?.includes(':') !== true) return 'takes NAME:KIND for each store, such as ceph:rbd';
  const kind = /:\s*(ceph|filesystem|fs|nfs|local)$/.exec(item)?.[1];
  return kind === undefined
    ? undefined
    : `has the kind ${kind}; it takes NAME:KIND, with file, rbd, swift, cinder or s3`;
}

function cache(get: Get): readonly Fault[] {
  if (!YES.test(get('cache', 'enabled')?.value ?? '') || get('cache', 'backend_argument') !== undefined) return [];
  const servers = get('cache', 'memcache_servers');
  if (servers === undefined) return [[get('cache', 'memcached_servers'), 'in [cache] it is called memcache_servers']];
  return get('cache', 'backend') === undefined ? [[servers, '[cache] has servers and no backend']] : [];
}

/** Compute hosts may have the secret alone: it is enough that one file switches it on. */
function unheardProxy(estate: Estate): readonly Hit[] {
  const isOn = estate.oslo('nova').some(({ document }) => {
    const value = iniOption(document, 'neutron', 'service_metadata_proxy')?.value ?? '';
    return YES.test(value) || TEMPLATE.test(value);
  });
  return isOn ? [] : faults(estate, /nova/, (get) => [[get('neutron', 'metadata_proxy_shared_secret'), 'service_metadata_proxy is not true']]); // prettier-ignore
}

function heatStart(get: Get): readonly Fault[] {
  const key = get('DEFAULT', 'auth_encryption_key');
  // Only what looks generated: people blot keys out before they show a file.
  const length = /^(?=.*\d)[\da-z]{17,}$/i.test(key?.value ?? '') ? key?.value.length : undefined;
  const domain = get('DEFAULT', 'stack_user_domain_name') ?? get('DEFAULT', 'stack_user_domain_id');
  const lacking = ['stack_domain_admin', 'stack_domain_admin_password'].find(
    (name) => get('DEFAULT', name) === undefined,
  );
  return [
    [length === undefined || KEY_LENGTHS.has(length) ? undefined : key, `auth_encryption_key has ${length ?? 0} characters, not 32`],
    [lacking === undefined ? undefined : domain, `there is a domain and no ${lacking ?? ''}`],
  ]; // prettier-ignore
}
