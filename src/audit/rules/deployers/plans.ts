// DP: inventories and variables of Kolla Ansible and OpenStack-Ansible, and answers of Packstack, that are well formed
// and do not build what was meant. Sources: their example files, defaults and prechecks
import type { Option } from '../../../formats/document.ts';
import { entriesOf, entryOf, itemsOf, textAt, valueAt } from '../../../formats/yaml-tree-read.ts';
import type { YamlValue } from '../../../formats/yaml-tree-read.ts';
import { contains, overlaps, parseAddress, parseCidr } from '../../../lib/cidr.ts';
import { editDistance, nearestAmong } from '../../../lib/nearest.ts';
import type { AuditFile } from '../../estate.ts';
import { iniOption, lastOption, listOf } from '../../estate.ts';
import { KOLLA_SWITCHES } from '../../releases/tables.ts';
import type { Rule } from '../../rule.ts';
import { hitsOf } from '../../views/shell-settings.ts';
import type { Slip } from '../../views/shell-settings.ts';

const ON = /^(?:yes|true|on|y)$/i;
const OFF = /^(?:no|false|off|n)$/i;
const SWITCHES = new Set(KOLLA_SWITCHES);

const rules: readonly Rule[] = [
  {
    id: 'DP05', letter: 'H', effect: 'upkeep', source: 'Kolla Ansible: ansible/group_vars/all',
    title: 'A switch of Kolla is misspelt, or set twice',
    explanation: 'Ansible takes any name and the last value: the service is not deployed, and nothing says so.',
    remediation: 'Write the name as the example globals.yml has it, once, with "yes" or "no".',
    evaluate: (estate) => estate.of('globals').filter(({ name }) => !name.includes('user_variables')).flatMap((file) => hitsOf(file, switchSlips(file.document.options))),
  },
  {
    id: 'DP06', letter: 'M', effect: 'errors', source: 'Kolla Ansible: ansible/group_vars/all, the prechecks of Cinder, doc/source/admin/tls.rst',
    title: 'A setting of Kolla needs a second one',
    explanation: 'The prechecks or the deployment stop, or the part is deployed and does not work.',
    remediation: 'Add what the finding names, unless globals.d or the inventory has it; run `kolla-ansible prechecks`.',
    evaluate: (estate) => estate.of('globals').flatMap((file) => hitsOf(file, pairSlips(file, estate.hostOf(file).of('globals')))),
  },
  {
    id: 'DP07', letter: 'H', effect: 'outage', source: 'Kolla Ansible: ansible/inventory/multinode; Ansible: plugins/inventory/ini.py',
    title: 'The inventory of Kolla cannot deploy a cloud',
    explanation: 'Ansible cannot read it, deploys to the wrong machine, or leaves a part without a host.',
    remediation: 'Write one host on a line, with `name=value` behind it; give `ansible_connection=local` to the deploying host only. `ansible-inventory -i FILE --graph` shows the result.',
    evaluate: (estate) => estate.of('inventory').flatMap((file) => hitsOf(file, inventorySlips(file))),
  },
  {
    id: 'DP08', letter: 'H', effect: 'outage', source: 'OpenStack-Ansible: etc/openstack_deploy/openstack_user_config.yml.example, osa_toolkit/generate.py',
    title: 'The networks of OpenStack-Ansible do not fit together',
    explanation: 'The inventory cannot be made, or a container gets the address of a host or of the load balancer.',
    remediation: 'Name in ip_from_q a key of cidr_networks; put the addresses of all hosts and the floating ones into used_ips; give each host one name and one address.',
    evaluate: (estate) => estate.of('layout').flatMap((file) => hitsOf(file, [...networkSlips(file.document.root), ...hostSlips(file.document.root)])),
  },
  {
    id: 'DP09', letter: 'H', effect: 'outage', source: 'Packstack: docs/packstack.rst, plugins/neutron_350.py',
    title: 'An answer for Packstack has the wrong form, or names a bridge that nothing uses',
    explanation: 'Packstack refuses the file, or the outside network is not joined to the instances.',
    remediation: 'Write y or n, lists with commas, and mappings as PHYSNET:BRIDGE beside BRIDGE:INTERFACE; run Packstack with the file again.',
    evaluate: (estate) => estate.of('packstack').flatMap((file) => hitsOf(file, answerSlips(file))),
  },
]; // prettier-ignore

export default rules;

function switchSlips(options: readonly Option[]): readonly Slip[] {
  const before = new Map<string, Option>();
  const nearest = nearestAmong([...SWITCHES]);
  return options.filter(({ key }) => /^(?:enabled?_\w+|kolla_\w+_(?:address|distro)|\w+_interface|neutron_plugin_agent)$/.test(key)).flatMap((option): readonly Slip[] => {
    const { key, value } = option;
    const earlier = before.get(key);
    before.set(key, option);
    const name = /^enabled?_(\w+)$/.exec(key)?.[1];
    const near = name === undefined ? undefined : nearest(name);
    return [
      [near !== undefined && key !== `enable_${near}` && editDistance(key, `enable_${near}`) === 1 && option, `nothing reads ${key}; there is enable_${near ?? ''}`],
      [earlier !== undefined && earlier.column === 1 && earlier.value !== value && option, `${key} has another value in line ${earlier?.line ?? 0}`],
      [near === name && name !== undefined && /^(?:enabled?|[\u201C\u201D].*)$/i.test(value) && option, `${key} takes "yes" or "no", in plain quotes`],
    ];
  });
} // prettier-ignore

function pairSlips(file: AuditFile<'globals'>, parts: readonly AuditFile<'globals'>[]): readonly Slip[] {
  const own = (key: string) => lastOption(file.document.options, key);
  const value = (key: string) => (own(key) ?? parts.map(({ document }) => lastOption(document.options, key)).find(Boolean))?.value ?? '';
  const on = (key: string) => ON.test(own(key)?.value ?? '') && own(key);
  const isMain = own('kolla_internal_vip_address') !== undefined;
  const backEnd = parts.flatMap(({ document }) => document.options).find((option) => /^(?:enable_)?cinder_backend_[a-z_]+$|^skip_cinder/.test(option.key) && !OFF.test(option.value));
  // A name without openstack_cacert may have a certificate of a public CA.
  const mayBeOwnCa = value('openstack_cacert') !== '' || !/^[a-z]/i.test(value('kolla_internal_fqdn'));
  const hasProxy = !OFF.test(value('enable_haproxy'));
  return [
    [isMain && backEnd === undefined && on('enable_cinder'), 'Cinder has no back end, such as enable_cinder_backend_lvm or cinder_backend_ceph'],
    [isMain && !ON.test(value('enable_cinder')) && (on('enable_cinder_backend_lvm') || on('enable_cinder_backend_nfs') || on('cinder_backend_ceph')), 'enable_cinder is off'],
    [isMain && !ON.test(value('enable_neutron_provider_networks')) && value('neutron_plugin_agent') !== 'ovn' && on('enable_neutron_dvr'), 'distributed routers need enable_neutron_provider_networks'],
    [isMain && mayBeOwnCa && !ON.test(value('kolla_copy_ca_into_containers')) && on('kolla_enable_tls_internal'), 'with an own CA the services need kolla_copy_ca_into_containers and openstack_cacert'],
    [hasProxy && isMain && value('kolla_internal_vip_address').startsWith('127.') && own('kolla_internal_vip_address'), 'the floating address is a free one in the network of network_interface'],
    [value('kolla_internal_vip_address') === '10.10.10.254' && own('kolla_internal_vip_address'), 'this is the address of the example; it must be a free one in the network of network_interface'],
    [/^ubuntu|^debian/.test(value('kolla_base_distro')) && value('openstack_cacert').startsWith('/etc/pki/') && own('openstack_cacert'), 'in these images it is /etc/ssl/certs/ca-certificates.crt'],
    [/^rocky|^centos/.test(value('kolla_base_distro')) && value('openstack_cacert') === '/etc/ssl/certs/ca-certificates.crt' && own('openstack_cacert'), 'in these images it is /etc/pki/tls/certs/ca-bundle.crt'],
    ...['external', 'internal'].map((side) => own(`haproxy_keepalived_${side}_vip_cidr`)).map((option): Slip => [/^[a-z][\w-]*\.[a-z]/i.test(option?.value ?? '') && option, 'Keepalived takes an address with its prefix length here, not a name']),
  ];
} // prettier-ignore

function inventorySlips({ text }: AuditFile): readonly Slip[] {
  const slips: Slip[] = [];
  const groups = new Map<string, { line: number; column: number; hosts: number }>();
  const local = new Set<string>();
  let group = '';
  for (const [index, written] of text.split('\n').entries()) {
    const place = { line: index + 1, column: 1 };
    const line = written.replace(/(?:^|\s)[#;].*/, '').trim();
    const [host = '', ...words] = line.replaceAll(/"[^"]*"|'[^']*'/g, '').split(/\s+/);
    if (line.startsWith('[')) {
      group = line.slice(1, -1);
      groups.set(group, groups.get(group) ?? { hosts: 0, ...place });
    } else if (line !== '' && group !== '' && !group.includes(':')) {
      const known = groups.get(group);
      if (known !== undefined) known.hosts++;
      if (words.includes('ansible_connection=local') && /^(?:control|compute|network|storage)$/.test(group) && host !== 'localhost') local.add(host);
      slips.push([words.some((word) => !/^\w+=/.test(word)) && place, 'behind a host only name=value may stand, without blanks beside =']);
      slips.push([local.size > 1 && local.has(host) && words.includes('ansible_connection=local') && place, 'a second host has ansible_connection=local: both are the deploying machine']);
    }
  }
  // A file without any host only declares the groups; their hosts stand in another one.
  const hasHosts = [...groups.values()].some(({ hosts }) => hosts > 0);
  const empty = ['control', 'network', 'compute'].filter((name) => hasHosts && groups.get(name)?.hosts === 0 && !groups.has(`${name}:children`));
  return [...slips, ...empty.map((name): Slip => [groups.get(name), `[${name}] has no host`])];
} // prettier-ignore

function networkSlips(root: YamlValue | undefined): readonly Slip[] {
  const networks = entriesOf(valueAt(root, 'cidr_networks')).slice(0, 50).map((entry) => ({ entry, range: parseCidr(textAt(entry.value)) }));
  const providers = itemsOf(valueAt(root, 'global_overrides', 'provider_networks')).map((item) => valueAt(item, 'network'));
  const isKnown = (name: string) => networks.length === 0 || name === '' || networks.some(({ entry }) => entry.key === name || entry.key === '<<');
  return [
    ...providers.map((network): Slip => [!isKnown(textAt(network, 'ip_from_q')) && entryOf(network, 'ip_from_q'), `cidr_networks has no ${textAt(network, 'ip_from_q')}`]),
    ...networks.map(({ entry, range }, index): Slip => {
      const other = networks.slice(0, index).find((each) => range !== undefined && each.range !== undefined && overlaps(range, each.range));
      return [other !== undefined && entry, `${entry.key} overlaps ${other?.entry.key ?? ''}`];
    }),
    [entryOf(root, 'global_overrides') !== undefined && entryOf(root, 'provider_networks'), 'provider_networks belongs below global_overrides'],
  ];
} // prettier-ignore

function hostSlips(root: YamlValue | undefined): readonly Slip[] {
  const range = parseCidr(textAt(root, 'cidr_networks', 'management') || textAt(root, 'cidr_networks', 'container'));
  const spans = itemsOf(valueAt(root, 'used_ips')).slice(0, 200).map((item) => textAt(item).split(',').map((end) => parseAddress(end.trim())?.number));
  const isFree = (text: string) => {
    const address = parseAddress(text);
    if (range === undefined || address === undefined || !contains(range, address)) return false;
    return !spans.some(([first, last = first]) => first === undefined || last === undefined || (first <= address.number && address.number <= last));
  };
  const [names, addresses] = [new Map<string, string>(), new Map<string, string>()];
  const hosts = entriesOf(root).filter(({ key }) => key.endsWith('_hosts')).flatMap(({ value }) => entriesOf(value)).map((host): Slip => {
    const address = textAt(host.value, 'ip');
    if (parseAddress(address) === undefined) return [undefined, ''];
    const [name, former] = [names.get(address) ?? host.key, addresses.get(host.key) ?? address];
    names.set(address, name);
    addresses.set(host.key, former);
    return [(name !== host.key || former !== address) && host, name === host.key ? `${host.key} has ${former} elsewhere` : `${address} is the address of ${name} too`];
  });
  const floating = entryOf(valueAt(root, 'global_overrides'), 'internal_lb_vip_address');
  return [...hosts, [isFree(textAt(floating?.value)) && !names.has(textAt(floating?.value)) && floating, 'this address is not in used_ips: a container may get it']];
} // prettier-ignore

function answerSlips({ document }: AuditFile<'packstack'>): readonly Slip[] {
  const forms = document.sections.flatMap(({ options }) => options).flatMap((option): readonly Slip[] => [
    [/_INSTALL$|^CONFIG_PROVISION_DEMO$/.test(option.key) && /^(?:yes|no|true|false)$/i.test(option.value) && option, `${option.key} takes y or n`],
    [/^CONFIG_(?:COMPUTE|NETWORK)_HOSTS$/.test(option.key) && /\d[ ;]+\d/.test(option.value) && option, 'hosts are separated by commas'],
    [option.key.endsWith('_BRIDGE_MAPPINGS') && listOf(option).some((pair) => /^br-[^:]*:(?!br)|^[\w-]+$/.test(pair)) && option, 'a mapping is PHYSNET:BRIDGE'],
  ]);
  const bridges = ['OVS', 'OVN'].map((kind): Slip => {
    const [ports, mappings] = ['IFACES', 'MAPPINGS'].map((end) => iniOption(document, 'general', `CONFIG_NEUTRON_${kind}_BRIDGE_${end}`));
    const mapped = new Set(listOf(mappings).map((pair) => pair.split(':')[1]));
    const lost = listOf(ports).map((pair) => pair.split(':')[0] ?? '').find((bridge) => bridge.startsWith('br') && !mapped.has(bridge));
    return [mapped.size > 0 && lost !== undefined && ports, `no mapping names ${lost ?? ''}`];
  });
  return [...forms, ...bridges];
} // prettier-ignore
