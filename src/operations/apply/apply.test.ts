// What `apply` checks again under the lock, on hosts in memory.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { clusterOf } from '../../../test/support/srv1-deployment.ts';
import { checkReachable } from '../../engine/connect.ts';
import { fakeClock } from '../../lib/fake-clock.ts';
import { systemRandom } from '../../lib/system-random.ts';
import type { Script } from '../../model/resource.ts';
import { FakeTransport } from '../../remote/fake.ts';
import { applyPhase } from './apply.ts';
import { withRun } from '../../run/run.ts';
import type { Run } from '../../run/run.ts';

it('interrupts no network when a controller has failed while the operator read the plan', async () => {
  const cluster = clusterOf(readFileSync('test/real/specs/bonds.yaml', 'utf8'));
  const names = cluster.hosts.map(({ name }) => name);
  const [drained = ''] = names;
  const stateRoot = mkdtempSync(join(tmpdir(), 'hastack-apply-'));
  onTestFinished(() => rmSync(stateRoot, { recursive: true }));
  let isDown = false;
  const answer = ({ text }: Script) => {
    if (isDown && text.includes('may-disconnect')) return { code: 1, stdout: '', stderr: 'another controller is down' };
    const note = `/var/lib/hastack/out-of-use/${drained}:2026-01-01T00:00:00Z anna@desk\n`;
    const lock = /echo (taken|renewed|released)/.exec(text)?.[1];
    return { code: 0, stdout: lock ?? (text.includes('out-of-use') ? note : ''), stderr: '' };
  };
  const transport = new FakeTransport(new Map(names.map((name) => [name, answer])));
  const input = { cluster, command: 'apply', stateRoot, clock: fakeClock(), random: systemRandom, transport };
  const act = async (run: Run) => {
    const connections = await checkReachable(run.engine, names);
    onTestFinished(async () => connections.close());
    const components = run.desired.components.filter(({ id }) => id === 'host-network');
    const check = (): void => void (isDown = true);
    return applyPhase({ ...run, desired: { ...run.desired, components } }, connections, { check });
  };
  await expect(withRun({ ...input, limit: [drained], emit: () => undefined }, act, { begins: true })).rejects.toThrow(
    `the network of ${drained} cannot be interrupted now: another controller is down`,
  );
  expect(isDown).toBe(true);
});
