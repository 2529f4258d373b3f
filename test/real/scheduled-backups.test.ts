// Scheduled backups on the twins `backups` of specs/twins.json. The steps build on each other, and the last one removes
// the twins and deploys them anew.   HASTACK_DEPLOY=backups npm run real -- test/real/scheduled-backups.test.ts
// Chains, retention, a full repository and guests' agents are tested without twins: scripts/backup-programs.sh.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import {
  STORE,
  backupStatus,
  checksum,
  failureOf,
  job,
  leftInCeph,
  makeDue,
  moveRepository,
  serveRepository,
} from './support/backup-twins.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { createAccount } from './support/tenant/account.ts';
import { checkWriter } from './support/tenant/records.ts';
import { loadState, tenantFile } from './support/tenant/state.ts';
import type { TenantState } from './support/tenant/state.ts';
import { assertTenantIntact, moveIn, tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

const SCRATCH = join(dirname(SPEC), 'scratch');
const RESTIC = `restic -r rest:http://10.83.1.31:8000/cloud -p /etc/hastack/backups/repository.key`;

let lab: Lab;
let tenant: StockClient;

describe.skipIf(TWINS === undefined)('scheduled backups', { timeout: 90 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    await serveRepository();
    await moveIn(lab);
    tenant = tenantClient(lab);
    return () => tenant.close();
  }, 40 * MINUTES);

  it('run by themselves, and prove a backup', async () => {
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
    await makeDue();
    const finished = async () => expect((await backupStatus()).lastRun).toMatch(/^20/);
    await soon('the run has finished', finished, 30 * MINUTES);
    say(await on('srv1', 'journalctl -o short -u hastack-backups'));
    const { errors, subjects } = await backupStatus();
    expect([...errors, ...subjects.flatMap((each) => each.error ?? each.proofError ?? each.notCovered ?? [])]).toEqual(
      [],
    );
    const backedUp = subjects.filter(({ backup }) => backup !== null).map(({ name }) => name);
    expect(backedUp).toEqual(expect.arrayContaining(['test-backups', 'archive', 'from-image', 'from-volume']));
    expect(subjects.filter(({ proven }) => proven !== null)).toHaveLength(1);
    expect(await on('srv2', 'virsh list --all --uuid | grep -c .')).toBe('2\n');
    await assertTenantIntact(lab);
  });

  it('restore an instance beside the original, once', async () => {
    const { restored = [] } = await job('restore', '--instance', 'from-volume');
    expect(restored).toMatchObject([{ name: 'from-volume-restored', started: false }]);
    expect(await job('restore', '--instance', 'from-volume')).toMatchObject({ restored });
    const copy = await tenant.json('server show from-volume-restored');
    expect(copy).toMatchObject({ status: 'SHUTOFF', locked: false, volumes_attached: [{}, {}] });
    await tenant.run('server delete --wait from-volume-restored');
    for (const volume of ['root-restored', 'data-restored']) await tenant.wait(`volume show ${volume}`, 'available');
    await tenant.run('volume delete root-restored data-restored');
  });

  it("hold a control plane that restic alone brings back, and that hastack's verification accepts", async () => {
    await on('srv1', `rm -rf /root/out; ${RESTIC} restore latest --tag kind=control-plane --target /root/out`);
    const archive = await on('srv1', 'tar -C /root/out -c . | base64');
    await writeFile(`${SCRATCH}.tar`, Buffer.from(archive, 'base64'));
    await unpack(`${SCRATCH}.tar`, SCRATCH);
    expect(await hastack('backup', '--verify', '--from', SCRATCH, '--lab', SPEC)).toContain('verified galera');
  });

  it('survive kill -9, while the tenant deletes a volume', async () => {
    await makeDue();
    const cloned = async () => expect((await leftInCeph()).join()).toContain('vms/hastack-backup-');
    await soon('a root disk is being read', cloned, 10 * MINUTES);
    await on('srv1', 'systemctl kill --signal=KILL hastack-backups');
    const reported = async () => expect((await backupStatus()).errors.join()).toContain('was interrupted');
    await on('srv1', 'systemctl stop hastack-backups-tick.timer');
    await soon('it is reported', reported, 4 * MINUTES);
    await on('srv1', 'systemctl start hastack-backups-tick.timer');
    await tenant.run('volume create --size 1 short-lived');
    const finished = async () => expect(await backupStatus()).toMatchObject({ running: false, errors: [] });
    await soon('the next run has finished', finished, 30 * MINUTES);
    expect(await leftInCeph()).toHaveLength(4);
    await tenant.run('volume delete short-lived');
    const trashed = async () => expect(await on('srv1', 'rbd trash ls volumes')).not.toBe('');
    await soon('Cinder has deleted it', trashed);
    await job('run');
    expect(await on('srv1', 'rbd trash ls --all volumes; rbd trash ls --all vms')).toBe('');
    expect(await leftInCeph()).toHaveLength(3);
    await assertTenantIntact(lab);
  });

  it('report a repository that is down, in status too', async () => {
    await on('vault', 'systemctl stop vault');
    expect(await failureOf('run')).toContain('connection refused');
    expect(await hastack('status', '--lab', SPEC)).toContain('connection refused');
    await serveRepository();
    await job('run');
  });

  it('fail the proof of a damaged backup, and of a guest that does not boot', async () => {
    await on('vault', `rm -rf ${STORE}.copy; cp -a ${STORE} ${STORE}.copy`);
    await on('vault', `for f in $(find ${STORE}/cloud/data -size +1M); do shred -n 1 -s 1M -x $f; done`);
    expect(await failureOf('prove', '--instance', 'from-image')).toContain('verification failed');
    await on('vault', `cp -a ${STORE}.copy/. ${STORE}`);
    await job('prove', '--instance', 'from-image');
    await tenant.run('server create --wait --flavor resident --network home --image shared-image noise');
    await job('run');
    expect(await failureOf('prove', '--instance', 'noise')).toContain('no guest agent, login prompt or open port');
    await tenant.run('server delete --wait noise');
    expect(await on('srv2', 'virsh list --all --uuid | grep -c .')).toBe('2\n');
  });

  it('bring the tenant into a new cloud: cloned, grown and trimmed volumes equal their snapshots', async () => {
    const state = await requireTenant();
    const archive = `volumes/volume-${state.ids['archive']}`;
    await on('srv1', `qemu-io -f raw -c 'write -P 7 0 12M' rbd:${archive}`);
    await job('run');
    await tenant.run('volume set --size 2 archive');
    await tenant.wait('volume show archive', 'available');
    await on('srv1', `qemu-io -d unmap -f raw -c 'discard 3M 6M' -c 'write -P 9 1500M 1M' rbd:${archive}`);
    await job('run');
    await assertTenantIntact(lab).catch((error: Error) =>
      expect(error.message).toMatch(/:\nvolume archive: size[^\n]*$/),
    );
    const { writers } = await requireTenant();
    await job('run');
    const sums = new Map<string, string>();
    for (const snapshot of await leftInCeph())
      sums.set(/volume-(.{36})@/.exec(snapshot)?.[1] ?? '', await checksum(snapshot));
    expect(new Set(sums.keys())).toEqual(new Set(['archive', 'data', 'root'].map((name) => state.ids[name])));

    const key = await readFile(tenantFile(lab, 'key'));
    await deployAnew();
    for (const [id, sum] of sums) {
      const { restored = [] } = await job('restore', '--volume', id, '--into', 'admin');
      expect(await checksum(`volumes/volume-${restored[0]?.id}`)).toBe(sum);
    }
    const { restored = [] } = await job('restore', '--project', 'resident');
    expect(restored.filter(({ name }) => name in writers)).toMatchObject([{ started: true }, { started: true }]);
    const { externalNetwork } = await createAccount(lab);
    await writeFile(tenantFile(lab, 'key'), key);
    await rm(tenantFile(lab, 'key.pub'));
    tenant = tenantClient(lab);
    await tenant.run(`router create --external-gateway ${externalNetwork} router`);
    await tenant.run('router add subnet router home');
    for (const [name, writer] of Object.entries(writers)) {
      const address = String((await tenant.json(`floating ip create ${externalNetwork}`))['floating_ip_address']);
      await tenant.run(`server add floating ip ${name} ${address}`);
      expect(await checkWriter(lab, { ...writer, address }, true)).toEqual([]);
    }
  });
});

async function requireTenant(): Promise<TenantState> {
  const state = await loadState(lab);
  if (state === undefined) throw new Error('the tenant has not moved in');
  return state;
}

/** Only the spec, the key and the repository are left of the old cloud. */
async function deployAnew(): Promise<void> {
  tenant.close();
  await moveRepository('out', `${SCRATCH}.tar`);
  await hastack('lab', 'down', SPEC);
  await rm(join(dirname(SPEC), '.hastack'), { recursive: true, force: true });
  await hastack('lab', 'up', SPEC);
  await hastack('apply', '--lab', '--yes', SPEC);
  await healthy();
  lab = await labOf(SPEC);
  await serveRepository();
  await moveRepository('in', `${SCRATCH}.tar`);
}

async function unpack(file: string, directory: string): Promise<void> {
  await run('sh', ['-ec', 'rm -rf "$1"; mkdir "$1"; tar -C "$1" -xf "$0"', file, directory]);
}
