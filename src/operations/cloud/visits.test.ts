// Borrowed roles on the fake cloud: after a killed run, beside another run, and beside a role of the user's own.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { httpClient } from '../../net/http.ts';
import { openSession } from '../../openstack/session.ts';
import { borrowedRoles, forgetBorrowed, recordBorrowed } from '../../store/borrowed-roles.ts';
import type { FakeCloud } from '../testing/fake-cloud.ts';
import { objectCloud } from '../testing/fake-objects.ts';
import { insert, table } from '../testing/fake-state.ts';
import { settingsFor } from '../testing/verify-bench.ts';
import { grant } from '../verify/steps/account.ts';
import { revokeAbandonedRoles, withVisits } from './visits.ts';

let cloud: FakeCloud;
let visitor: Parameters<typeof withVisits>[0];
let project: string;
beforeEach(async () => {
  cloud = await objectCloud();
  const admin = await openSession(httpClient({ clock: systemClock, connection: 'fresh' }), settingsFor(cloud).admin);
  const stateRoot = mkdtempSync(join(tmpdir(), 'visits-'));
  visitor = { admin, stateRoot, sessionIn: async () => admin, tell: () => undefined };
  project = insert(cloud.state, 'projects', { name: 'physics' }).id;
});
afterEach(async () => {
  await cloud.close();
  rmSync(visitor.stateRoot, { recursive: true });
});

const roles = (): number => table(cloud.state, 'assignments').size;
const visit = async (): Promise<unknown> => withVisits(visitor, async (enter) => enter(project));

/** Leaves role and record as a process does that dies before it has revoked the role. */
async function killedVisit(): Promise<void> {
  cloud.fail(/DELETE .*roles/, 1);
  await visit();
  for (const each of borrowedRoles(visitor.stateRoot)) {
    forgetBorrowed(each);
    recordBorrowed(visitor.stateRoot, each.assignment, { pid: process.pid, started: 'an earlier boot' });
  }
}

it('revokes a borrowed role after the token has expired, and not while its run lasts', async () => {
  await withVisits(visitor, async (enter) => {
    await enter(project);
    await revokeAbandonedRoles(visitor);
    expect(roles()).toBe(1);
    cloud.state.tokens.clear();
  });
  expect(roles()).toBe(0);
});

it.each([
  ['enters the project again', visit],
  ['has nothing to do there', async () => revokeAbandonedRoles(visitor)],
])('the role of a killed run is revoked by one that %s', async (_what, run) => {
  await killedVisit();
  expect(roles()).toBe(1);
  await run();
  expect([roles(), borrowedRoles(visitor.stateRoot)]).toEqual([0, []]);
});

it('keeps a role that the user had', async () => {
  await grant(visitor.admin, { project, user: visitor.admin.userId, role: 'admin' }, undefined);
  await killedVisit();
  await revokeAbandonedRoles(visitor);
  await visit();
  expect(roles()).toBe(1);
});
