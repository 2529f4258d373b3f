// Where cluster-wide things are done.
import { expect, it } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { clusterComponents, desiredState } from './desired.ts';

it('sets a service up on a host that has the database', () => {
  const { services } = sampleCluster();
  const cluster = sampleCluster({ services: { ...services, galera: { ...services['galera'], hosts: ['ctl3'] } } });
  const deployed = clusterComponents(cluster, COMPONENTS);
  const { components } = desiredState(cluster, deployed, fakeIdentity(cluster, deployed));
  const step = components.find(({ id }) => id === 'keystone')?.steps.find(({ on }) => on === 'one');
  expect(step).toMatchObject({ candidates: ['ctl3', 'ctl1', 'ctl2'] });
});
