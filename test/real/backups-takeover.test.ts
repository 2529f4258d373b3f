// Scheduled backups that 0.2.0 has written restore after a takeover, and later ones build on them. The steps run in order.
//   HASTACK_DEPLOY=backups-takeover npm run real -- test/real/backups-takeover.test.ts --bail 1
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { RESTIC, checksum, job, leftInCeph, serveRepository, shown } from './support/backup-twins.ts';
import { earlierRelease } from './support/earlier-release.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { loadState } from './support/tenant/state.ts';
import { assertTenantIntact, moveIn, tenantClient } from './support/tenant/tenant.ts';

const VOLUMES = ['root', 'data', 'archive'];
const SUMS = join(dirname(SPEC), 'sums.json');

describe.skipIf(TWINS === undefined)('scheduled backups of 0.2.0', { timeout: 30 * MINUTES }, () => {
  it('step 1: are written by that release', async () => {
    await serveRepository();
    await moveIn(await labOf(SPEC));
    await run(await earlierRelease('5437aca7', dirname(SPEC)), ['backups', 'run', '--lab', SPEC]);
    expect(await formats()).toEqual(['format=1']);
    await writeFile(SUMS, JSON.stringify(await sumsOfSnapshots()));
  });

  it('step 2: are taken over with their cloud', async () => {
    await shown('apply', '--lab', '--yes');
    await shown('plan', '--detailed-exitcode', '--lab');
    await assertTenantIntact(await labOf(SPEC));
  });

  it('step 3: restore byte for byte, and boot', async () => {
    expect(await formats()).toEqual(['format=1']);
    expect(await sumsOfRestores()).toEqual(JSON.parse(await readFile(SUMS, 'utf8')));
    await job('prove', '--instance', 'from-image');
  });

  it('step 4: are the base of the next ones', async () => {
    await job('run');
    expect(await formats()).toEqual(['format=1', 'format=2']);
    const id = (await loadState(await labOf(SPEC)))?.ids['from-volume'];
    const manifest: unknown = JSON.parse(await on('srv1', `${RESTIC} dump --tag subject=${id} latest ${id}.json`));
    expect(manifest).toHaveProperty('disks.0.layers.length', 2);
    expect(await sumsOfRestores()).toEqual(await sumsOfSnapshots());
    await assertTenantIntact(await labOf(SPEC));
  });
});

async function formats(): Promise<readonly string[]> {
  return [...new Set((await on('srv1', `${RESTIC} snapshots --json`)).match(/format=\d+/g))].toSorted();
}

async function sumsOfSnapshots(): Promise<readonly string[]> {
  const { ids = {} } = (await loadState(await labOf(SPEC))) ?? {};
  const snapshots = await leftInCeph();
  return Promise.all(
    VOLUMES.map(async (name) => checksum(snapshots.find((each) => each.includes(`${ids[name]}@`)) ?? name)),
  );
}

/** It deletes the copies again. */
async function sumsOfRestores(): Promise<readonly string[]> {
  const tenant = tenantClient(await labOf(SPEC));
  onTestFinished(() => tenant.close());
  const sums: string[] = [];
  for (const name of VOLUMES) {
    const id = (await job('restore', '--volume', name)).restored?.[0]?.id;
    sums.push(await checksum(`volumes/volume-${id}`));
    await tenant.run(`volume delete ${id}`);
  }
  return sums;
}
