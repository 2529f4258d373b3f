// Spec → Cluster: every default filled in, every service with the hosts it runs on. Pure and total: names that
// nothing answers to are left out (rules report them), nothing is thrown.
import type { Cluster, Host, Network, NetworkUse } from '../model/cluster.ts';
import { BMC_PORTS, NETWORK_USES } from '../model/cluster.ts';
import { wire } from '../model/host-links.ts';
import type { Bond } from '../model/host-links.ts';
import { resolveAlertReceivers } from './alert-receivers.ts';
import { resolveBackups } from './backups.ts';
import { Defaults } from './defaults.ts';
import { resolveExistingCeph } from './existing-ceph.ts';
import type { DefaultValue } from './defaults.ts';
import { resolveLdap } from './ldap.ts';
import { entriesOf, given, own } from './lookup.ts';
import { presetNamed } from './presets/all.ts';
import { DEFAULT_PRESET } from './presets/names.ts';
import { relativeTo, resolveAccess, resolveAvailability } from './resolve-options.ts';
import { resolveFiles, resolveServices, withSanFiles } from './resolve-services.ts';
import type { ServicesInput } from './resolve-services.ts';
import { resolveVips } from './resolve-vips.ts';
import { withProfile } from './tuning.ts';
import type { Profile } from './services/service.ts';
import type { ClusterSpec, HostSpec, NetworkSpec } from './schema.ts';
import { resolveOidc } from './oidc.ts';
import { DEFAULT_RELEASE, releaseName } from '../model/release.ts';

export interface ResolvedSpec {
  readonly cluster: Cluster;
  /** The same with every service the spec asks for, also those that this version does not deploy. */
  readonly planned: Cluster;
  readonly defaults: readonly DefaultValue[];
}

/** `directory` is where the spec lies: paths in it are relative to that. */
export function resolveSpec(spec: ClusterSpec, directory = '.'): ResolvedSpec {
  const defaults = new Defaults();
  const release = defaults.take(['release'], spec.release, {
    value: DEFAULT_RELEASE,
    why: 'the release that Debian 13 carries',
  });
  const presetName = defaults.take(['preset'], spec.preset, {
    value: DEFAULT_PRESET,
    why: 'the shape that fits most clusters',
  });
  const preset = presetNamed(presetName);
  const networks = entriesOf(spec.networks).map(([name, network]) => resolveNetwork(name, network, defaults));
  const uses = resolveUses(spec, networks, defaults);
  const hosts = entriesOf(spec.hosts)
    .map(([name, host]) => resolveHost({ name, host, networks, uses, defaults }))
    .map((host) => withLinks(spec, host, networks));
  const tuning = defaults.take<Profile>(['tuning'], spec.tuning, {
    value: 'standard',
    why: 'the values that the components come with',
  });
  const files = resolveFiles(spec.config);
  const beside = (path: string): string => relativeTo(directory, path);
  const services = withSanFiles(resolveServices({ spec, preset, hosts, tuning, defaults }), beside);
  const existingCeph = resolveExistingCeph(spec, beside);
  const leaves = existingCeph === undefined ? [] : ['ceph.conf'];
  const cluster: Cluster = {
    name: spec.cluster,
    release: releaseName(release),
    networks,
    uses,
    vips: resolveVips({ spec, hosts, services, defaults }),
    hosts,
    availability: resolveAvailability(spec, preset.engine, defaults),
    services,
    ...given('existingCeph', existingCeph),
    ...given('alertReceivers', resolveAlertReceivers(spec, beside)),
    ...given('ldap', resolveLdap(spec, beside)),
    ...given('oidc', resolveOidc(spec, beside)),
    ...given('backups', resolveBackups(spec, beside, defaults)),
    overrides: { ...files, all: withProfile(tuning, files.all, { defaults, leaves }) },
    ...resolveAccess(spec, directory, defaults),
    ...given('tuned', spec.prepare?.tuned === true ? true : undefined),
    twinProfile: [],
  };
  return { cluster, planned: plannedOf(cluster, { spec, preset, hosts, tuning }), defaults: defaults.filled };
}

function plannedOf(cluster: Cluster, input: Omit<ServicesInput, 'defaults' | 'planned'>): Cluster {
  const defaults = new Defaults();
  const services = resolveServices({ ...input, defaults, planned: true });
  const onlyPlanned = Object.keys(services).filter((name) => !(name in cluster.services));
  return { ...cluster, services, onlyPlanned, vips: resolveVips({ ...input, services, defaults }) };
}

const MBITS_DEFAULT = 1000;
const MTU_DEFAULT = 1500;

function resolveNetwork(name: string, network: NetworkSpec, defaults: Defaults): Network {
  const at = ['networks', name];
  return {
    name,
    cidr: network.cidr,
    zone: defaults.take([...at, 'zone'], network.zone, { value: 'underlay', why: 'a network between the hosts' }),
    speed: defaults.take([...at, 'speed'], network.speed, {
      value: MBITS_DEFAULT,
      why: 'Mbit/s; the slowest link in common use',
    }),
    mtu: defaults.take([...at, 'mtu'], network.mtu, { value: MTU_DEFAULT, why: 'the standard of Ethernet' }),
    ...given('interface', network.interface),
    ...given('gateway', network.gateway),
    ...given('floating', network.floating),
  };
}

function resolveUses(spec: ClusterSpec, networks: readonly Network[], defaults: Defaults): Cluster['uses'] {
  const named = (name: string): string | undefined => networks.find((network) => network.name === name)?.name;
  const management = named('management') ?? networks.find((network) => network.zone === 'underlay')?.name;
  const managementWhy =
    named('management') === undefined ? 'the first underlay network' : 'the network named management';
  const data = named('data') ?? spec.uses?.management ?? management;
  const dataWhy =
    named('data') === undefined ? 'no network is named data, so it shares management' : 'the network named data';
  const fallback = (use: NetworkUse): readonly [string | undefined, string] => {
    if (use === 'management') return [management, managementWhy];
    if (use === 'public') return [own(spec.vips, 'public')?.network, 'the network of the public VIP'];
    if (use === 'provider')
      return [networks.find((network) => network.zone === 'edge')?.name, 'the first edge network'];
    // What replication uses, unless the spec has another one.
    if (use === 'ceph-cluster') return [undefined, ''];
    return [data, dataWhy];
  };
  const chosen = NETWORK_USES.flatMap((use) => {
    const [value, why] = fallback(use);
    const network =
      spec.uses?.[use] ?? (value === undefined ? undefined : defaults.take(['uses', use], undefined, { value, why }));
    return network === undefined ? [] : [[use, network] as const];
  });
  return Object.fromEntries(chosen);
}

interface HostInput {
  readonly name: string;
  readonly host: HostSpec;
  readonly networks: readonly Network[];
  readonly uses: Cluster['uses'];
  readonly defaults: Defaults;
}

function resolveHost({ name, host, networks, uses, defaults }: HostInput): Host {
  const at = ['hosts', name];
  const management = uses.management === undefined ? undefined : own(host.addresses, uses.management);
  const sshAddress = management ?? Object.values(host.addresses)[0] ?? name;
  const why = management === undefined ? 'its first address' : 'its management address';
  return {
    name,
    roles: host.roles ?? [],
    domains: host.domains ?? {},
    addresses: host.addresses,
    interfaces: interfacesOf(host, networks),
    ...given('bmc', resolveBmc(at, host.bmc, defaults)),
    ...given('watchdog', host.watchdog === true ? true : undefined),
    ...given('devices', host.devices),
    ...given('systemDisk', host.systemDisk),
    sshAddress: defaults.take([...at, 'ssh', 'address'], host.ssh?.address, { value: sshAddress, why }),
  };
}

function withLinks({ prepare, hosts }: ClusterSpec, host: Host, networks: readonly Network[]): Host {
  if (prepare?.network !== true) return host;
  const bonds = entriesOf(prepare.bonds).map(([name, { nics, mode = 'active-backup' }]): [string, Bond] => [
    name,
    { nics: own(own(hosts, host.name)?.bonds, name) ?? nics, mode },
  ]);
  return { ...host, ...wire({ ...host, networks, bonds: Object.fromEntries(bonds) }) };
}

/** On every network it has an address on; network hosts also have a bridge on the edge networks. */
function interfacesOf(host: HostSpec, networks: readonly Network[]): Readonly<Record<string, string>> {
  const bridges = host.roles?.includes('network') ?? false;
  const used = networks.flatMap((network) => {
    const explicit = own(host.interfaces, network.name);
    const attached = own(host.addresses, network.name) !== undefined || (bridges && network.zone === 'edge');
    const chosen = explicit ?? (attached ? network.interface : undefined);
    return chosen === undefined ? [] : [[network.name, chosen] as const];
  });
  return Object.fromEntries(used);
}

function resolveBmc(at: readonly string[], bmc: HostSpec['bmc'], defaults: Defaults): Host['bmc'] {
  if (bmc === undefined) return undefined;
  return {
    kind: bmc.kind,
    address: bmc.address,
    port: defaults.take([...at, 'bmc', 'port'], bmc.port, {
      value: BMC_PORTS[bmc.kind],
      why: `the port of ${bmc.kind}`,
    }),
    user: defaults.take([...at, 'bmc', 'user'], bmc.user, { value: 'admin', why: 'a common name for it' }),
    ...given('system', bmc.system),
    ...given('timeout', bmc.timeout),
    ...given('verifyIdentity', bmc.verifyIdentity),
  };
}
