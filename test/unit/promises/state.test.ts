// What earlier versions stored opens whole: the same secrets, the same authority, a backup that brings them back.
// Each folder holds the state directory of a cluster of twins that this version deployed, and a backup without its
// databases; secrets.sha256 is what its own code read there.
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { fakeWorld } from '../../../src/cli/fake-world.ts';
import { runCli } from '../../../src/cli/run.ts';
import { COMPONENTS } from '../../../src/components/registry.gen.ts';
import { leafFacts } from '../../../src/lib/certificate-facts.ts';
import { parseRing } from '../../../src/lib/key-ring.ts';
import { systemRandom } from '../../../src/lib/system-random.ts';
import { clusterComponents } from '../../../src/run/desired.ts';
import { WHAT_IS_DUE, ensureIdentity } from '../../../src/run/identity/identity.ts';
import { requireCluster } from '../../../src/spec/check.ts';
import { loadSpec } from '../../../src/spec/load.ts';
import { keptRingShape } from '../../../src/store/ring-shape.ts';
import { openSecrets } from '../../../src/store/secrets.ts';
import type { Secrets } from '../../../src/store/secrets.ts';
import { PROMISES, promisingVersions } from '../../support/surface.ts';

vi.setConfig({ testTimeout: 60_000 });

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-promises-'));
  folders.push(folder);
  return folder;
}

const opened = async (root: string): Promise<Secrets> =>
  openSecrets({
    secrets: join(root, 'secrets.yaml'),
    identity: join(root, 'identity.txt'),
    recipients: [],
    random: systemRandom,
  });

const sums = (secrets: Secrets, names: readonly string[]): readonly string[] =>
  names.map((name) => `${createHash('sha256').update(secrets.get(name)).digest('hex')}  ${name}`);

describe.each(promisingVersions())('what %s stored', (version) => {
  const stored = join(PROMISES, version);
  const expected = readFileSync(join(stored, 'secrets.sha256'), 'utf8').trimEnd().split('\n');
  const names = expected.map((line) => line.slice(66));

  async function restored(): Promise<string> {
    const root = scratch();
    const words = ['restore', '--only', 'state', '--from', join(stored, 'backup')];
    const options = ['--identity', join(stored, 'state', 'identity.txt'), '--state', root];
    const world = fakeWorld({
      files: { ...fakeWorld().files, readIfThere: async (path) => readFileSync(path, 'utf8') },
    });
    const spec = join(stored, 'cluster.yaml');
    expect([await runCli([...words, ...options, spec], world), world.printed.err]).toEqual([0, '']);
    return root;
  }

  it('is read, and not written again', async () => {
    const root = scratch();
    cpSync(join(stored, 'state'), root, { recursive: true });
    const before = readFileSync(join(root, 'secrets.yaml'), 'utf8');
    expect(sums(await opened(root), names)).toEqual(expected);
    expect(readFileSync(join(root, 'secrets.yaml'), 'utf8')).toBe(before);
  });

  it('has journals that are listed and read', async () => {
    const ask = async (...words: readonly string[]) => {
      const world = fakeWorld();
      expect(await runCli(['runs', ...words, '--json', '--state', join(stored, 'state')], world)).toBe(0);
      return JSON.parse(world.printed.out) as { readonly runs: readonly { readonly id: string }[] };
    };
    const { runs } = await ask('--all');
    expect(runs.map(({ id }) => `${id}.jsonl`)).toEqual(
      readdirSync(join(stored, 'state/runs')).toSorted().toReversed(),
    );
    for (const { id } of runs) expect(await ask('show', id)).toMatchObject({ id, damaged: 0 });
  });

  it('comes back from its backup', async () => {
    const root = await restored();
    expect(sums(await opened(root), names)).toEqual(expected);
  });

  it('is what a deployment goes on with: nothing is made anew', async () => {
    const root = scratch();
    cpSync(join(stored, 'state'), root, { recursive: true });
    const cluster = requireCluster(await loadSpec(join(stored, 'cluster.yaml')));
    const keeper = await opened(root);
    const manifest = JSON.parse(readFileSync(join(stored, 'backup/manifest.json'), 'utf8')) as { finishedAt: string };
    const clock = { now: () => Date.parse(manifest.finishedAt) };
    const deployed = clusterComponents(cluster, COMPONENTS);
    const { secrets } = await ensureIdentity({ cluster, deployed, keeper, clock, renew: WHAT_IS_DUE });
    expect(sums(keeper, names)).toEqual(expected);
    if (!names.includes('keystone/fernet/0')) return;
    // What were two secrets there is one today.
    const { keys } = parseRing(secrets.get('keystone/fernet-keys') ?? '');
    expect(keys.map(({ key }) => key)).toEqual([keeper.get('keystone/fernet/0'), keeper.get('keystone/fernet/1')]);
  });

  it('has an authority that is renewed before its end, with its own key', async () => {
    const root = scratch();
    cpSync(join(stored, 'state'), root, { recursive: true });
    const cluster = requireCluster(await loadSpec(join(stored, 'cluster.yaml')));
    const keeper = await opened(root);
    const key = keeper.get('ca/key');
    const first = leafFacts(keeper.get('ca/certificate')).notAfter;
    const clock = { now: () => first - 1000 * 86_400_000 };
    const deployed = clusterComponents(cluster, COMPONENTS);
    const { caCertificate } = await ensureIdentity({ cluster, deployed, keeper, clock, renew: WHAT_IS_DUE });
    expect(leafFacts(caCertificate).notAfter).toBeGreaterThan(first);
    expect(keeper.get('ca/key')).toBe(key);
  });
});

it("reads the shape of Swift's rings that 5437aca7 stored", () => {
  expect(keptRingShape(join(PROMISES, '5437aca7', 'state'))).toEqual({ replicas: 3, partitionPower: 8 });
});
