// Day-two operations on three servers while the resident tenant uses them. The tests run in order.
// HASTACK_DEPLOYED_BY (`last`, a commit or PATH/hastack) deploys with an earlier release, which this one then takes over.
// Single steps on running twins of specs/three-servers.yaml:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/three-servers.test.ts -t 'rotate|backup|tenant'
import { readFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { accounts, applyAgain, endCourse, growCourse, verify } from './support/cloud-steps.ts';
import { earlierRelease } from './support/earlier-release.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { TWINS } from './support/running-twins.ts';
import { BOOT_ID_FILE } from './support/tenant/records.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { TestCloud } from './support/test-cloud.ts';

const EARLIER = process.env['HASTACK_DEPLOYED_BY'] || undefined;

describe('three servers in use', { timeout: 60 * MINUTES }, () => {
  let cloud: TestCloud;
  let program: string | undefined;

  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(new URL('specs/three-servers.yaml', import.meta.url), 'utf8'));
    if (EARLIER !== undefined && TWINS === undefined) program = await earlierRelease(EARLIER, dirname(cloud.original));
    await cloud.up(program);
  }, 45 * MINUTES);
  afterAll(async () => cloud.close());

  it.runIf(TWINS === undefined)('deploy', async () => {
    // The first apply of 79f3b233 creates instances before their hosts are mapped to a cell, and has to be repeated.
    for (let retries = EARLIER === undefined ? 0 : 3; ; retries--) {
      try {
        await cloud.hastack('apply', { program });
        return;
      } catch (error) {
        if (retries === 0) throw error;
        await systemClock.sleep(MINUTES);
      }
    }
  });

  // The services of 79f3b233 sometimes lose a request to each other; a second attempt creates what is missing.
  it('the tenant moves in', { retry: EARLIER === undefined ? 0 : 2 }, async () => moveIn(await cloud.lab()));

  it.runIf(EARLIER !== undefined || TWINS !== undefined)('takeover keeps all accounts and guests', async () => {
    const before = await accounts(cloud);
    await cloud.hastack('apply');
    expect(await accounts(cloud)).toEqual(expect.arrayContaining(before));
    await assertTenantIntact(await cloud.lab());
  });

  it('apply refuses to drop hosts with instances and OSDs', async () => {
    const renamed = cloud.withEdit((text) => text.replaceAll(/^ {2}srv([23]):/gm, '  new$1:'), 'apply --yes');
    await expect(renamed).rejects.toThrow(/srv3 is no longer in the spec but still has 1 OSD.*still has \d+ instance/s);
  });

  it('a second apply changes nothing', async () => applyAgain(cloud));
  it('verify passes', async () => verify(cloud));
  it('verify --clean succeeds', async () => {
    await cloud.hastack('verify --clean');
  });

  it('a drill boots instances and reaches them', async () => {
    const output = await cloud.hastack('drill --yes --json', { after: ['nova-conductor-killed'], exitCodes: [1] });
    const [drill] = (JSON.parse(output) as Partial<DrillReport>).drills ?? expect.unreachable(output);
    say(`${drill?.verdict}: ${drill?.reason}`);
    // Inconclusive means that this machine was too busy to measure durations.
    expect(['pass', 'inconclusive'], drill?.reason).toContain(drill?.verdict);
    const { requests = 0, failed = 0 } = drill?.probes.find(({ name }) => name === 'instance-ping') ?? {};
    expect(requests).toBeGreaterThan(failed);
    expect(drill?.healSeconds).not.toBeNull();
  });

  it('a course grows and keeps its students', async () => growCourse(cloud));
  it('a course ends and only its students are removed', async () => endCourse(cloud));
  it('rotate makes libvirtd serve a new certificate', async () => {
    const script = 'openssl s_client -connect 10.10.1.13:16514 </dev/null 2>/dev/null | openssl x509 -noout -serial';
    const serial = async (): Promise<string> => (await consoleRun(await cloud.lab(), 'srv3', script)).stdout;
    const before = await serial();
    await cloud.hastack('rotate --yes');
    const after = await serial();
    expect([before, after]).toEqual([expect.stringMatching(/^serial=/), expect.stringMatching(/^serial=/)]);
    expect(after).not.toBe(before);
  });
  it('backup can be restored', async () => {
    await cloud.hastack('backup --verify');
  });

  it('maintenance reboots every host', { timeout: 120 * MINUTES }, async () => {
    const lab = await cloud.lab();
    const bootIds = async (): Promise<string[]> =>
      Promise.all(
        lab.cluster.hosts.map(async ({ name }) => (await consoleRun(lab, name, `cat ${BOOT_ID_FILE}`)).stdout),
      );
    const before = await bootIds();
    await cloud.hastack('maintenance --reboot --yes all');
    expect((await bootIds()).filter((id) => id === '' || before.includes(id))).toEqual([]);
  });

  it('the tenant is intact', async () => assertTenantIntact(await cloud.lab()));
});
