// Every file that hastack would write for a cluster, as the audit takes them: a directory per host, secrets replaced by
// their names. Pure; touches no host.
import { COMPONENTS } from '../../components/registry.gen.ts';
import type { Cluster, Host } from '../../model/cluster.ts';
import type { Resource } from '../../model/resource.ts';
import type { FileDesired } from '../../resources/file.ts';
import type { SourceFile } from '../../sources/source-file.ts';
import { hostContext } from '../../run/context.ts';
import type { ContextInput, Deployed } from '../../run/context.ts';
import { clusterComponents } from '../../run/desired.ts';
import { placeholderIdentity } from '../../run/identity/placeholder-identity.ts';

/** Versions of what Debian 13 has, which the files themselves do not tell. */
export const DEBIAN_VERSIONS = {
  rabbitmq: '4.0',
  keepalived: '2.3',
  haproxy: '3.0',
  mariadb: '11.8',
  pacemaker: '3.0',
};

/** Hosts that are written alike differ in names and addresses only: as many of each kind are enough to compare. */
const MOST_ALIKE = 10;

export interface RenderedFiles {
  readonly files: readonly SourceFile[];
  /** Hosts that were left out, because enough others are written like them. */
  readonly leftOut: number;
}

export function renderedFiles(cluster: Cluster): RenderedFiles {
  const deployed = clusterComponents(cluster, COMPONENTS);
  const input: ContextInput = { cluster, deployed, identity: placeholderIdentity(cluster, deployed) };
  const hosts = sampleOf(cluster, deployed);
  const files = hosts.flatMap((host) =>
    deployed
      .filter((each) => each.hosts.includes(host))
      .flatMap(({ component }) => component.steps)
      .flatMap((step) => (step.on === 'each' ? step.resources(hostContext(input, host)) : []))
      .flatMap((resource) => fileOf(host.name, resource)),
  );
  return { files, leftOut: cluster.hosts.length - hosts.length };
}

/**
 * Whoever the spec names one by one (for a VIP, in options, in overrides) has a part of its own and is always taken.
 * `hosts` of a service says where it runs, which its components tell already.
 */
function sampleOf(cluster: Cluster, deployed: readonly Deployed[]): readonly Host[] {
  const kindOf = hostKinds(cluster, deployed);
  const options = Object.values(cluster.services).map((each) => ({ ...each, hosts: undefined }));
  const named = new Set(textsIn([cluster.vips, options, Object.keys(cluster.overrides.hosts)]));
  const counts = new Map<string, number>();
  return cluster.hosts.filter((host) => {
    const kind = kindOf(host);
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return count <= MOST_ALIKE || named.has(host.name);
  });
}

/** Hosts with the same key get the same files, but for names and addresses. */
export function hostKinds(cluster: Cluster, deployed: readonly Deployed[]): (host: Host) => string {
  const components = new Map<string, string[]>(cluster.hosts.map(({ name }) => [name, []]));
  for (const { component, hosts } of deployed) for (const { name } of hosts) components.get(name)?.push(component.id);
  return (host) => {
    const { name, addresses, bmc } = host;
    const like = { ...host, name: '', domains: {}, sshAddress: '', addresses: Object.keys(addresses), bmc: bmc?.kind };
    return JSON.stringify([like, components.get(name)]);
  };
}

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

export function fileOf(host: string, resource: Resource): readonly SourceFile[] {
  if (resource.kind !== 'file') return [];
  const desired = resource.desired as FileDesired;
  if (desired.type !== 'file') return [];
  const path = `${host}${desired.path}`;
  return [{ path, location: `/${path}`, text: desired.content, mode: Number.parseInt(desired.mode, 8) }];
}
