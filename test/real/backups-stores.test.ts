// Scheduled backups of disks outside Ceph, on the twins `backups-nfs`, `backups-lvm` or `backups-pair` of specs/twins.json.
//   HASTACK_DEPLOY=backups-nfs HASTACK_KEEP_TWINS=1 npm run real -- test/real/backups-stores.test.ts
//   HASTACK_TWINS=SPEC npm run real -- test/real/backups-stores.test.ts -t 'step 2:'
import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { NAME } from '../../src/components/backups/layout.ts';
import type { Lab } from '../../src/lab/context.ts';
import { type Role, hostsWithRole } from '../../src/model/cluster.ts';
import type { Consistency } from '../../src/model/scheduled-backups.ts';
import { volumeGroup, volumeStore } from '../../src/model/volume-store.ts';
import { TIMER, backupStatus, job, serveRepository } from './support/backup-twins.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { checkWriter } from './support/tenant/records.ts';
import { loadState, tenantFile } from './support/tenant/state.ts';
import type { TenantState } from './support/tenant/state.ts';
import { assertTenantIntact, moveIn, tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

type Rows = readonly { readonly ID: string }[];

const GUESTS = ['from-image', 'from-volume'];
const MIB = 2 ** 20;

let lab: Lab;
let tenant: StockClient;

describe.skipIf(TWINS === undefined)('scheduled backups outside Ceph', { timeout: 45 * MINUTES }, () => {
  beforeEach(prepare, 25 * MINUTES);

  it('step 1: prove and restore instances that were writing', async () => {
    await assertTenantIntact(lab);
    const before = await resident();
    await backUp(GUESTS, 'crash');
    await job('prove', '--instance', before.ids['from-volume'] ?? '');
    const proved = (await backupStatus()).subjects.find(({ name }) => name === 'from-volume');
    expect(proved).toMatchObject({ proven: expect.any(String), proofError: null });
    await assertCopiesHoldRecords(before);
    await assertTenantIntact(lab);
  });

  it('step 2: restore a detached volume that was written after a snapshot', async () => {
    const id = String((await tenant.json('volume create --size 1 --image shared-image known'))['id']);
    await tenant.wait(`volume show ${id}`, 'available');
    await tenant.run('volume snapshot create --volume known early');
    await tenant.wait('volume snapshot show early', 'available');
    await withVolume(id, `qemu-io -f $format -c 'write -P 7 1023M 1M' $path`);
    const known = createHash('sha256').update(await readFile(tenantFile(lab, 'shared.raw')));
    for (let mib = 1; mib < 1024; mib++) known.update(Buffer.alloc(MIB, mib === 1023 ? 7 : 0));
    const sum = known.digest('hex');

    await backUp(['known'], 'stopped');
    const { restored = [] } = await job('restore', '--volume', id);
    expect(await tenant.json('volume show known-restored')).toMatchObject({ status: 'available', size: 1 });
    const checksum = 'qemu-img convert -f $format $path /var/tmp/raw; sha256sum </var/tmp/raw; rm /var/tmp/raw';
    for (const each of [id, restored[0]?.id ?? '']) expect(await withVolume(each, checksum)).toContain(sum);
    await assertTenantIntact(lab);
  });

  it('step 3: restore instances that were stopped', async () => {
    await assertTenantIntact(lab);
    const before = await resident();
    await power('stop', 'SHUTOFF');
    try {
      await backUp(GUESTS, 'stopped');
    } finally {
      await power('start', 'ACTIVE');
      await assertTenantIntact(lab, { mayReboot: true });
    }
    await assertCopiesHoldRecords(before);
    await assertTenantIntact(lab);
  });
});

/** Also removes what an earlier step has left. */
async function prepare(): Promise<void> {
  lab = await labOf(SPEC);
  for (const host of hosts('control')) await on(host, `systemctl stop ${TIMER} ${NAME} '${NAME}-*.service'`);
  // The standby of a pair runs no database.
  const release = 'if systemctl is-active -q mariadb; then mariadb hastack_backups -e "DELETE FROM leases"; fi';
  for (const host of hosts('control')) await on(host, release);
  await serveRepository();
  await moveIn(lab, ['archive', 'volume-snapshot', 'backup', 'server-snapshot']);
  tenant = tenantClient(lab);
  onTestFinished(() => tenant.close());
  const known = Object.values((await resident()).ids);
  const extras = async (kind: string) =>
    (await tenant.json<Rows>(`${kind} list`)).map(({ ID }) => ID).filter((id) => !known.includes(id));
  for (const id of await extras('floating ip')) await tenant.run(`floating ip delete ${id}`);
  for (const id of await extras('server')) await tenant.run(`server delete --wait ${id}`);
  for (const id of await extras('volume')) {
    await tenant.wait(`volume show ${id}`, 'available');
    await tenant.run(`volume delete --purge ${id}`);
  }
  await soon('only the resident volumes are left', async () => expect(await extras('volume')).toEqual([]));
}

function hosts(role: Role): readonly string[] {
  return hostsWithRole(lab.cluster, role).map(({ name }) => name);
}

async function resident(): Promise<TenantState> {
  const state = await loadState(lab);
  if (state === undefined) throw new Error('the tenant has not moved in');
  return state;
}

async function power(verb: string, status: string): Promise<void> {
  await tenant.run(`server ${verb}`, ...GUESTS);
  for (const name of GUESTS) await tenant.wait(`server show ${name}`, status);
}

async function backUp(names: readonly string[], consistency: Consistency): Promise<void> {
  await job('run');
  const { subjects } = await backupStatus();
  for (const name of names)
    expect(subjects.find((each) => each.name === name)).toMatchObject({ consistency, error: null, notCovered: null });
  for (const host of hosts('compute')) {
    const jobs = await on(host, 'for guest in $(virsh list --uuid); do virsh domjobinfo $guest; done');
    expect(jobs).not.toContain('Backup');
    expect(await on(host, `find /var/lib/libvirt/qemu /run/${NAME} -name 'backup-*' -o -name '*.job.*' || :`)).toBe('');
  }
}

async function assertCopiesHoldRecords({ writers, ids, externalNetwork }: TenantState): Promise<void> {
  expect(Object.keys(writers)).toEqual(GUESTS);
  for (const name of GUESTS) {
    const { restored } = await job('restore', '--instance', ids[name] ?? '');
    expect(restored).toMatchObject([{ name: `${name}-restored`, started: false }]);
    await tenant.run(`server start ${name}-restored`);
  }
  for (const [name, writer] of Object.entries(writers)) {
    await tenant.wait(`server show ${name}-restored`, 'ACTIVE');
    const [port] = await tenant.json<Rows>(`port list --server ${name}-restored`);
    const floating = await tenant.json(`floating ip create --port ${port?.ID} ${externalNetwork}`);
    say(`waiting for SSH of ${name}-restored, to read ${writer.acknowledged} records`);
    expect(await checkWriter(lab, { ...writer, address: String(floating['floating_ip_address']) }, true)).toEqual([]);
  }
}

/** Runs a script on Cinder's host, with `$path` and `$format` of the volume. On NFS, a snapshot adds a newer file. */
async function withVolume(id: string, script: string): Promise<string> {
  const logical = `${volumeGroup(lab.cluster)}/volume-${id}`;
  const find =
    volumeStore(lab.cluster) === 'lvm'
      ? `lvchange -ay -K ${logical}; format=raw path=/dev/${logical}`
      : `path=$(ls /var/lib/cinder/mnt/*/volume-${id}* | grep -v info$ | tail -n 1)
format=$(qemu-img info $path | sed -n 's/^file format: //p')`;
  for (const host of hosts('storage'))
    if ((await on(host, 'systemctl is-active cinder-volume || :')) === 'active\n')
      return on(host, `${find}\n${script}`);
  throw new Error('cinder-volume runs on no host');
}
