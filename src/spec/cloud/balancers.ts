// The load balancers of a project → wanted objects: each load balancer, its listeners and its floating IP, with the
// defaults filled in and values as Octavia spells them. Pure.
import { keyOf, listenerName, memberText } from '../../model/cloud-objects.ts';
import type { CloudObject, Fields } from '../../model/cloud-objects.ts';
import { parseAddress } from '../addresses.ts';
import { entriesOf, withoutUndefined } from '../lookup.ts';
import type { SpecPath } from '../positions.ts';
import type { BalancerSpec, ListenerSpec } from '../schema/cloud-balancers.ts';
import type { ProjectSpec } from './courses.ts';

type Unplaced = CloudObject & { readonly path: SpecPath };

/** Seconds. Octavia's udp_connect_min_interval_health_monitor. */
export const SHORTEST_UDP_INTERVAL = 3;

export function balancerObjects(project: string, at: SpecPath, all: ProjectSpec['loadBalancers']): readonly Unplaced[] {
  return entriesOf(all).flatMap(([name, balancer]): readonly Unplaced[] => {
    const { network, address, provider = 'ovn', floatingIp, floatingAddress, listeners } = balancer;
    const [key, path] = [`${project}/${keyOf(name)}`, [...at, 'loadBalancers', name]];
    return [
      { kind: 'load balancer', key, path, fields: withoutUndefined({ status: 'ACTIVE', provider, network, address }) },
      ...listeners.map((listener, index) => ({
        kind: 'listener' as const,
        key: `${key}/${listenerName(listener.protocol ?? 'tcp', listener.port)}`,
        path: [...path, 'listeners', index],
        fields: listenerFields(listener, provider),
      })),
      ...[floatingIp ?? []].flat().map((external) => ({
        kind: 'floating IP' as const,
        key: `${key}/${keyOf(external)}`,
        path: [...path, 'floatingIp'],
        fields: withoutUndefined({ associated: true, address: floatingAddress }),
      })),
    ];
  });
}

function listenerFields(listener: ListenerSpec, provider: BalancerSpec['provider']): Fields {
  const { protocol = 'tcp', port, memberPort = port, members, proxyProtocol, persistence } = listener;
  const { algorithm = provider === 'ovn' ? 'source-ip-port' : 'round-robin' } = listener;
  return {
    status: 'ACTIVE',
    poolProtocol: proxyProtocol === undefined ? constant(protocol) : { v1: 'PROXY', v2: 'PROXYV2' }[proxyProtocol],
    algorithm: constant(algorithm),
    persistence: persistence === undefined ? null : constant(persistence),
    members: members.map((member) => memberText(parseAddress(member) ?? member, memberPort)).toSorted(),
    monitor: monitorFields(listener),
  };
}

/** With the names of Octavia's API. */
function monitorFields({ protocol, monitor = true }: ListenerSpec): Fields | null {
  if (monitor === false) return null;
  const { path, interval, timeout, retries = 2 } = monitor === true ? {} : monitor;
  const connect = protocol === 'udp' ? 'UDP-CONNECT' : 'TCP';
  const request = protocol === 'https' ? 'HTTPS' : 'HTTP';
  const type = path === undefined ? connect : request;
  // A kernel answers a connection attempt at once, also on a busy member.
  const delay = interval ?? (type === 'TCP' ? 1 : SHORTEST_UDP_INTERVAL);
  const times = { delay, timeout: timeout ?? delay, max_retries: retries, max_retries_down: retries };
  return withoutUndefined({ type, url_path: path, ...times });
}

function constant(word: string): string {
  return word.toUpperCase().replaceAll('-', '_');
}
