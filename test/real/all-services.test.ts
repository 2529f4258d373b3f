// One cloud with every service and the resident tenant. The steps run in order.
//   HASTACK_DEPLOY=all-services npm run real -- test/real/all-services.test.ts --bail 1
import { describe, expect, it } from 'vitest';
import type { VerifyReport } from '../../src/operations/verify/report.ts';
import { job, serveRepository, shown } from './support/backup-twins.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS, healthy, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import { BOOT_ID_FILE } from './support/tenant/records.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';

const bootIds = async () => Promise.all(['srv1', 'srv2', 'srv3'].map(async (host) => on(host, `cat ${BOOT_ID_FILE}`)));

describe.skipIf(TWINS === undefined)('all services together', { timeout: 60 * MINUTES }, () => {
  it('step 1: take in the tenant, and match the spec', async () => {
    await moveIn(await labOf(SPEC));
    await shown('plan', '--detailed-exitcode', '--lab');
  });

  it('step 2: pass verify', async () => {
    const report = await json<VerifyReport>('verify');
    expect(report, JSON.stringify(report)).toMatchObject({ ok: true, leftBehind: [] });
    expect(report.skipped.map(({ name }) => name)).toEqual(['single-sign-on']);
  });

  it('step 3: are backed up', async () => {
    await shown('backup', '--verify', '--lab');
    await serveRepository('--listen=:8000');
    await job('run');
  });

  it('step 4: survive a reboot of each host', { timeout: 120 * MINUTES }, async () => {
    const before = await bootIds();
    await shown('maintenance', '--lab', '--yes', '--reboot', 'all');
    expect((await bootIds()).filter((id) => before.includes(id))).toEqual([]);
    await healthy();
    await assertTenantIntact(await labOf(SPEC));
  });
});
