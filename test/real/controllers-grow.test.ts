// Three controllers grow to five and shrink to three, while a user writes to the database. The first one goes too, since it
// is the preferred writer, the first holder of a VIP and the host that most things are done on.
//   HASTACK_DEPLOY=controllers-grow npm run real -- test/real/controllers-grow.test.ts
// Those twins have only Keystone and the quorums. controllers-grow-cloud adds OVN, Nova, Cinder, Heat and the resident tenant;
// controllers-grow-pacemaker adds Pacemaker, Swift and Valkey.
// The steps build on each other. On running twins, -t selects them by their numbers.
import { describe, expect, it } from 'vitest';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES } from './support/lab-tools.ts';
import { sibling } from './support/more-hosts.ts';
import {
  addHosts,
  expectNoRecords,
  hostsWith,
  on,
  removeDeadHost,
  removeHost,
  resized,
  said,
  settle,
  shown,
  underWrites,
} from './support/resizing.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { CONTAINER } from './support/tenant/stored-objects.ts';
import { assertTenantIntact } from './support/tenant/tenant.ts';

const KILLS = [/^make RabbitMQ forget/, /^remove the member on \w+ from etcd/, /^restart MariaDB/];

/** A quorum queue of the test's own, since Keystone declares none. */
const QUEUE = 'rabbit_misc:r(<<"proof">>, queue, <<"proof">>)';
const DECLARE = `rabbit_amqqueue:declare(${QUEUE}, true, false, [{<<"x-queue-type">>, longstr, <<"quorum">>}], none, <<"test">>), ok.`;
const REPLICAS = `{ok, Queue} = rabbit_amqqueue:lookup(${QUEUE}), rabbit_amqqueue:get_quorum_nodes(Queue).`;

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
  const replicas = await on(host, sh`rabbitmqctl -q eval ${REPLICAS}`);
  expect(replicas.match(/(?<=rabbit@)\w+/g)?.toSorted()).toEqual(hostsWith('control').toSorted());
  if (!('pacemaker' in services)) return;
  expect(await on(host, "crm_resource --wait >/dev/null; stonith_admin --history '*'")).not.toMatch(
    /reboot|turning off/,
  );
  expect(await on(host, 'corosync-quorumtool -s')).toMatch(new RegExp(`Expected votes: +${count}`));
}

/** `controller(4)` is ctl4. */
function controller(digit: number): string {
  return sibling(hostsWith('control', SPEC)[0] ?? '', digit);
}

/** Rows and objects survive it. */
async function remove(host: string, removal: (host: string) => Promise<void>): Promise<void> {
  const lab = await labOf(SPEC);
  const user = 'swift' in lab.cluster.services ? { lab, client: stockClient(lab) } : undefined;
  try {
    const stored = user && (await CONTAINER.create(user));
    const contents = async () => user && stored && CONTAINER.contents(user, stored.id);
    const before = await contents();
    await underWrites(async () => removal(host));
    await settle();
    await expectNoRecords([host]);
    if ('nova' in lab.cluster.services) await assertTenantIntact(lab);
    expect(await contents()).toBe(before);
  } finally {
    user?.client.close();
  }
}

describe.skipIf(TWINS === undefined)('three controllers', { timeout: 90 * MINUTES }, () => {
  withResidentTenant();

  it('1: do not become two', async () => {
    expect(await said('host', 'remove', '--yes', '--lab', controller(1), SPEC)).toMatch(/Galera (has|would have) 2/);
  });

  it('2: grow to five', async () => {
    await on(controller(2), sh`rabbitmqctl -q add_vhost proof; rabbitmqctl -q eval ${DECLARE}`);
    await underWrites(async () => addHosts(controller(3), [4, 5]));
    await settle();
    await expectMembers(5);
  });

  it('3: shrink to four, also when the removal is killed', async () => {
    await remove(controller(1), async (host) => removeHost(host, KILLS));
    expect(Number(await on(controller(2), SIZES.galera))).toBe(4);
  });

  it('4: shrink to three', async () => {
    // Pacemaker would fence a dead host and power it on again.
    const fenced = 'pacemaker' in (await labOf(SPEC)).cluster.services;
    await remove(controller(4), fenced ? removeHost : removeDeadHost);
    await expectMembers(3);
  });

  it('5: restart their database one at a time', async () => {
    const starts = async () =>
      Promise.all(hostsWith('control').map(async (host) => on(host, 'systemctl show -P InvocationID mariadb')));
    const before = await starts();
    await underWrites(async () => shown('restart', '--lab', 'galera', resized()), 50);
    expect((await starts()).filter((id) => before.includes(id))).toEqual([]);
  });

  it('6: pass verify', async () => {
    await expect(shown('verify', '--lab', resized())).resolves.toBeUndefined();
  });
});
