// Interfaces, host addresses and VIPs of a Kolla-Ansible cloud.
// Manual: https://docs.openstack.org/kolla-ansible/latest/admin/production-architecture-guide.html
import type { InventoryHost } from '../../formats/ansible-inventory-read.ts';
import { contains, parseAddress } from '../addresses.ts';
import type { FoundCloud, FoundHost, FoundProvider, Said } from './found.ts';
import type { Placed } from './kolla-hosts.ts';
import type { Settings } from './kolla-settings.ts';
import { networkAround } from './text.ts';

export const DVR_SWITCHES = ['enable_neutron_dvr', 'neutron_ovn_distributed_fip'];
const EXTERNAL = 'neutron_external_interface';

type Vips = Pick<FoundCloud, 'publicVip' | 'internalVip'>;

export function networksOf(
  settings: Settings,
  placed: readonly Placed[],
): Vips & Pick<FoundCloud, 'hosts' | 'card' | 'providers' | 'apart' | 'occupied'> {
  const all = placed.map(({ host }) => host);
  const addresses = all.flatMap((host) => addressOf(settings, host) ?? []);
  const differs = (key: string, other: string): boolean =>
    all.some((host) => settings.of(host, key) !== settings.of(host, other));
  // Ansible may reach the hosts over the API network, which is then the management network.
  const vip = parseAddress(settings.of(undefined, 'kolla_internal_vip_address') ?? '');
  const overApi = vip !== undefined && addresses.length > 0 && contains(networkAround(addresses), vip);
  const management = overApi && differs('api_interface', 'network_interface') ? 'api_interface' : 'network_interface';
  const card = settings.takeCommon(all, management);
  const uses = { internal: 'api_interface', tunnel: 'tunnel_interface', storage: 'storage_interface' };
  const apart = Object.entries(uses).flatMap(([value, from]) => {
    const own = settings.takeCommon(all, from)?.value;
    return own === undefined || own === card?.value ? [] : [{ value, card: own, from }];
  });
  // Where it is not the management interface, it remains the default of tunnels.
  if (!settings.has('tunnel_interface')) settings.takeCommon(all, 'network_interface');
  if (!differs('migration_interface', 'api_interface')) settings.takeCommon(all, 'migration_interface');
  const providers = providersOf(settings, placed);
  return {
    hosts: placed.map((each) => hostOf(settings, each, { card, providers })),
    ...(card === undefined ? {} : { card }),
    providers,
    apart,
    ...vipsOf(settings, all, addresses),
    occupied: ['internal', 'external'].flatMap(
      (side) => parseAddress(settings.of(undefined, `kolla_${side}_vip_address`) ?? '') ?? [],
    ),
  };
}

function addressOf(settings: Settings, host: InventoryHost): string | undefined {
  const key = ['ansible_host', 'ansible_ssh_host'].find(
    (each) => parseAddress(settings.of(host, each) ?? '') !== undefined,
  );
  const address = parseAddress(key === undefined ? host.name : (settings.take(key, host)?.value ?? ''));
  return address?.startsWith('127.') === true ? undefined : address;
}

/** Physical networks have these names in Kolla, in the order of their cards. */
function providersOf(settings: Settings, placed: readonly Placed[]): readonly FoundProvider[] {
  const carriers = placed.filter(({ roles }) => roles.includes('network')).map(({ host }) => host);
  const cards = settings.takeCommon(carriers, EXTERNAL)?.value.split(',') ?? [];
  const onCompute =
    settings.takeSwitch('enable_neutron_provider_networks') || DVR_SWITCHES.some((key) => settings.isOn(key));
  if (cards.length === 0) {
    settings.note(
      EXTERNAL,
      'unknown for the network hosts, so the spec has no external network; add one with zone: edge',
    );
    return [];
  }
  const names = settings.of(undefined, 'neutron_physical_networks')?.split(',') ?? [];
  if (names.length <= cards.length) settings.take('neutron_physical_networks');
  return cards.map((card, index) => ({
    name: names[index]?.trim() ?? `physnet${index + 1}`,
    card: card.trim(),
    from: EXTERNAL,
    onCompute,
  }));
}

interface Common {
  readonly card: Said | undefined;
  readonly providers: readonly FoundProvider[];
}

function hostOf(settings: Settings, { host, roles }: Placed, { card, providers }: Common): FoundHost {
  const address = addressOf(settings, host);
  const own = card === undefined ? undefined : settings.take(card.from, host)?.value;
  const outer = settings.of(host, EXTERNAL)?.split(',') ?? [];
  const carried = providers.filter(
    ({ onCompute }) => roles.includes('network') || (onCompute && roles.includes('compute')),
  );
  if (outer.length === carried.length) settings.take(EXTERNAL, host);
  const others = carried.flatMap(({ name, card: most }, index) => {
    const port = outer[index]?.trim();
    return port !== undefined && port !== most ? [[name, port] as const] : [];
  });
  return {
    name: host.name,
    ...(address === undefined ? {} : { address }),
    roles,
    cards: { ...(own === undefined || own === card?.value ? {} : { management: own }), ...Object.fromEntries(others) },
  };
}

function vipsOf(settings: Settings, hosts: readonly InventoryHost[], addresses: readonly string[]): Vips {
  // Without HAProxy it is the address of the one controller.
  const free = (key: string): Said | undefined => {
    const address = parseAddress(settings.of(undefined, key) ?? '');
    if (address === undefined || addresses.includes(address) || !settings.isOn('enable_haproxy', true))
      return undefined;
    settings.take(key);
    return { value: address, from: key };
  };
  const internal = free('kolla_internal_vip_address');
  const external = free('kolla_external_vip_address') ?? internal;
  const named = (key: string, vip: Said | undefined): Said | undefined => {
    const address = parseAddress(settings.of(undefined, key) ?? '');
    if (address === undefined) return settings.take(key);
    if (address === vip?.value) settings.take(key);
    return undefined;
  };
  const [inside, outside] = [named('kolla_internal_fqdn', internal), named('kolla_external_fqdn', external)];
  const card = settings.takeCommon(hosts, 'api_interface')?.value;
  if (internal?.value !== external?.value) {
    const publicCard = settings.takeCommon(hosts, 'kolla_external_vip_interface')?.value;
    return {
      publicVip: { address: external, card: publicCard, dnsName: outside },
      internalVip: { address: internal, card, dnsName: inside },
    };
  }
  // One address for both, on the API interface: users keep it.
  const dnsName = outside ?? inside;
  return {
    publicVip: { address: internal, card, dnsName },
    internalVip: { near: internal, card, dnsName: inside?.value === dnsName?.value ? undefined : inside },
  };
}
