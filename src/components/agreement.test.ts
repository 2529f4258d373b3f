// Components that share a host agree about it: whatever two of them declare there is the same, or each deployment would
// undo what the last one did. Tried where every host does everything.
import { describe, expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { cloudCluster } from '../../test/support/sample-cluster.ts';
import type { Cluster } from '../model/cluster.ts';
import { clusterComponents, desiredState } from '../run/desired.ts';
import { COMPONENTS } from './registry.gen.ts';

const { services, hosts, availability } = cloudCluster();
const CLOUDS: readonly (readonly [string, Partial<Cluster>])[] = [
  ['with OVN', {}],
  ['with routers of Neutron', { services: { ...services, neutron: { backend: 'ovs' } } }],
  ['with Ceph', { services: { ...services, ceph: { devices: { empty: true } }, etcd: {}, heat: {}, horizon: {} } }],
  [
    'with Pacemaker',
    {
      availability: { ...availability, engine: 'pacemaker' },
      services: { ...services, 'instance-ha': {}, pacemaker: {} },
    },
  ],
];

describe.each(CLOUDS)('on one host, %s', (_title, changes) => {
  const everything = hosts.slice(0, 3).map((host) => ({
    ...host,
    roles: ['control', 'network', 'storage', 'compute'] as const,
  }));
  const cluster = cloudCluster({ hosts: everything, ...changes });
  const deployed = clusterComponents(cluster, COMPONENTS);
  const { components } = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));

  it.each(everything.map(({ name }) => name))('%s', (host) => {
    const declared = new Map<string, unknown>();
    const steps = components.flatMap((component) => component.steps);
    for (const { id, desired } of steps.flatMap((step) =>
      step.on === 'each' ? (step.resources.get(host) ?? []) : [],
    )) {
      if (declared.has(id)) expect(desired, id).toEqual(declared.get(id));
      declared.set(id, desired);
    }
    expect(declared.size).toBeGreaterThan(100);
  });
});
