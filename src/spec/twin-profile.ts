// The twin profile: what the lab lays over a cluster so that its hosts fit on one machine without an uplink.
// Only options that any user could write in a spec; a test looks every one of them up in the schema. Each is listed
// with its reason in every report. An option that the spec leaves as the profile wants it is no difference.
import { BMC_PORTS, hostsWithRole } from '../model/cluster.ts';
import type { Bmc, Cluster, FileOverrides, Host, OptionValue, TwinDifference } from '../model/cluster.ts';
import { nfsExport } from '../model/mirror-share.ts';
import { foreignNfsUsers } from '../model/nfs.ts';
import { diskName, isBlockDevice, swiftOptions, withPaths } from '../model/swift.ts';
import { contains, overlaps } from './addresses.ts';
import { own } from './lookup.ts';
import { pathText } from './positions.ts';
import { optionsFor } from './services.ts';
import { FEW_PROCESSORS, NO_DISKS } from './services/shared.ts';
import { twinAddresses } from './twin-addresses.ts';
import { layDeviceClasses, laySan } from './twin-tiers.ts';
import { layLinks, layTuned } from './twin-links.ts';
import { isMachine, machineDifferences, onlyMachines, sparingMachines } from './twin-machines.ts';
import { CPU_BOUND_DEFAULTS, isCpuBound, slowTimers } from './twin-timers.ts';
import { layTunnels } from './twin-tunnels.ts';
import { layPci } from './twin-pci.ts';

export interface TwinSettings {
  /** Boards of the twins, by host name, where the lab wants others than the profile gives. */
  readonly bmc?: Readonly<Record<string, Bmc>>;
  /** The twins of a lab that is up, which keep the addresses that it gave them. */
  readonly existing?: readonly Host[];
  /** Package cache of the lab. */
  readonly aptProxy?: string;
  /** Where the probes of drills come from: the operator's addresses in the lab. */
  readonly operators?: readonly string[];
  /** Address of the lab's NFS server, which has a directory for each service. */
  readonly nfsServer?: string | undefined;
}

export interface TwinnedCluster {
  readonly cluster: Cluster;
  readonly differences: readonly TwinDifference[];
}

export function layTwinProfile(cluster: Cluster, settings: TwinSettings): TwinnedCluster {
  const outside = [layCeph, layDeviceClasses, laySan, layNfs, laySwift, layLdap, layOidc, layAcme, layBackups];
  const steps = [
    ...outside,
    layPci,
    layServices,
    layCpuBoundDefaults,
    layLinks,
    layTuned,
    layTunnels,
    layConfig,
    layAccess,
    layHosts,
  ];
  let current: TwinnedCluster = { cluster, differences: [] };
  for (const step of steps) {
    const next = step(current.cluster, settings);
    current = { cluster: next.cluster, differences: [...current.differences, ...next.differences] };
  }
  return { cluster: { ...current.cluster, twinProfile: current.differences }, differences: current.differences };
}

/** The lab has no way out. */
function layCeph({ existingCeph, ...cluster }: Cluster): TwinnedCluster {
  if (existingCeph === undefined) return { cluster, differences: [] };
  if (cluster.lab?.existingCeph === true) return { cluster: { ...cluster, existingCeph }, differences: [] };
  const { existing: _existing, ...options } = cluster.services['ceph'] ?? {};
  const hosts = hostsWithRole(cluster, 'control').map(({ name }) => name);
  return {
    cluster: { ...cluster, services: { ...cluster.services, ceph: { ...options, hosts: hosts.slice(0, 3) } } },
    differences: [
      difference(
        'services.ceph.existing',
        { real: existingCeph.config, twin: undefined },
        'twins cannot reach it: those of the controllers are given one of their own',
      ),
    ],
  };
}

function layNfs(cluster: Cluster, { nfsServer }: TwinSettings): TwinnedCluster {
  if (nfsServer === undefined) return { cluster, differences: [] };
  const services = { ...cluster.services };
  const differences = foreignNfsUsers(cluster).flatMap((service) => {
    const values = { real: services[service]?.['server'], twin: nfsExport(nfsServer, service) };
    services[service] = { ...services[service], server: values.twin };
    return changed(`services.${service}.server`, values, 'twins cannot reach it: one more twin stands in for it');
  });
  return { cluster: { ...cluster, services }, differences };
}

/** A directory of the same name stands in for each disk, so that the rings are those of the real cluster. */
function laySwift(cluster: Cluster): TwinnedCluster {
  const options = swiftOptions(cluster);
  const twin = withPaths(options, (path) => (isBlockDevice(path) ? `/var/lib/swift-disks/${diskName(path)}` : path));
  const values = { real: options.devices, twin: twin.devices };
  const differences = changed('services.swift.devices', values, 'a container has no disks of its own');
  if (differences.length === 0) return { cluster, differences };
  return { cluster: { ...cluster, services: { ...cluster.services, swift: { ...twin } } }, differences };
}

function layOidc(cluster: Cluster): TwinnedCluster {
  if (cluster.oidc === undefined) return { cluster, differences: [] };
  const values = { real: cluster.oidc.issuer, twin: 'unreachable, unless it runs in the lab' };
  const reason = 'the lab has no uplink: single sign-on is deployed, but nobody can log in with it';
  return { cluster, differences: [difference('services.keystone.oidc.issuer', values, reason)] };
}

/** The settings stay, so the twins rehearse a cloud whose directory is down. */
function layLdap(cluster: Cluster): TwinnedCluster {
  if (cluster.ldap === undefined) return { cluster, differences: [] };
  const values = { real: cluster.ldap.servers.join(', '), twin: 'unreachable, unless they run in the lab' };
  const reason = "the lab has no uplink: log-ins, roles and courses of the directory's users are not rehearsed";
  return { cluster, differences: [difference('services.keystone.ldap.servers', values, reason)] };
}

/** `.invalid` never resolves (RFC 6761). */
const NO_DIRECTORY = 'https://acme.invalid/directory';

/** The agent is deployed, and rehearses a CA that is down. Only a test CA on one of the twins is kept. */
function layAcme(cluster: Cluster): TwinnedCluster {
  const { acme } = cluster.tls;
  const server = acme?.directory.split(/[/:]/)[3];
  if (acme === undefined || cluster.hosts.some(({ addresses }) => Object.values(addresses).includes(server ?? '')))
    return { cluster, differences: [] };
  const reason = 'twins never contact a real CA: they keep the certificates of the internal one';
  return {
    cluster: { ...cluster, tls: { ...cluster.tls, acme: { ...acme, directory: NO_DIRECTORY } } },
    differences: [difference('tls.acme.directory', { real: acme.directory, twin: NO_DIRECTORY }, reason)],
  };
}

function layBackups(cluster: Cluster): TwinnedCluster {
  if (cluster.backups === undefined) return { cluster, differences: [] };
  const values = { real: cluster.backups.repository, twin: 'unreachable, unless it is in the lab' };
  const reason = 'the lab has no uplink: twins never read or write the real repository';
  return { cluster, differences: [difference('backups.repository', values, reason)] };
}

const UNSET = "hastack's default";

/** OSDs on files work in a container as they are. */
function areFiles(devices: unknown): boolean {
  return Array.isArray(devices) && devices.every((path) => !isBlockDevice(String(path)));
}

function layServices(cluster: Cluster): TwinnedCluster {
  const changes = optionsFor('twin').filter(({ service, file, option, value, forContainers }) => {
    // DRBD's disk has the same name on a machine.
    if (service !== 'drbd' && onlyMachines(cluster, forContainers)) return false;
    const options = own(cluster.services, service);
    if (service === 'ceph' && option === 'devices' && areFiles(own(options, option))) return false;
    return file === undefined && options !== undefined && shown(own(options, option)) !== shown(value);
  });
  const services = { ...cluster.services };
  const differences = changes.map(({ service, option, value, why }) => {
    const before = own(own(services, service), option);
    services[service] = { ...services[service], [option]: value };
    return difference(`services.${service}.${option}`, { real: before, twin: value }, why);
  });
  return { cluster: { ...cluster, services }, differences };
}

function layConfig(cluster: Cluster): TwinnedCluster {
  const laid = optionsFor('twin').reduce<TwinnedCluster>(
    (current, { service, file, why, ...change }) =>
      file === undefined || own(cluster.services, service) === undefined
        ? current
        : setOption(current, { ...change, file, reason: why }),
    { cluster, differences: [] },
  );
  const { cluster: slowed, differences } = laySlowTimers(laid);
  return layLabConfig({
    cluster: { ...slowed, overrides: sparingMachines(cluster, slowed.overrides) },
    differences: [...machineDifferences(cluster), ...(onlyMachines(cluster) ? [] : differences)],
  });
}

/** A value in the spec wins. */
function layCpuBoundDefaults(cluster: Cluster): TwinnedCluster {
  if (!isCpuBound(cluster)) return { cluster, differences: [] };
  const services = { ...cluster.services };
  const differences = CPU_BOUND_DEFAULTS.flatMap(([service, option, value]) => {
    const options = services[service];
    if (options === undefined || option in options) return [];
    services[service] = { ...options, [option]: value };
    return [difference(`services.${service}.${option}`, { real: undefined, twin: value }, FEW_PROCESSORS)];
  });
  return { cluster: { ...cluster, services }, differences };
}

function laySlowTimers(laid: TwinnedCluster): TwinnedCluster {
  return slowTimers(laid.cluster)
    .map(([, file, section, option, value]) => ({ file, section, option, value, reason: FEW_PROCESSORS }))
    .reduce<TwinnedCluster>(setOption, laid);
}

/** `lab.config` of the spec: after the profile, so that the user can take a part of it back. */
function layLabConfig(laid: TwinnedCluster): TwinnedCluster {
  const wanted = Object.entries(laid.cluster.lab?.overrides ?? {}).flatMap(([file, sections]) =>
    Object.entries(sections).flatMap(([section, options]) =>
      Object.entries(options).map(([option, value]) => ({
        file,
        section,
        option,
        value,
        reason: 'the spec asks for it under lab.config',
      })),
    ),
  );
  return wanted.reduce<TwinnedCluster>(setOption, laid);
}

interface SetOption {
  readonly file: string;
  readonly section: string;
  readonly option: string;
  readonly value: OptionValue | null;
  readonly reason: string;
}

function setOption(current: TwinnedCluster, change: SetOption): TwinnedCluster {
  const { cluster, differences } = current;
  const { file, section, option, value, reason } = change;
  const { all, hosts } = cluster.overrides;
  const before = own(own(own(all, file), section), option);
  const perHost = Object.entries(hosts).map(([host, files]) => ({
    host,
    files,
    before: own(own(own(files, file), section), option),
  }));
  const same = (given: unknown): boolean => shown(given) === shown(value);
  if (same(before) && perHost.every((each) => each.before === undefined || same(each.before))) return current;
  const real = [
    ...(before === undefined ? [] : [shown(before)]),
    ...perHost.flatMap((each) => (each.before === undefined ? [] : [`${each.host}: ${shown(each.before)}`])),
  ];
  const overrides = {
    all: withOption(all, change),
    hosts: Object.fromEntries(
      perHost.map((each) => [each.host, each.before === undefined ? each.files : withOption(each.files, change)]),
    ),
  };
  const name = pathText(['config', file, section, option].filter((part) => part !== ''));
  const earlier = differences.find((each) => each.option === name);
  const added: TwinDifference = {
    option: name,
    real: earlier?.real ?? (real.length === 0 ? UNSET : real.join('; ')),
    twin: shown(value),
    reason,
  };
  return {
    cluster: { ...cluster, overrides },
    differences: [...differences.filter((each) => each !== earlier), added],
  };
}

function withOption(files: FileOverrides, { file, section, option, value }: SetOption): FileOverrides {
  const sections = own(files, file) ?? {};
  return { ...files, [file]: { ...sections, [section]: { ...own(sections, section), [option]: value } } };
}

function layAccess(cluster: Cluster, settings: TwinSettings): TwinnedCluster {
  const key = 'the lab makes a key of its own and the twins are on this machine';
  const { user, port, sudo, configFile, jump, identityFile, from } = cluster.ssh;
  const proxy = settings.aptProxy ?? cluster.apt.proxy;
  const changes = [
    changed('ssh.user', { real: user, twin: 'root' }, key),
    changed('ssh.port', { real: port, twin: 22 }, key),
    changed('ssh.sudo', { real: sudo, twin: false }, key),
    changed('ssh.config', { real: configFile, twin: undefined }, key),
    changed('ssh.jump', { real: jump, twin: undefined }, key),
    changed('ssh.identity', { real: identityFile, twin: undefined }, key),
    changed(
      'apt.proxy',
      { real: cluster.apt.proxy, twin: proxy },
      'packages come through the package cache of the lab',
    ),
    changed(
      'operators',
      { real: cluster.operators, twin: settings.operators ?? cluster.operators },
      'the probes of drills come from the addresses of the machine in the lab',
    ),
    changed(
      'dns',
      { real: cluster.dns, twin: [] },
      'the lab has no way out: every question would wait for its timeout',
    ),
  ];
  const next: Cluster = {
    ...cluster,
    ssh: { user: 'root', port: 22, sudo: false, ...(from && { from }) },
    apt: { ...cluster.apt, ...(proxy === undefined ? {} : { proxy }) },
    operators: settings.operators ?? cluster.operators,
    dns: [],
  };
  return { cluster: next, differences: changes.flat() };
}

function layHosts(cluster: Cluster, settings: TwinSettings): TwinnedCluster {
  const [cidr, existing] = [freeBoards(cluster), settings.existing ?? []];
  const addresses =
    cidr === undefined ? [] : twinAddresses(cluster.hosts, { cidr, existing, addressOf: ({ bmc }) => bmc?.address });
  const twins = cluster.hosts.map((host, index) => {
    const bmc = own(settings.bmc, host.name) ?? boardOf(host, addresses[index]);
    return twinOf(cluster, host, bmc);
  });
  return {
    cluster: { ...cluster, hosts: twins.map(({ host }) => host) },
    differences: twins.flatMap(({ differences }) => differences),
  };
}

interface TwinHost {
  readonly host: Host;
  readonly differences: readonly TwinDifference[];
}

function twinOf(cluster: Cluster, host: Host, bmc: Bmc | undefined): TwinHost {
  const management = cluster.uses.management === undefined ? undefined : own(host.addresses, cluster.uses.management);
  const sshAddress = management ?? host.sshAddress;
  const at = `hosts.${host.name}`;
  const hasOsds = 'ceph' in cluster.services && host.roles.includes('storage');
  // A rule without conditions takes every empty disk.
  const files = hasOsds && areFiles(host.devices) ? host.devices : undefined;
  const devices = isMachine(cluster, host) && hasOsds ? {} : files;
  const differences = [
    ...changed(
      `${at}.ssh.address`,
      { real: host.sshAddress, twin: sshAddress },
      'only networks of the spec exist in the lab',
    ),
    ...changed(
      `${at}.bmc`,
      { real: boardText(host.bmc), twin: boardText(bmc) },
      'the lab gives every twin a Redfish BMC, so that power can be cut',
    ),
    ...changed(
      `${at}.devices`,
      { real: host.devices, twin: devices },
      devices ? 'a machine has one empty disk' : NO_DISKS,
    ),
  ];
  const { devices: _devices, ...rest } = host;
  return {
    host: { ...rest, sshAddress, ...(devices === undefined ? {} : { devices }), ...(bmc === undefined ? {} : { bmc }) },
    differences,
  };
}

/** Networks for measurements and documentation (RFC 2544, RFC 5737): no cluster has hosts there. */
const BOARD_NETWORKS = ['198.18.0.0/16', '198.19.0.0/16', '192.0.2.0/24'];

function freeBoards(cluster: Cluster): string | undefined {
  const taken = (network: string): boolean =>
    cluster.networks.some(({ cidr }) => overlaps(cidr, network)) ||
    cluster.hosts.some(({ bmc }) => bmc !== undefined && contains(network, bmc.address));
  return BOARD_NETWORKS.find((network) => !taken(network));
}

/** A Redfish board of the spec stays; one that speaks IPMI is served as Redfish at its address. */
function boardOf(host: Host, address: string | undefined): Bmc | undefined {
  if (host.bmc !== undefined) {
    if (host.bmc.kind === 'redfish') return host.bmc;
    // Several behind one address, which differed by their ports, are then systems of one board.
    return { ...host.bmc, kind: 'redfish', port: BMC_PORTS.redfish, system: host.name };
  }
  return address === undefined ? undefined : { kind: 'redfish', address, port: BMC_PORTS.redfish, user: 'admin' };
}

function boardText(bmc: Bmc | undefined): string | undefined {
  return bmc === undefined ? undefined : `${bmc.kind} ${bmc.address}:${bmc.port}`;
}

interface Values {
  readonly real: unknown;
  readonly twin: unknown;
}

function changed(option: string, values: Values, reason: string): readonly TwinDifference[] {
  return JSON.stringify(values.real) === JSON.stringify(values.twin) ? [] : [difference(option, values, reason)];
}

function difference(option: string, { real, twin }: Values, reason: string): TwinDifference {
  return {
    option,
    real: real === undefined ? UNSET : shown(real),
    twin: twin === undefined ? 'not set' : shown(twin),
    reason,
  };
}

function shown(value: unknown): string {
  if (value === null) return 'removed';
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? UNSET);
}
