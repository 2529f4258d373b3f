// Three controllers grow to five and shrink to three, while a user writes to the database. The first one goes too, since it
// is the preferred writer, the first holder of a VIP and the host that most things are done on.
//   HASTACK_DEPLOY=controllers-grow npm run real -- test/real/controllers-grow.test.ts
// HASTACK_DEPLOY=controllers-grow-pacemaker is smaller, and has Pacemaker, Swift and Valkey in place of the compute services.
import { describe, expect, it } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import { refusal } from './support/object-store-steps.ts';
import { RESIZED, addHosts, expectNoRecords, hostsWith, removeHost, settle, underWrites } from './support/resizing.ts';
import { SPEC, TWINS, hastack, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { CONTAINER } from './support/tenant/stored-objects.ts';

const KILLS = [/^stop keystone/, /^remove the member on \w+ from etcd/, /^make RabbitMQ forget/, /^restart MariaDB/];

/** Commands that print how many members a quorum has, running or not. */
const SIZES = {
  galera: `mariadb -N -e "SHOW STATUS LIKE 'wsrep_cluster_size'" | cut -f2`,
  rabbitmq: `rabbitmqctl -q eval 'length(mnesia:system_info(db_nodes)).'`,
  etcd: '. /etc/default/etcd; etcdctl --cacert $ETCD_TRUSTED_CA_FILE --cert $ETCD_CERT_FILE --key $ETCD_KEY_FILE --endpoints $ETCD_ADVERTISE_CLIENT_URLS member list | wc -l',
  neutron: "ovn-appctl -t /run/ovn/ovnsb_db.ctl cluster/status OVN_Southbound | grep -c ' at ssl:'",
  pacemaker: "cibadmin --query --scope nodes | grep -c '<node '",
};

async function expectMembers(count: number): Promise<void> {
  const { services } = (await labOf(SPEC)).cluster;
  const [host = ''] = hostsWith('control');
  for (const [service, script] of Object.entries(SIZES))
    if (service in services) expect(Number(await on(host, script)), service).toBe(count);
  if (!('pacemaker' in services)) return;
  expect(await on(host, "crm_resource --wait >/dev/null; stonith_admin --history '*'")).not.toMatch(
    /reboot|turning off/,
  );
  expect(await on(host, 'corosync-quorumtool -s')).toMatch(new RegExp(`Expected votes: +${count}`));
}

describe.skipIf(TWINS === undefined)('three controllers', { timeout: 180 * MINUTES }, () => {
  withResidentTenant();

  it('do not become two', async () => {
    expect(await refusal('host', 'remove', '--yes', hostsWith('control')[2] ?? '', SPEC)).toMatch(
      /Galera (has|would have) 2/,
    );
  });

  it('grow to five', async () => {
    await underWrites(async () => void (await addHosts(hostsWith('control')[2] ?? '', [4, 5])));
    await settle();
    await expectMembers(5);
  });

  it('restart their database one at a time', async () => {
    const starts = async () =>
      Promise.all(hostsWith('control').map(async (host) => on(host, 'systemctl show -P InvocationID mariadb')));
    const before = await starts();
    await underWrites(async () => void (await hastack('restart', '--lab', 'galera', RESIZED)));
    expect((await starts()).filter((id) => before.includes(id))).toEqual([]);
  });

  it('shrink to three, also when the removal is killed', async () => {
    const lab = await labOf(SPEC);
    const user = { lab, client: stockClient(lab) };
    const stored = 'swift' in lab.cluster.services ? await CONTAINER.create(user) : undefined;
    const contents = async () => stored && CONTAINER.contents(user, stored.id);
    const before = await contents();
    const [first = '', , , fourth = ''] = hostsWith('control');
    await underWrites(async () => {
      await removeHost(first, KILLS);
      await settle();
      await removeHost(fourth);
    });
    await settle();
    await expectMembers(3);
    await expectNoRecords([first, fourth]);
    expect(await contents()).toBe(before);
    user.client.close();
    await hastack('verify', '--lab', RESIZED);
  });
});
