// What a drain asks Nova, and what it makes of an incomplete answer.
import { expect, it } from 'vitest';
import { listHostRecords } from '../../openstack/host-records.ts';
import { listInstances } from '../../openstack/instances.ts';
import { SchedulingNova, sixOnOneHost } from '../testing/scheduling-nova.ts';
import { emptyHost } from './empty-host.ts';
import { stopWith } from './moves.ts';

const EMPTYING = { stopInstances: false, tell: () => undefined };

it("takes no host for empty or unknown while the cell's database is down", async () => {
  const nova = new SchedulingNova({ guests: sixOnOneHost() });
  nova.isCellDown = true;
  await expect(emptyHost(nova.desk, 'cmp1', EMPTYING)).rejects.toThrow('Nova cannot reach its database');
  const records = nova.desk.loggedIn(async (session) =>
    listHostRecords({ ...session, has: () => true }, 'compute service', 'cmp1'),
  );
  await expect(records).rejects.toThrow('Nova cannot reach its database');
});

it("does not list the cloud's instances anew for each migration", async () => {
  const ids = sixOnOneHost().map(({ id }) => id);
  const nova = new SchedulingNova({
    guests: [...sixOnOneHost(), ...ids.map((id) => ({ id: `${id}-peer`, host: 'cmp2' }))],
    groups: ids.map((id) => ({ name: `${id}-apart`, policy: 'anti-affinity', members: [id, `${id}-peer`] })),
  });
  const [outcome] = await Promise.all([emptyHost(nova.desk, 'cmp1', EMPTYING), nova.clock.advance(600_000)]);
  expect([outcome, nova.spread(), nova.wholeLists]).toEqual(['6 moved', [0, 6, 6], 0]);
});

it('lists only the instances of the host while it waits for them to stop', async () => {
  const nova = new SchedulingNova({ guests: sixOnOneHost() });
  await stopWith(nova.desk, 'cmp1', await nova.desk.loggedIn(listInstances));
  expect(nova.wholeLists).toBe(1);
});
