// What globals.yml and the inventory of Kolla-Ansible say about a cloud.
// Manual: https://docs.openstack.org/kolla-ansible/latest/
import { parseInventory } from '../../formats/ansible-inventory-read.ts';
import type { Inventory, InventoryHost } from '../../formats/ansible-inventory-read.ts';
import { parseYamlFlat } from '../../formats/yaml-flat-read.ts';
import type { Role } from '../../model/cluster.ts';
import { parseAddress } from '../addresses.ts';
import type { FoundCloud, FoundHost, FoundProvider, FoundVip, Said } from './found.ts';
import { keptCeph } from './kolla-ceph.ts';
import type { CustomConfig } from './kolla-ceph.ts';
import { keptOptions } from './kolla-options.ts';
import { missingIn } from './kolla-missing.ts';
import { Settings } from './kolla-settings.ts';
import { cephServices, newCephOn } from './services.ts';

interface File {
  readonly text: string;
  readonly path: string;
}

/** Where the files lie that Kolla merges into those of the services. */
export function customConfigOf(globals: File): string | undefined {
  return new Settings(parseYamlFlat(globals.text, globals.path).document).of(undefined, 'node_custom_config');
}

export function readKolla(globals: File, inventory: File, config: CustomConfig): FoundCloud {
  const flat = parseYamlFlat(globals.text, globals.path);
  const settings = new Settings(flat.document);
  const { document, problems } = parseInventory(inventory.text, inventory.path);
  const all = placedHosts(document);
  const controllers = all.filter(({ roles }) => roles.includes('control')).length;
  const ceph = keptCeph(settings, config);
  const stores = ceph === undefined && (settings.isOn('enable_cinder', false) || controllers > 1);
  const placed = all.filter(({ roles }) => stores || roles.some((role) => role !== 'storage'));
  const card = usual(placed.map(({ host }) => settings.of(host, 'network_interface')));
  const providers = providersOf(settings, placed);
  const options = keptOptions(settings, config);
  return {
    deployer: 'Kolla-Ansible',
    hosts: placed.map((each) => hostOf(settings, each, { card, stores, providers })),
    ...(card === undefined ? {} : { card: { value: card, from: 'network_interface' } }),
    providers,
    apart: apartOf(settings, placed, card),
    ...vipsOf(settings, placed),
    services: [
      ...(ceph === undefined
        ? cephServices(stores ? newCeph(settings) : undefined, controllers)
        : cephServices(ceph.said, controllers)),
      ...servicesOf(settings),
    ],
    config: options.lines,
    more: userOf(placed),
    lost: [
      ...flat.problems.map(({ message, ...at }) => ({ at: { ...at, file: globals.path }, message })),
      ...problems.map(({ message, ...at }) => ({ at: { ...at, file: inventory.path }, message })),
      ...(ceph?.lost ?? []),
      ...options.lost,
      ...all
        .filter((each) => !placed.includes(each))
        .map(({ host }) => ({
          at: { file: inventory.path },
          message: `${host.name}: left out, for it has the group storage only: your Ceph keeps the data`,
        })),
      ...missingIn(settings.document, (key) => settings.isOn(key, false)),
    ],
  };
}

interface Placed {
  readonly host: InventoryHost;
  readonly roles: readonly Role[];
}

/** Groups of Kolla's inventory by what their hosts are for here; old names after the new ones. */
const GROUPS: readonly (readonly [Role, readonly string[]])[] = [
  ['control', ['control']],
  ['network', ['network']],
  ['storage', ['storage']],
  ['compute', ['compute']],
  ['balancer', ['loadbalancer', 'haproxy']],
  ['database', ['mariadb']],
  ['messaging', ['rabbitmq']],
];
/** Where these run on the controllers, as they do unless told otherwise, no host needs the role. */
const WITH_CONTROL: readonly Role[] = ['balancer', 'database', 'messaging'];

function placedHosts({ hosts, groups }: Inventory): readonly Placed[] {
  const members = new Map(
    GROUPS.map(([role, names]) => {
      const group = names.map((name) => groups[name] ?? []).find((each) => each.length > 0) ?? [];
      return [role, group] as const;
    }),
  );
  const control = [...(members.get('control') ?? [])].toSorted().join();
  const apart = GROUPS.map(([role]) => role).filter(
    (role) => !WITH_CONTROL.includes(role) || [...(members.get(role) ?? [])].toSorted().join() !== control,
  );
  return hosts.flatMap((host) => {
    const roles = apart.filter((role) => members.get(role)?.includes(host.name) === true);
    return roles.length === 0 ? [] : [{ host, roles }];
  });
}

interface Common {
  readonly card: string | undefined;
  readonly stores: boolean;
  readonly providers: readonly FoundProvider[];
}

function hostOf(settings: Settings, { host, roles }: Placed, { card, stores, providers }: Common): FoundHost {
  const { ansible_host: given, ansible_ssh_host: old } = host.variables;
  const address = [given, old, host.name].map((text) => parseAddress(text ?? '')).find((each) => each !== undefined);
  const own = settings.of(host, 'network_interface');
  const outer = settings.of(host, 'neutron_external_interface')?.split(',') ?? [];
  const others = providers.flatMap(({ name, card: most, onCompute }, index) => {
    const port = outer[index]?.trim();
    const carries = roles.includes('network') || (onCompute && roles.includes('compute'));
    return carries && port !== undefined && port !== most ? [[name, port] as const] : [];
  });
  return {
    name: host.name,
    ...(address === undefined || address.startsWith('127.') ? {} : { address }),
    roles: stores ? roles : roles.filter((role) => role !== 'storage'),
    cards: { ...(own === undefined || own === card ? {} : { management: own }), ...Object.fromEntries(others) },
  };
}

function usual(values: readonly (string | undefined)[]): string | undefined {
  const given = values.filter((value) => value !== undefined);
  const count = (value: string): number => given.filter((each) => each === value).length;
  return given.toSorted((a, b) => count(b) - count(a))[0];
}

/** Physical networks have these names in Kolla, in the order of their cards. */
function providersOf(settings: Settings, placed: readonly Placed[]): readonly FoundProvider[] {
  const carriers = placed.filter(({ roles }) => roles.includes('network'));
  const cards = usual(carriers.map(({ host }) => settings.of(host, 'neutron_external_interface')))?.split(',') ?? [];
  const names = settings.of(undefined, 'neutron_physical_networks')?.split(',') ?? [];
  const onCompute = ['enable_neutron_provider_networks', 'enable_neutron_dvr', 'neutron_ovn_distributed_fip'].some(
    (key) => settings.isOn(key, false),
  );
  return cards.map((card, index) => ({
    name: names[index]?.trim() ?? `physnet${index + 1}`,
    card: card.trim(),
    from: 'neutron_external_interface',
    onCompute,
  }));
}

function apartOf(settings: Settings, placed: readonly Placed[], card: string | undefined): FoundCloud['apart'] {
  const uses = { internal: 'api_interface', tunnel: 'tunnel_interface', storage: 'storage_interface' };
  return Object.entries(uses).flatMap(([value, key]) => {
    const own = usual(placed.map(({ host }) => settings.of(host, key)));
    return own === undefined || own === card ? [] : [{ value, card: own, from: key }];
  });
}

function vipsOf(settings: Settings, placed: readonly Placed[]): Pick<FoundCloud, 'publicVip' | 'internalVip'> {
  const hosts = placed.map(({ host }) => host.variables['ansible_host'] ?? host.name);
  // Without HAProxy it is the address of the one controller.
  const free = (key: string): Said | undefined => {
    const said = settings.said(key);
    const address = parseAddress(said?.value ?? '');
    const taken = address === undefined || hosts.includes(address) || !settings.isOn('enable_haproxy', true);
    return taken ? undefined : { value: address, from: key };
  };
  const named = (key: string): Said | undefined => {
    const said = settings.said(key);
    return said === undefined || parseAddress(said.value) !== undefined ? undefined : said;
  };
  const internal = free('kolla_internal_vip_address');
  const external = free('kolla_external_vip_address') ?? internal;
  // One address for both: users keep it.
  const apart = internal?.value === external?.value ? undefined : internal;
  const name = named('kolla_external_fqdn') ?? (apart === undefined ? named('kolla_internal_fqdn') : undefined);
  return { publicVip: vip(external, settings.of(undefined, 'kolla_external_vip_interface'), name), internalVip: vip(apart, settings.of(undefined, 'api_interface') ?? settings.of(undefined, 'network_interface')) }; // prettier-ignore
}

function vip(address: Said | undefined, card: string | undefined, dnsName?: Said): FoundVip {
  return {
    ...(address === undefined ? {} : { address }),
    ...(card === undefined ? {} : { card }),
    ...(dnsName === undefined ? {} : { dnsName }),
  };
}

/** Kolla had a Ceph of its own once, or volumes on the disks of one host. */
function newCeph(settings: Settings): Said {
  const from = settings.isOn('enable_ceph', false)
    ? 'enable_ceph: a new Ceph, not the one of before (that would be existing: { config: ceph.conf })'
    : settings.isOn('enable_cinder', false)
      ? 'enable_cinder'
      : 'new: all controllers need the same images';
  return newCephOn(from);
}

function servicesOf(settings: Settings): readonly Said[] {
  const region = settings.said('openstack_region_name');
  const core = settings.isOn('enable_openstack_core', true);
  const off = ['glance', 'horizon'].filter((name) => !settings.isOn(`enable_${name}`, core));
  const distributed = ['enable_neutron_dvr', 'neutron_ovn_distributed_fip'].find((key) => settings.isOn(key, false));
  return [
    ...(region === undefined || region.value === 'RegionOne'
      ? []
      : [{ value: `keystone: { region: ${JSON.stringify(region.value)} }`, from: region.from }]),
    ...(settings.isOn('enable_heat', core) ? [{ value: 'heat: true', from: 'enable_heat' }] : []),
    ...(distributed === undefined ? [] : [{ value: 'neutron: { dvr: true }', from: distributed }]),
    ...off.map((name) => ({ value: `${name}: false`, from: `enable_${name}` })),
  ];
}

function userOf(placed: readonly Placed[]): readonly Said[] {
  const user = usual(placed.map(({ host }) => host.variables['ansible_user'] ?? host.variables['ansible_ssh_user']));
  return user === undefined || user === 'root'
    ? []
    : [{ value: `ssh: { user: ${JSON.stringify(user)} }`, from: 'ansible_user; sudo must not ask for a password' }];
}
