// `simulate` runs on every example spec that a released version shipped, also on those that cannot be deployed today.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { PROMISES, promisingVersions } from '../../support/surface.ts';

vi.setConfig({ testTimeout: 60_000 });

const examples = promisingVersions().flatMap((version) =>
  readdirSync(join(PROMISES, version, 'examples')).map((name) => join(version, 'examples', name)),
);

it.each(examples)('simulate predicts %s', async (example) => {
  const world = fakeWorld();
  const code = await runCli(['simulate', join(PROMISES, example), '--json'], world);
  expect([0, 1]).toContain(code);
  expect(JSON.parse(world.printed.out)).toHaveProperty('brokenPromises');
});

it('simulate warns of what blocks deployment', async () => {
  const world = fakeWorld();
  await runCli(['simulate', join(PROMISES, 'e7c6cf1/examples/ceph.yaml')], world);
  expect(world.printed.err).toMatch(/ceph\.yaml:4:1: blocks deployment: Ceph is named without devices/);
});
