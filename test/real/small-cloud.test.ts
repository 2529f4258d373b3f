// The cloud of `npm test`: deployed from nothing, then operated while the resident tenant uses it. The tests run in order.
// Single steps on running twins of specs/small-cloud.yaml:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/small-cloud.test.ts -t 'verify|tenant'
import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { checkCloudContract } from '../support/cloud-contract.ts';
import { applyAgain, growCourse, removeProject, verify } from './support/cloud-steps.ts';
import { MINUTES } from './support/lab-tools.ts';
import { restoreSteps } from './support/restore-steps.ts';
import { secondQemuFailsStatus } from './support/second-qemu.ts';
import { whileDamaged } from './support/tenant/damage.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { TestCloud } from './support/test-cloud.ts';
import { apiOf } from './support/twin-cloud.ts';

describe('a small cloud in use', { timeout: 40 * MINUTES }, () => {
  let cloud: TestCloud;

  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(new URL('specs/small-cloud.yaml', import.meta.url), 'utf8'));
    await cloud.up();
  }, 45 * MINUTES);
  afterAll(async () => cloud.close());

  it('the first apply succeeds in one run', async () => {
    await cloud.hastack('apply');
  });
  it('the tenant moves in', async () => moveIn(await cloud.lab()));
  it('verify passes', async () => verify(cloud));
  it('a second QEMU of an instance fails status until it is killed', async () => secondQemuFailsStatus(cloud));
  describe('restoring a cloud that has changed', () => restoreSteps(() => cloud, 'short'));
  it('a course grows and keeps its students', async () => growCourse(cloud));
  it('a project is removed with its instance and network', async () => removeProject(cloud, 'p1'));
  it('a second apply changes nothing', async () => applyAgain(cloud));

  it("a failed TLS connection does not break a Python service's other connections", async () => {
    const program = await readFile(new URL('support/tls-after-failure.py', import.meta.url), 'utf8');
    const result = await consoleRun(await cloud.lab(), 'srv2', { text: `python3 <<'END'\n${program}END`, timeout: 60 });
    expect(result).toMatchObject({ code: 0, stdout: 'SSLWantReadError\n' });
  });

  it('the services keep the contract that the fake cloud is tested against', async () => {
    const { client, login } = await apiOf(await cloud.lab());
    expect(await checkCloudContract({ client, admin: login })).toContain('stack');
  });

  it('the tenant is intact', async () => assertTenantIntact(await cloud.lab()));

  it('negative control: a lost record, another boot id and a changed object are reported', async () => {
    const lab = await cloud.lab();
    const report = await whileDamaged(lab, async () => assertTenantIntact(lab).catch(String));
    expect(report).toContain('server from-volume: /dev/vdb lost 1 of');
    expect(report).toContain('server from-image: the guest rebooted');
    expect(report).toContain('volume archive: name was "archive", is "damaged"');
  });
});
