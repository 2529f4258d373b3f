// `hastack upgrade` to the real code of 2026.1, from Debian testing (forky), on the twins `upgrade-forky` of specs/twins.json.
// It passes only while forky has Nova 33, Neutron 28, Cinder 28, Placement 15 and Heat 26. The steps run in order.
//   HASTACK_DEPLOY=upgrade-forky npm run real -- test/real/upgrade-forky.test.ts --bail 1
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { shown } from './support/backup-twins.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS, json, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { loadState } from './support/tenant/state.ts';
import { UPGRADE, killedAt } from './support/upgrades.ts';

const HOSTS = ['ctl1', 'ctl2', 'cmp1', 'cmp2'];

describe.skipIf(TWINS === undefined)('an upgrade to the real 2026.1', { timeout: 90 * MINUTES }, () => {
  it('step 1: upgrades the controllers and one compute host', async () => {
    await moveIn(await labOf(SPEC), [
      'shared-image',
      'server-snapshot',
      'from-image',
      'from-image-port',
      'from-image-ip',
    ]);
    const keyring = join(dirname(SPEC), 'debian.gpg');
    await writeFile(keyring, await on('db1', 'base64 /usr/share/keyrings/debian-archive-keyring.gpg'), 'base64');
    const { stdout: key } = await run('gpg', ['--no-default-keyring', '--keyring', keyring, '--export', '--armor']);
    await writeFile(join(dirname(SPEC), 'debian.asc'), key);
    // A snapshot of forky from the time of 2026.1 has expired by now.
    for (const host of HOSTS)
      await on(host, `echo 'Acquire::Check-Valid-Until "false";' >/etc/apt/apt.conf.d/02snapshot`);
    const archive = "apt: { openstack: { mirror: 'http://deb.debian.org/debian', suites: [forky], key: debian.asc, except: [db1] } }"; // prettier-ignore
    await writeFile(SPEC, (await readFile(SPEC, 'utf8')).replace('release: epoxy', `release: gazpacho\npreview: true\n${archive}`)); // prettier-ignore
    await killedAt('cmp2: the others are healthy', 0);
    expect(JSON.stringify(await json('status'))).toMatch(/"gazpacho; finish with.*"epoxy; finish with/);
  });

  it('step 2: boots instances on both releases, and migrates one from the old to the new', async () => {
    const lab = await labOf(SPEC);
    const admin = stockClient(lab, undefined, ['--os-compute-api-version=2.74']);
    onTestFinished(() => admin.close());
    const { ids } = (await loadState(lab)) ?? {};
    await admin.run('flavor create --ram 128 --disk 1 mixed');
    const create = `server create --image ${ids?.['private-image']} --flavor mixed --network ${ids?.['home']}`;
    for (const host of ['cmp1', 'cmp2']) await admin.run(`${create} --host ${host} on-${host}`);
    for (const host of ['cmp1', 'cmp2']) await admin.wait(`server show on-${host}`, 'ACTIVE');
    await admin.run('server migrate --live-migration on-cmp2');
    expect(await admin.wait('server show on-cmp2', 'ACTIVE')).toMatchObject({ 'OS-EXT-SRV-ATTR:host': 'cmp1' });
    await admin.run('server delete --wait on-cmp1 on-cmp2');
    await admin.run('flavor delete mixed');
  });

  it("step 3: finishes, and the tenant's guest has never rebooted", async () => {
    await shown(...UPGRADE);
    for (const host of HOSTS) expect(await on(host, 'dpkg-query -W python3-nova')).toContain('2:33.');
    await shown('plan', '--detailed-exitcode', '--lab');
    await shown('verify', '--lab');
    await assertTenantIntact(await labOf(SPEC));
  });
});
