// The fake cloud keeps the contract that the whole-cloud test checks against real services.
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/lib/system-clock.ts';
import { httpClient } from '../../src/net/http.ts';
import { fakeCloud } from '../../src/operations/testing/fake-cloud.ts';
import type { FakeCloudOptions } from '../../src/operations/testing/fake-cloud.ts';
import { insert } from '../../src/operations/testing/fake-state.ts';
import { project, rows } from '../../src/operations/testing/fake-table.ts';
import { settingsFor } from '../../src/operations/testing/verify-bench.ts';
import { PROJECT_KINDS } from '../../src/operations/verify/sweep-kinds.ts';
import { checkCloudContract } from '../support/cloud-contract.ts';

async function checkFake(options: FakeCloudOptions): Promise<readonly string[]> {
  const cloud = await fakeCloud(options);
  onTestFinished(async () => cloud.close());
  insert(cloud.state, 'networks', { name: 'public', 'router:external': true });
  const client = httpClient({ clock: systemClock, connection: 'fresh' });
  return checkCloudContract({ client, admin: settingsFor(cloud).admin });
}

it('holds for every kind that a project is emptied of', async () => {
  // This fake has no Octavia; test/real/cloud-balancers.test.ts removes a project with load balancers.
  const kinds = PROJECT_KINDS.filter(({ service }) => service !== 'load-balancer');
  expect((await checkFake({})).toSorted()).toEqual(kinds.map(({ name }) => name).toSorted());
}, 120_000);

it("fails for a Heat that shows an administrator only the token's project", async () => {
  const checked = checkFake({
    routes: [
      [
        'GET /orchestration/v1/[^/]+/stacks',
        (asked) => ({
          status: 200,
          body: { stacks: rows(asked, 'stacks').filter((row) => row.project_id === project(asked)) },
        }),
      ],
    ],
  });
  await expect(checked).rejects.toThrow("stack, in an administrator's list");
}, 120_000);
