// The NFS or GlusterFS server behind Glance or Cinder: which failure element it is, and which network leads to it.
// A server that is a host of the cluster fails as that host. Pure.
import { contains, parseAddress, parseCidr } from '../../lib/cidr.ts';
import { NETWORK_USES } from '../../model/cluster.ts';
import type { Cluster, Host, NetworkUse } from '../../model/cluster.ts';
import { atLeast } from '../../model/failure.ts';
import type { FailureRule, PlacedRule } from '../../model/failure.ts';
import { placed, textOption } from './context.ts';
import type { RuleContext } from './context.ts';

export function fileServer(ctx: RuleContext, named: Pick<PlacedRule, 'id' | 'title'>, store: string): PlacedRule {
  const { cluster, service } = ctx;
  const server = serverName(cluster, service) ?? '';
  const host = hostAt(cluster, server);
  const use = useTowardsServer(cluster, service);
  const common: FailureRule = {
    needs: atLeast(1),
    passive: true,
    uses: [use ?? 'storage'],
    interruption: {},
    improve: `one ${store} server is one thing that fails: use ceph, or make the server a pair of its own`,
  };
  const rule = placed(ctx, named, common);
  if (host !== undefined) return { ...rule, hosts: [host.name] };
  const externals = [isSecondNfsServer(ctx) ? 'nfs-volumes' : store];
  if (use === undefined) return { ...rule, externals, hosts: [], needs: atLeast(0) };
  // Its clients stand in for the server, so that it is lost with its whole network and with nothing else.
  return {
    ...rule,
    externals,
    survives: ['host-power', 'host-isolated', 'nic-cut', 'disk-failed'],
    whenAllLost: `the network ${cluster.uses[use] ?? use}, which leads to ${server}, is down`,
  };
}

/** A use of the network that contains the server's address. Undefined for a DNS name or a routed address. */
export function useTowardsServer(cluster: Cluster, service: string): NetworkUse | undefined {
  const address = parseAddress(serverName(cluster, service) ?? '');
  if (address === undefined) return undefined;
  const network = cluster.networks.find(({ cidr, zone }) => {
    const range = parseCidr(cidr);
    return zone !== 'edge' && range !== undefined && contains(range, address);
  });
  return network === undefined ? undefined : NETWORK_USES.find((use) => cluster.uses[use] === network.name);
}

function hostAt({ hosts }: Cluster, server: string): Host | undefined {
  return hosts.find(({ name, addresses }) => name === server || Object.values(addresses).includes(server));
}

function isSecondNfsServer({ cluster, service }: RuleContext): boolean {
  if (service !== 'cinder' || cluster.services['glance']?.['store'] !== 'nfs') return false;
  const images = serverName(cluster, 'glance') ?? '';
  return hostAt(cluster, images) === undefined && images.toLowerCase() !== serverName(cluster, 'cinder')?.toLowerCase();
}

/** `nas` of `nas:/export`, `fd00::5` of `[fd00::5]:/export`. */
function serverName({ services }: Cluster, service: string): string | undefined {
  const options = services[service] ?? {};
  if (options['store'] !== 'nfs' && options['store'] !== 'glusterfs') return undefined;
  const [, bracketed, plain] = /^(?:\[([^\]]+)\]|([^:]+))/.exec(textOption({ options }, 'server') ?? '') ?? [];
  return bracketed ?? plain;
}
