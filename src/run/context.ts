// What components are given: the cluster, everybody's contributions, secrets and certificates.
// Pure: secrets and certificates were made before (run/identity/identity.ts) and come in as maps, so that building
// the desired state twice gives the same result.
import { backendTlsPort, cacheTlsPort } from '../model/backend-tls.ts';
import type { Cluster, Host, NetworkUse } from '../model/cluster.ts';
import { hostNamed, hostsWithRole, isMeasured } from '../model/cluster.ts';
import type {
  ClusterContext,
  Component,
  Contributed,
  Contributions,
  EndpointContribution,
  HostContext,
} from '../model/component.ts';
import { HastackError } from '../model/error.ts';
import type { Rotation } from '../model/rotation.ts';
import { vipFor } from '../model/vip.ts';
import type { Audience } from '../model/vip.ts';

export interface Identity {
  readonly secrets: ReadonlyMap<string, string>;
  /** Key: `<host>/<certificate name>`. */
  readonly certificates: ReadonlyMap<string, { readonly certificate: string; readonly key: string }>;
  /** Secrets of this run that replace stored ones once its spec is recorded (sync/record.ts). */
  readonly unsaved?: ReadonlyMap<string, string>;
  readonly caCertificate: string;
  /** Passwords of boards, by host. */
  readonly boards?: ReadonlyMap<string, string>;
  readonly rotation?: Rotation | undefined;
}

/** The components of a cluster, each with the hosts it runs on. Order of the registry is kept. */
export interface Deployed {
  readonly component: Component;
  readonly hosts: readonly Host[];
}

export function deployedComponents(cluster: Cluster, all: readonly Component[]): readonly Deployed[] {
  return all
    .filter((component) => component.when?.(cluster) ?? true)
    .map((component) => ({ component, hosts: hostsOf(cluster, component, all) }))
    .filter((deployed) => deployed.hosts.length > 0);
}

function hostsOf(cluster: Cluster, component: Component, all: readonly Component[]): readonly Host[] {
  const serving = all.filter((each) => each.endpoints !== undefined);
  const endpoints = () => contributionsOf('endpoint', cluster, deployedComponents(cluster, serving));
  const listed = component.placedOn?.(cluster, endpoints) ?? cluster.services[component.id]?.['hosts'];
  if (Array.isArray(listed)) return cluster.hosts.filter((host) => listed.includes(host.name));
  return hostsWithRole(cluster, ...component.roles);
}

export function contributionsOf<K extends keyof Contributions>(
  kind: K,
  cluster: Cluster,
  deployed: readonly Deployed[],
): readonly Contributed<Contributions[K]>[] {
  return deployed.flatMap(({ component, hosts }) =>
    declared(kind, component, cluster).map((contribution) => ({
      ...contribution,
      component: component.id,
      hosts: hosts.filter((host) => isOn(host, contribution)).map((host) => host.name),
    })),
  );
}

function isOn(host: Host, contribution: object): boolean {
  const { hostRoles } = contribution as { readonly hostRoles?: Host['roles'] };
  return hostRoles?.some((role) => host.roles.includes(role)) ?? true;
}

function declared<K extends keyof Contributions>(
  kind: K,
  component: Component,
  cluster: Cluster,
): readonly Contributions[K][] {
  const metrics = isMeasured(cluster) ? (resolve(component.metrics, cluster) ?? []) : [];
  const endpoints = resolve(component.endpoints, cluster) ?? [];
  const encrypted = [
    ...endpoints.map((endpoint) => ({ port: backendTlsPort(cluster, endpoint), use: endpoint.backendUse })),
    ...(component.caches ?? []).map((cache) => ({ port: cacheTlsPort(cluster, cache), use: cache.use })),
  ].flatMap(({ port, use }) => (port === undefined ? [] : [{ port, use }]));
  const all: { readonly [P in keyof Contributions]: readonly Contributions[P][] | undefined } = {
    database: resolve(component.databases, cluster),
    serviceUser: component.serviceUsers,
    messageUser: component.messageUsers,
    endpoint: endpoints,
    port: [
      ...(resolve(component.ports, cluster) ?? []),
      ...[...metrics, ...encrypted].map(({ port, use }) => ({ port, use, protocol: 'tcp', from: 'members' }) as const),
    ],
    metrics,
    secret: resolve(component.secrets, cluster),
    certificate: resolve(component.certificates, cluster),
    cache: component.caches,
    cephUser: resolve(component.cephUsers, cluster),
    broker: component.brokers,
    mirrored: resolve(component.mirrored, cluster),
  };
  return all[kind] ?? [];
}

function resolve<T>(
  value: readonly T[] | ((cluster: Cluster) => readonly T[]) | undefined,
  cluster: Cluster,
): readonly T[] | undefined {
  return typeof value === 'function' ? value(cluster) : value;
}

export interface ContextInput {
  readonly cluster: Cluster;
  readonly deployed: readonly Deployed[];
  readonly identity: Identity;
}

export function clusterContext(input: ContextInput): ClusterContext {
  const { cluster, deployed, identity } = input;
  return {
    cluster,
    contributions: (kind) => contributionsOf(kind, cluster, deployed),
    backupParts: () =>
      deployed.flatMap(({ component: { id, backup } }) =>
        backup === undefined ? [] : [{ name: id, ...backup(clusterContext(input)) }],
      ),
    members: (id) => deployed.find(({ component }) => component.id === id)?.hosts ?? [],
    addressOf: (host, use) => addressOf(cluster, host, use),
    endpointUrl: (serviceType, audience) => endpointUrl(input, serviceType, audience),
    vipOf: (component, audience) => vipOf(input, component, audience),
    secret: (name) => required(identity.secrets.get(name), `the secret ${name}`),
    rotation: identity.rotation,
    certificate: (name, host) =>
      required(identity.certificates.get(`${host}/${name}`), `the certificate ${name} of ${host}`),
    caCertificate: () => identity.caCertificate,
    boardPassword: (host) => identity.boards?.get(host),
    options: (service) => cluster.services[service] ?? {},
  };
}

export function hostContext(input: ContextInput, host: Host): HostContext {
  const { cluster } = input;
  return {
    ...clusterContext(input),
    host,
    address: (use) => addressOf(cluster, host.name, use),
    interfaceOf: (use) => interfaceOf(cluster, host, use),
    overrides: (file) => ({
      ...mergeSections(cluster.overrides.all[file] ?? {}, cluster.overrides.hosts[host.name]?.[file] ?? {}),
    }),
  };
}

function mergeSections(
  base: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
  own: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
): Readonly<Record<string, Readonly<Record<string, unknown>>>> {
  const merged: Record<string, Readonly<Record<string, unknown>>> = { ...base };
  for (const [section, options] of Object.entries(own)) merged[section] = { ...merged[section], ...options };
  return merged;
}

function networkOf(cluster: Cluster, use: NetworkUse): string {
  return required(cluster.uses[use], `a network for ${use} traffic (uses.${use})`);
}

function addressOf(cluster: Cluster, hostName: string, use: NetworkUse): string {
  const host = required(hostNamed(cluster, hostName), `the host ${hostName}`);
  const network = networkOf(cluster, use);
  return required(host.addresses[network], `an address of ${hostName} on ${network} (used for ${use} traffic)`);
}

function interfaceOf(cluster: Cluster, host: Host, use: NetworkUse): string {
  const network = networkOf(cluster, use);
  return required(host.interfaces[network], `the interface of ${host.name} on ${network}`);
}

function endpointUrl(input: ContextInput, serviceType: string, audience: Audience): string {
  const endpoint = contributionsOf('endpoint', input.cluster, input.deployed).find(
    (each) => each.serviceType === serviceType,
  );
  return urlAt(input, required(endpoint, `an endpoint of type ${serviceType}`), audience);
}

/** `https://cloud.example.org:5000/v3`: what stands in the catalogue. */
export function urlAt(
  input: Omit<ContextInput, 'identity'>,
  endpoint: Contributed<EndpointContribution>,
  audience: Audience,
): string {
  const name = vipOf(input, endpoint.component, audience);
  const vip = required(
    input.cluster.vips.find((each) => each.name === name),
    `a VIP named ${name}`,
  );
  const authority = vip.dnsName ?? (vip.address.includes(':') ? `[${vip.address}]` : vip.address);
  return `${endpoint.tls ? 'https' : 'http'}://${authority}:${endpoint.port}${endpoint.path}`;
}

export function vipOf(
  { cluster, deployed }: Omit<ContextInput, 'identity'>,
  component: string,
  audience: Audience,
): string {
  const endpoints = contributionsOf('endpoint', cluster, deployed).filter((each) => each.component === component);
  return vipFor(cluster, { service: component, audiences: endpoints.flatMap(({ vips }) => vips) }, audience);
}

function required<T>(value: T | undefined, what: string): T {
  if (value !== undefined) return value;
  throw new HastackError({
    code: 'spec-invalid',
    message: `the cluster lacks ${what}`,
    hint: 'run `hastack check` on the spec; it says which line is missing',
  });
}
