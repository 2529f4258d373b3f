// Format 1 of scheduled backups stays readable: its disks have the checksums that Ceph gave, and its control plane restores.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { PROMISES } from '../../support/surface.ts';

const FIXTURE = join(PROMISES, 'scheduled-backups-1');
const CLUSTER = join(PROMISES, '79f3b233');
const work = mkdtempSync(join(tmpdir(), 'hastack-promises-'));
afterAll(() => rmSync(work, { recursive: true }));

describe.skipIf(spawnSync('restic', ['version']).status !== 0)('a repository of format 1', { timeout: 120_000 }, () => {
  it('gives back a full and an incremental backup', () => {
    const env = { ...process.env, PYTHONPATH: join(PROMISES, '../../../src/components/backups/programs') };
    const words = ['-B', join(PROMISES, 'read-disks.py'), FIXTURE, work];
    const sums = execFileSync('python3', words, { env, encoding: 'utf8' });
    expect(sums).toBe(readFileSync(join(FIXTURE, 'disks.sha256'), 'utf8'));
  });

  it("gives back the operator's state", async () => {
    const repository = ['-r', join(FIXTURE, 'repository'), '-p', join(FIXTURE, 'key'), '--no-lock', '--no-cache'];
    execFileSync('restic', [...repository, 'restore', 'latest', '--tag=kind=control-plane', `--target=${work}/out`]);
    const world = fakeWorld({
      files: { ...fakeWorld().files, readIfThere: async (path) => readFileSync(path, 'utf8') },
    });
    const words = ['restore', '--only', 'state', '--from', `${work}/out`, '--state', `${work}/state`];
    const identity = ['--identity', join(CLUSTER, 'state/identity.txt')];
    const code = await runCli([...words, ...identity, join(CLUSTER, 'cluster.yaml')], world);
    expect([code, world.printed.err]).toEqual([0, '']);
    expect(readFileSync(`${work}/state/secrets.yaml`)).toEqual(readFileSync(join(CLUSTER, 'state/secrets.yaml')));
  });
});
