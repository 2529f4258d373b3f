// Installs the limits on tenants that services have no option for: tenant_limits/. Each service gets its own copy of the
// package, so that it restarts only for its own changes and can run on any host.
import init from '#programs/oslo/tenant_limits/__init__.py';
import space from '#programs/oslo/tenant_limits/space.py';
import urls from '#programs/oslo/tenant_limits/urls.py';
import { outermost, parseAddress } from '../../lib/cidr.ts';
import { amphoraNetwork, hasAmphorae } from '../../model/amphora.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { file } from '../../resources/file.ts';
import { balancedVips, portsAtVip } from '../shared/vips.ts';

const SITE = '/usr/lib/python3/dist-packages';
const SHARED = { space, urls };

export interface Api {
  readonly address: string;
  readonly port: number;
}

export interface TenantLimits {
  readonly service: string;
  /** The text of tenant_limits/SERVICE.py. */
  readonly program: string;
  readonly uses: readonly (keyof typeof SHARED)[];
  readonly notifies: readonly string[];
  /** What tenants' URLs may name besides the public APIs. */
  readonly apis?: readonly Api[];
}

export function tenantLimits(ctx: HostContext, limits: TenantLimits): readonly Resource[] {
  const { service, program, uses, notifies, apis = [] } = limits;
  const name = `hastack_${service}_limits`;
  const modules = {
    __init__: init,
    ...Object.fromEntries(uses.map((each) => [each, SHARED[each]])),
    [service]: program,
  };
  return [
    ...(uses.includes('urls') ? [file({ path: `${SITE}/${name}/addresses.json`, content: addresses(ctx, apis) })] : []),
    ...Object.entries(modules).map(([each, content]) =>
      file({ path: `${SITE}/${name}/${each}.py`, content, notifies }),
    ),
    // Last: from here on every Python process imports the package.
    file({ path: `${SITE}/${name}.pth`, content: `import ${name}.${service}\n`, notifies }),
  ];
}

/** Exceptions within the closed networks. With one NIC, the floating IPs are part of the management network. */
export function allowedTargets({ networks, tenantUrls }: Cluster): readonly string[] {
  return [
    ...networks.flatMap(({ floating }) => (floating ? [`${floating.first}-${floating.last}`] : [])),
    ...(tenantUrls?.allow ?? []),
  ];
}

/** For is_internal() in urls.py. */
function addresses(ctx: HostContext, apis: readonly Api[]): string {
  const { cluster } = ctx;
  const machines = [
    ...cluster.hosts.flatMap((host) =>
      [Object.values(host.addresses), host.sshAddress, host.bmc?.address ?? []].flat(),
    ),
    ...cluster.vips.map(({ address }) => address),
  ];
  const lists = {
    apis: [...publicApis(ctx), ...apis].map(({ address, port }) => [address, port]),
    machines: outermost(machines.filter((each) => parseAddress(each) !== undefined)).toSorted(),
    allow: allowedTargets(cluster),
    deny: [
      ...cluster.networks.filter(({ zone }) => zone === 'underlay').flatMap(({ cidr }) => cidr ?? []),
      ...(hasAmphorae(cluster) ? [amphoraNetwork(cluster)] : []),
      ...(cluster.tenantUrls?.deny ?? []),
    ],
  };
  const lines = Object.entries(lists).map(([key, list]) => `  "${key}": ${JSON.stringify(list)}`);
  return `{\n${lines.join(',\n')}\n}\n`;
}

function publicApis(ctx: HostContext): readonly Api[] {
  return ctx
    .contributions('endpoint')
    .filter(({ vips }) => vips.includes('public'))
    .flatMap((endpoint) =>
      balancedVips(ctx, { component: endpoint.component, vips: ['public'] }).flatMap(({ address }) =>
        portsAtVip(endpoint).map((port) => ({ address, port })),
      ),
    );
}
