// Scheduled backups of a Debian guest with the QEMU guest agent, on the twins `backups`. The steps build on each other.
//   HASTACK_DEPLOY=backups npm run real -- test/real/backups-freeze.test.ts
import { mkdtemp, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  RESTIC,
  failureOf,
  freezeStatus,
  job,
  leftInCeph,
  serveRepository,
  shown,
  withAgentKilled,
} from './support/backup-twins.ts';
import { foreignGuest } from './support/foreign-guest.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, on } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { tenantFile } from './support/tenant/state.ts';
import { tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

let admin: StockClient;
let tenant: StockClient;
let id = '';

withResidentTenant();

describe.skipIf(TWINS === undefined)('a guest with an agent', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    const lab = await labOf(SPEC);
    [admin, tenant] = [stockClient(lab), tenantClient(lab)];
    const scratch = await mkdtemp(join(dirname(SPEC), 'guest-'));
    const disk = await foreignGuest(scratch, tenantFile(lab, 'key.pub'));
    await tenant.run(`image create --disk-format raw --file ${disk} --property hw_qemu_guest_agent=yes debian`);
    await rm(scratch, { recursive: true });
    await admin.run('flavor create --ram 384 --disk 1 debian');
    id = String((await tenant.json('server create --flavor debian --image debian --network home debian'))['id']);
    await serveRepository();
    await soon('the guest agent answers', async () => on('srv2', freezeStatus(id)), 8 * MINUTES);
  }, 20 * MINUTES);

  afterAll(async () => {
    await tenant.run('server delete --wait debian');
    await tenant.run('image delete debian');
    await admin.run('flavor delete debian');
    tenant.close();
    admin.close();
  }, 5 * MINUTES);

  it('is thawed after kill -9 of the backup that froze it', async () => {
    expect(await withAgentKilled(async () => failureOf('run'), id)).toMatch(/debian: srv2: the agent was killed/);
    expect(await on('srv2', freezeStatus(id))).toContain('thawed');
    // Only the clone that the next backup of from-image builds on.
    const left = (await leftInCeph()).filter((each) => each.startsWith('vms/'));
    expect(left).toEqual([expect.stringMatching(/^vms\/hastack-backup-/)]);
  });

  it('is backed up frozen', async () => {
    await job('run');
    const text = await on('srv1', `${RESTIC} dump --tag subject=${id} latest ${id}.json`);
    const manifest = JSON.parse(text) as { readonly heldSeconds: number };
    say(`frozen for ${manifest.heldSeconds} s`);
    expect(manifest).toMatchObject({ consistency: 'frozen', note: null });
    expect(await on('srv2', freezeStatus(id))).toContain('thawed');
  });

  it('passes its proof', async () => {
    await shown('backups', 'prove', '--instance', id, '--lab');
    expect(await shown('backups', 'status', '--lab')).toMatch(/debian +instance .* frozen .* ago/);
  });
});
