// The resolved cluster: the spec with every default filled in and every name looked up.
// Everything below `spec` reads this and never the YAML.
import type { Acme } from './acme.ts';
import type { AlertReceivers } from './alert-receivers.ts';
import type { ScheduledBackups } from './scheduled-backups.ts';
import type { Ldap } from './ldap.ts';
import type { Capability } from './capability.ts';
import type { ExistingCeph } from './ceph.ts';
import type { DiskChoice } from './disks.ts';
import type { HostLink } from './host-links.ts';
import type { Oidc } from './oidc.ts';

export const ROLES = [
  'control',
  'network',
  'compute',
  'storage',
  'balancer',
  'database',
  'messaging',
  'arbiter',
  'deploy',
] as const;
export type Role = (typeof ROLES)[number];

/** What traffic an address is for; the spec maps its networks to uses. */
export const NETWORK_USES = [
  'management',
  'internal',
  'public',
  'tunnel',
  'storage',
  'replication',
  'ceph-cluster',
  'provider',
] as const;
export type NetworkUse = (typeof NETWORK_USES)[number];

export interface Network {
  readonly name: string;
  readonly cidr: string;
  readonly zone: 'underlay' | 'overlay' | 'edge';
  /** Mbit/s. */
  readonly speed: number;
  readonly mtu: number;
  /** Default interface name on hosts; a host may override it. */
  readonly interface?: string;
  readonly gateway?: string;
  /** Inclusive range of floating addresses, edge networks only. */
  readonly floating?: { readonly first: string; readonly last: string };
}

export interface Vip {
  readonly name: string;
  readonly network: string;
  readonly address: string;
  /** DNS name users type. */
  readonly dnsName?: string;
  /** VRRP router id, 1 to 255; derived per cluster unless the spec gives one. */
  readonly routerId: number;
  /** Hosts that may hold it, the preferred one first. */
  readonly hosts: readonly string[];
  /** The service whose members hold it and answer there themselves; absent: the balancers do. */
  readonly service?: string;
}

export const BMC_PORTS = { redfish: 443, ipmi: 623 } as const;

export interface Bmc {
  readonly kind: keyof typeof BMC_PORTS;
  readonly address: string;
  readonly port: number;
  readonly user: string;
  /** Which system of a Redfish board is the host, by its path or the end of it; needed where it lists several. */
  readonly system?: string;
  /** Seconds that it may take to switch power during fencing. */
  readonly timeout?: number;
  readonly verifyIdentity?: boolean;
}

export interface Host {
  readonly name: string;
  readonly roles: readonly Role[];
  /** Failure domains by kind: rack, power, switch. */
  readonly domains: Readonly<Record<string, string>>;
  /** Address by network name. */
  readonly addresses: Readonly<Record<string, string>>;
  /** Interface by network name, for every network the host has an address or a bridge on. */
  readonly interfaces: Readonly<Record<string, string>>;
  /** The interfaces that hastack configures; absent: the operator does. */
  readonly links?: readonly HostLink[];
  readonly bmc?: Bmc;
  /** It has a watchdog, which may reset it when the cluster has lost it. */
  readonly watchdog?: true;
  /** Its disks for Ceph, where they are not those of every host. */
  readonly devices?: DiskChoice;
  /** The disk that `hastack image` installs Debian on: a serial number, a WWN or a link in /dev/disk. */
  readonly systemDisk?: string;
  /** Address ssh goes to; the management address unless given. */
  readonly sshAddress: string;
}

export interface Tier {
  readonly name: string;
  readonly survives: readonly string[];
  readonly withinSeconds: number;
}

export interface Availability {
  readonly engine: 'keepalived' | 'pacemaker';
  readonly tiers: readonly Tier[];
  readonly capabilities: Readonly<Partial<Record<Capability, string>>>;
  readonly assumptions: Readonly<Record<string, number>>;
}

/** Free-form options of one service, validated by the spec schema. */
export type ServiceOptions = Readonly<Record<string, unknown>>;

export type OptionValue = string | number | boolean | readonly (string | number | boolean)[];
/** file base name → section → option → value; flat files use the section ''. `null` removes. */
export type FileOverrides = Readonly<
  Record<string, Readonly<Record<string, Readonly<Record<string, OptionValue | null>>>>>
>;

export interface SshOptions {
  readonly user: string;
  readonly port: number;
  readonly sudo: boolean;
  readonly configFile?: string;
  readonly jump?: string;
  readonly identityFile?: string;
  /** Absent: anywhere. */
  readonly from?: 'anywhere' | 'operators';
}

export interface AptOptions {
  readonly mirror?: string;
  readonly securityMirror?: string;
  readonly proxy?: string;
  /** Armored key that signs the mirror, when it is not Debian's: its path; its text once files were read (cli/spec-files.ts). */
  readonly key?: string;
  /** Instead of the archive of a release that Debian 13 does not have. */
  readonly openstack?: {
    readonly mirror?: string;
    readonly suites?: readonly string[];
    /** As `key`. */
    readonly key?: string;
    /** Hosts that keep Debian 13's packages. */
    readonly except?: readonly string[];
  };
}

export interface TlsOptions {
  /** Also encrypt between HAProxy and the API backends. */
  readonly backends: boolean;
  /** The user's own certificate for the public VIP (PEM files beside the spec). */
  readonly publicCertificate?: string;
  readonly publicKey?: string;
  readonly acme?: Acme;
}

/** Limits of twin hosts; the lab has its own defaults. */
export interface LabOptions {
  readonly memoryMiB?: number;
  readonly diskMiB?: number;
  /** Hosts whose twins have a kernel of their own, besides those of components that need it. */
  readonly ownKernel?: readonly string[];
  /** Hosts that are QEMU machines with Debian's kernel instead of containers. */
  readonly machines?: readonly string[];
  /** The existing Ceph runs inside the lab. */
  readonly existingCeph?: boolean;
  /** Options for twins only. */
  readonly overrides?: FileOverrides;
}

export interface Cluster {
  readonly name: string;
  readonly release: string;
  readonly networks: readonly Network[];
  /** Network name by use. A use whose network the spec has not is absent. */
  readonly uses: Readonly<Partial<Record<NetworkUse, string>>>;
  readonly vips: readonly Vip[];
  readonly hosts: readonly Host[];
  readonly availability: Availability;
  /** Every service that is deployed, with its options; `services.X: false` leaves one out. */
  readonly services: Readonly<Record<string, ServiceOptions>>;
  /** The service `ceph` is one that was there before. */
  readonly existingCeph?: ExistingCeph;
  /** Of the service `monitoring`. */
  readonly alertReceivers?: AlertReceivers;
  /** Of the service `keystone`. */
  readonly ldap?: Ldap;
  readonly oidc?: Oidc;
  readonly backups?: ScheduledBackups;
  /** Keystone domains other than Default that the spec and its files name. */
  readonly loginDomains?: readonly string[];
  /** How many desktops the spec and its files have. */
  readonly desktops?: number;
  /** Those of `services` that are only planned; in clusters that predictions are made of. */
  readonly onlyPlanned?: readonly string[];
  readonly overrides: { readonly all: FileOverrides; readonly hosts: Readonly<Record<string, FileOverrides>> };
  readonly ssh: SshOptions;
  readonly apt: AptOptions;
  readonly tls: TlsOptions;
  readonly firewall: 'managed' | 'none';
  readonly tuned?: true;
  readonly dns: readonly string[];
  readonly ntp: readonly string[];
  /** age recipients that may read secrets and state. */
  readonly recipients: readonly string[];
  readonly lab?: LabOptions;
  /** Addresses and networks of operators: they may reach the ports that are for members only. */
  readonly operators: readonly string[];
  /** Addresses and networks that services may and may not fetch from for a tenant, beyond the defaults. */
  readonly tenantUrls?: { readonly allow: readonly string[]; readonly deny: readonly string[] };
  /** Where twins differ from real servers; empty on real clusters. Printed in every report. */
  readonly twinProfile: readonly TwinDifference[];
}

export interface TwinDifference {
  readonly option: string;
  readonly real: string;
  readonly twin: string;
  readonly reason: string;
}

/** What hosts and services measure of themselves is there to be read: by our own Prometheus or by that of the user. */
export function isMeasured({ services }: Pick<Cluster, 'services'>): boolean {
  return 'exporters' in services;
}

export function hostNamed(cluster: Cluster, name: string): Host | undefined {
  return cluster.hosts.find((host) => host.name === name);
}

export function hostsWithRole(cluster: Cluster, ...roles: readonly Role[]): readonly Host[] {
  return cluster.hosts.filter((host) => host.roles.some((role) => roles.includes(role)));
}

/** Names of the hosts that a service runs on; none where the cluster does not have it. */
export function serviceHosts({ services }: Pick<Cluster, 'services'>, service: string): readonly string[] {
  const hosts = services[service]?.['hosts'];
  return Array.isArray(hosts) ? hosts.map(String) : [];
}

/**
 * Names of the hosts that hold the lock of the cluster and copies of the operator's state. Of two controllers neither may be
 * away: then the members of the database are asked, which are three.
 */
export function controlHosts(cluster: Cluster): readonly string[] {
  const control = hostsWithRole(cluster, 'control').map(({ name }) => name);
  const members = cluster.services['galera']?.['hosts'];
  if (control.length === 2 && Array.isArray(members) && members.length > 2) return members.map(String);
  return control.length > 0 ? control : cluster.hosts.map(({ name }) => name);
}

/** `System_0` of `/redfish/v1/Systems/System_0/`. */
export function bmcSystemName(system: string): string {
  return system.replace(/\/+$/, '').replace(/^.*\//, '');
}
