// A control-plane restore after every kind of change to instances and volumes, killed once while it corrects the records.
// On twins of its own, or on running ones of specs/small-cloud.yaml (HASTACK_TWINS).
import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import { restoreSteps } from './support/restore-steps.ts';
import { assertTenantIntact, moveIn } from './support/tenant/tenant.ts';
import { TestCloud } from './support/test-cloud.ts';

describe('a restore of a cloud that has changed', { timeout: 40 * MINUTES }, () => {
  let cloud: TestCloud;

  beforeAll(async () => {
    cloud = await TestCloud.open(await readFile(new URL('specs/small-cloud.yaml', import.meta.url), 'utf8'));
    await cloud.up();
    await cloud.hastack('apply --yes');
    await moveIn(await cloud.lab());
  }, 90 * MINUTES);
  afterAll(async () => cloud.close());

  restoreSteps(() => cloud, 'long');
  it('the tenant is intact', async () => assertTenantIntact(await cloud.lab()));
});
