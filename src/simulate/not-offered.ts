// Why a cluster does not give a capability even when nothing fails: its service waits for something that the spec lacks, or
// has too few members. Pure.
import type { Capability } from '../model/capability.ts';
import { hostsWithRole } from '../model/cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import type { ModelCapability, ModelNode } from './model.ts';

/** The service that users ask for it. */
const GIVEN_BY: Readonly<Record<Capability, string>> = {
  identity: 'keystone',
  dashboard: 'horizon',
  images: 'glance',
  instances: 'nova',
  volumes: 'cinder',
  'disk-io': 'cinder',
  console: 'nova',
  'north-south': 'neutron',
  'east-west': 'neutron',
  orchestration: 'heat',
  'object-storage': 'swift',
  metering: 'gnocchi',
  'load-balancer': 'octavia',
  keys: 'barbican',
  'instance-survival': 'nova',
  desktops: 'desktops',
};

/** Those that need no host for instances. */
const APART: readonly Capability[] = ['identity', 'object-storage', 'metering', 'keys'];

/** Empty: it is offered, or the spec does not ask for it. */
export function whyNotOffered(
  cluster: Cluster,
  nodes: readonly ModelNode[],
  { capability, providers, closure }: Pick<ModelCapability, 'capability' | 'providers' | 'closure'>,
): readonly { readonly capability: Capability; readonly why: string }[] {
  if (capability === 'north-south' && providers.length > 0 && !cluster.networks.some(({ zone }) => zone === 'edge'))
    return [{ capability, why: 'the spec has no external network (zone: edge)' }];
  const service = GIVEN_BY[capability];
  const hosts = cluster.services[service]?.['hosts'];
  const waits = Array.isArray(hosts) && hosts.length === 0;
  const short = closure.flatMap(({ node }) => nodes[node] ?? []).find(({ members, needed }) => members.length < needed);
  if (!waits && (providers.length === 0 || short === undefined)) return [];
  if (!APART.includes(capability) && hostsWithRole(cluster, 'compute').length === 0)
    return [{ capability, why: 'no host has the role compute' }];
  return [{ capability, why: `no host runs ${waits ? service : (short?.title ?? service)}` }];
}
