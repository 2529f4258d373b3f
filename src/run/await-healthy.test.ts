import { expect, it, vi } from 'vitest';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import { fakeClock } from '../lib/fake-clock.ts';
import type { Session } from '../remote/transport.ts';
import { awaitHealthy } from './await-healthy.ts';
import { clusterComponents } from './desired.ts';
import type { Run } from './run.ts';

it('does not report checks that lose their connection after the deadline', async () => {
  const [cluster, clock, emit] = [sampleCluster(), fakeClock(), vi.fn()];
  const deployed = clusterComponents(cluster, COMPONENTS);
  const context = { cluster, deployed, identity: fakeIdentity(cluster, deployed) };
  const hangs = () => clock.sleep(30_000).then(() => Promise.reject(new Error('connection closed')));
  const sessions = new Map(cluster.hosts.map(({ name }) => [name, { host: name, run: hangs } as unknown as Session]));
  const run = { engine: { clock, emit }, input: {}, context } as unknown as Run;
  const outcome = awaitHealthy(run, sessions, 20).catch((error: Error) => error.message);
  await clock.advance(60_000);
  expect(await outcome).toMatch(/gave up waiting for all health checks/);
  expect(emit).not.toHaveBeenCalled();
});
