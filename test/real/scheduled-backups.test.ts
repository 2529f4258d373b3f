// Scheduled backups on the twins `backups` of specs/twins.json.
//   HASTACK_DEPLOY=backups HASTACK_KEEP_TWINS=1 npm run real -- test/real/scheduled-backups.test.ts --bail 1
//   HASTACK_TWINS=SPEC npm run real -- test/real/scheduled-backups.test.ts -t 'step 4:'
// Steps 1 to 9 run in any order. Step 10 replaces the twins, and needs step 8; steps 11 and 12 run on the new ones.
// The end of a chain is tested without twins (scripts/backup-programs.sh), and freezing in backups-freeze.test.ts.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { CONFIG, NAME, PROGRAMS } from '../../src/components/backups/layout.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import type { Lab } from '../../src/lab/context.ts';
import type { ListedBackup } from '../../src/model/scheduled-backups.ts';
import {
  KEY,
  RESTIC,
  STORE,
  TIMER,
  backupStatus,
  checksum,
  copy,
  failureOf,
  firingAlerts,
  interruptRun,
  job,
  leftInCeph,
  makeDue,
  scheduledRun,
  serveRepository,
  shown,
  withAgentKilled,
} from './support/backup-twins.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { createAccount } from './support/tenant/account.ts';
import { checkWriter } from './support/tenant/records.ts';
import { loadState, tenantFile } from './support/tenant/state.ts';
import type { TenantState } from './support/tenant/state.ts';
import { assertTenantIntact, moveIn, tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

/** With the repository, it outlives the twins. */
interface Kept extends Pick<TenantState, 'writers'> {
  readonly key: string;
  /** Of the last snapshots, by the names of their volumes. */
  readonly sums: Record<string, string>;
}

type Rows = readonly { readonly ID: string; readonly Name: string }[];

const KEPT = join(dirname(SPEC), 'kept');

let lab: Lab;
let tenant: StockClient;

describe.skipIf(TWINS === undefined)('scheduled backups', { timeout: 25 * MINUTES }, () => {
  beforeEach(prepare, 25 * MINUTES);

  it('step 1: run by themselves, and prove a backup', async () => {
    await shown('plan', '--detailed-exitcode', '--lab');
    const guests = await guestsOfLibvirt();
    await makeDue();
    await scheduledRun();
    const { subjects } = await backupStatus();
    expect(subjects.flatMap((each) => each.error ?? each.notCovered ?? [])).toEqual([]);
    const backedUp = subjects.filter(({ backup }) => backup !== null).map(({ name }) => name);
    expect(backedUp.toSorted()).toEqual(['archive', 'from-image', 'from-volume', 'test-backups']);
    expect(subjects.filter(({ proven }) => proven !== null)).not.toEqual([]);
    expect(await guestsOfLibvirt()).toEqual(guests);
    await assertNothingStray();
    await assertTenantIntact(lab);
  });

  it("step 2: hold a control plane that restic alone brings back, and that hastack's verification accepts", async () => {
    await requireBackup();
    await on('srv1', `rm -rf /root/out; ${RESTIC} restore latest --tag kind=control-plane --target /root/out`);
    const fetched = join(dirname(SPEC), 'fetched');
    await copy('out', '/root/out', fetched);
    expect(await shown('backup', '--verify', '--from', fetched, '--lab')).toContain('verified galera');
  });

  it('step 3: restore an instance with a root disk and a volume beside the original, once', async () => {
    const volume = await newVolume('--image private-image extra');
    const id = await newServer('--image private-image --block-device-mapping vdb=extra mixed');
    await job('run');
    const { restored = [] } = await job('restore', '--instance', id);
    expect(restored).toMatchObject([{ name: 'mixed-restored', started: false }]);
    expect(await job('restore', '--instance', id)).toMatchObject({ restored });
    expect(await tenant.json('server show mixed-restored')).toMatchObject({ status: 'SHUTOFF' });
    expect(await checksum(`vms/${restored[0]?.id}_disk`)).toBe(await checksum(`vms/${id}_disk`));
    const extra = await tenant.wait('volume show extra-restored', 'in-use');
    expect(await checksum(`volumes/volume-${String(extra['id'])}`)).toBe(await checksum(`volumes/volume-${volume}`));
    // It is no longer locked.
    await tenant.run('server delete --wait mixed-restored');
  });

  it('step 3a: restore a root disk from its changes, with UEFI variables, and start anew after a rebuild', async () => {
    const properties = '--property hw_firmware_type=uefi --property hw_machine_type=q35';
    // It stays: until the next run, the deleted root disks are its clones.
    if ((await tenant.json<Rows>('image list --name uefi')).length === 0)
      await tenant.run(`image create uefi ${properties} --file`, tenantFile(lab, 'shared.raw'));
    const id = await newServer('--image uefi firm');
    const layersAfterRun = async (count: number) => {
      await job('run');
      const manifest: unknown = JSON.parse(await on('srv1', `${RESTIC} dump --tag subject=${id} latest ${id}.json`));
      expect(manifest).toHaveProperty('disks.0.layers.length', count);
    };
    await layersAfterRun(1);
    await tenant.run('server stop firm');
    await tenant.wait('server show firm', 'SHUTOFF');
    await on('srv1', `qemu-io -f raw -c 'write -P 7 40M 5M' rbd:vms/${id}_disk`);
    await layersAfterRun(2);
    const made = (await job('restore', '--instance', id)).restored?.[0]?.id;
    expect(await checksum(`vms/${made}_disk`)).toBe(await checksum(`vms/${id}_disk`));
    const staged = `"$(virsh dumpxml ${made} --xpath '//nvram/text()').restored"`;
    await on('srv2', `cmp ${staged} "$(virsh dumpxml ${id} --xpath '//nvram/text()')"`);
    await tenant.run('server start firm-restored');
    await tenant.wait('server show firm-restored', 'ACTIVE');
    // The hook moves it into place.
    await on('srv2', `[ ! -e ${staged} ]`);
    await tenant.run('server rebuild --image uefi firm');
    await tenant.wait('server show firm', 'SHUTOFF');
    await layersAfterRun(1);
  });

  it('step 4: survive kill -9 of the scheduler, while the tenant rebuilds and deletes what was being read', async () => {
    await requireBackup();
    // Without a backup, it is read first.
    const id = await newServer('--image shared-image noise');
    const disk = `${id}_disk`;
    await interruptRun('KILL');
    await waitFor('only the clone is left', async () => expect((await leftInCeph()).join()).not.toContain(`${disk}@`));
    expect(await on('srv1', 'rbd ls -l vms | grep ^hastack-backup-')).toContain(disk);
    const identity = async () => on('srv1', `rbd info vms/${disk} | grep block_name_prefix`);
    const before = await identity();
    await tenant.run('server rebuild --wait --image shared-image noise');
    expect(await identity()).not.toBe(before);
    await tenant.run('server delete --wait noise');
    expect(await on('srv1', 'rbd ls vms')).not.toContain(disk);
    await assertRecovers();
  });

  it('step 5: survive kill -9 of the agent while a guest is paused, and let go of a deleted volume', async () => {
    await newVolume('short-lived');
    expect(await withAgentKilled(async () => failureOf('run'))).toMatch(/from-volume: srv2: /);
    expect((await on('srv2', `virsh list --uuid --state-paused; ls /run/${NAME}`)).trim()).toBe('');
    await removeExtras();
    expect(await on('srv1', 'rbd trash ls volumes')).not.toBe('');
    await job('run');
    await assertNothingStray();
    await assertTenantIntact(lab);
  });

  it('step 6: report a wrong key, and a repository that is down or full, in status and by an alert', async () => {
    await requireBackup();
    await on('srv1', `cp -p ${KEY} ${KEY}.right; echo wrong >${KEY}`);
    onTestFinished(putKeyBack);
    expect(await failureOf('run')).toContain('does not hold the key');
    await putKeyBack();
    await on('srv1', 'systemctl stop vault');
    expect(await failureOf('run')).toContain('connection refused');
    expect(JSON.stringify(await json<Status>('status'))).toContain('connection refused');
    await serveRepository('--max-size=1');
    expect(await failureOf('run')).toContain('507');
    await waitFor('the alert fires', async () => expect(await firingAlerts()).toContain('BackupFailed'));
    await serveRepository();
    await on('srv1', `${RESTIC} check --no-lock --read-data`);
    await job('run');
    await assertNothingStray();
    await waitFor('the alert ends', async () => expect(await firingAlerts()).not.toContain('BackupFailed'));
  });

  it('step 7: fail the proof of a damaged backup, and of a guest that does not boot', async () => {
    await newServer('--image shared-image noise');
    await job('run');
    const guests = await guestsOfLibvirt();
    await on('srv1', `rm -rf ${STORE}.copy; cp -a ${STORE} ${STORE}.copy`);
    try {
      await on('srv1', `find ${STORE}/cloud/data -size +1M -exec shred -f -n 1 -x {} +`);
      expect(await failureOf('prove', '--instance', 'from-image')).toContain('verification failed');
    } finally {
      await on('srv1', `cp -a ${STORE}.copy/. ${STORE}; rm -r ${STORE}.copy`);
    }
    await job('prove', '--instance', 'from-image');
    say('proving noise, with one minute for a sign of life in place of ten');
    const program = 'import sys, proof, scheduler; proof.LIFE_SECONDS = 60; scheduler.main(*sys.argv[1:])';
    const said = await on('srv1', `cd ${PROGRAMS}; python3 -B -c '${program}' ${CONFIG} prove '{"instance": "noise"}'`);
    expect(said).toContain(
      'FAILED proof of resident/noise: the guest showed no guest agent, login prompt or open port',
    );
    expect(await guestsOfLibvirt()).toEqual(guests);
  });

  it('step 8: follow a cloned volume that is written, grown and trimmed, and are kept for a new cloud', async () => {
    await requireBackup();
    await forgetExtras();
    const id = await newVolume('--image private-image grown');
    const change = async (words: string) => on('srv1', `qemu-io -d unmap -f raw ${words} rbd:volumes/volume-${id}`);
    await job('run');
    await change(`-c 'write -P 7 40M 12M'`);
    await tenant.run('volume set --size 2 grown');
    await tenant.wait('volume show grown', 'available');
    await job('run');
    await change(`-c 'discard 3M 6M' -c 'discard 43M 6M' -c 'write -P 9 1500M 1M'`);
    await assertTenantIntact(lab);
    await job('run');
    const manifest: unknown = JSON.parse(await on('srv1', `${RESTIC} dump --tag subject=${id} latest ${id}.json`));
    expect(manifest).toHaveProperty('disks.0.layers.length', 3);

    const sums: Kept['sums'] = {};
    const snapshots = await leftInCeph();
    for (const { ID, Name } of await tenant.json<Rows>('volume list'))
      sums[Name] = await checksum(snapshots.find((each) => each.includes(ID)) ?? 'none');
    expect(Object.keys(sums).toSorted()).toEqual(['archive', 'data', 'grown', 'root']);
    const key = await readFile(tenantFile(lab, 'key'), 'utf8');
    const kept: Kept = { sums, key, writers: (await loadState(lab))?.writers ?? {} };
    await copy('out', STORE, KEPT);
    await writeFile(`${KEPT}.json`, JSON.stringify(kept));
  });

  it('step 9: survive a power cut of the host that runs them', async () => {
    await requireBackup();
    await interruptRun('STOP');
    await hastack('lab', 'power', 'reset', '--spec', SPEC, 'srv1');
    // The run is not taken up before its lease has ended, two minutes from now.
    await on('srv1', `systemctl stop ${TIMER}`);
    await serveRepository();
    for (const kind of ['server', 'volume', 'port', 'image'])
      await waitFor(`${kind} list answers`, async () => tenant.run(`${kind} list`), 8);
    await waitFor('Ceph and RabbitMQ answer', async () =>
      on('srv1', 'timeout 20 rbd ls -l vms; rabbitmqctl -q await_startup --timeout 10'),
    );
    await assertRecovers();
  });
});

describe.skipIf(TWINS === undefined)('a new cloud with the old repository and key', { timeout: 25 * MINUTES }, () => {
  it('step 10: is deployed', { timeout: 60 * MINUTES }, async () => {
    await readKept();
    await shown('lab', 'down');
    await rm(join(dirname(SPEC), '.hastack'), { recursive: true, force: true });
    await shown('lab', 'up');
    await shown('apply', '--lab', '--yes');
    await serveRepository();
    await copy('in', STORE, KEPT);
  });

  it('step 11: restores the project, whose volumes equal their snapshots', async () => {
    const { sums } = await readKept();
    await job('restore', '--project', 'resident');
    await logInAnew();
    const restored: Kept['sums'] = {};
    for (const { ID, Name } of await tenant.json<Rows>('volume list'))
      restored[Name] = await checksum(`volumes/volume-${ID}`);
    expect(restored).toEqual(sums);
  });

  it('step 12: runs the guests, which hold every record that they had acknowledged', async () => {
    const { writers } = await readKept();
    expect(Object.keys(writers)).toEqual(['from-image', 'from-volume']);
    const outside = await logInAnew();
    if ((await tenant.json<Rows>('router list')).length === 0) {
      await tenant.run('router create router');
      await tenant.run(`router set --external-gateway ${outside} router`);
      await tenant.run('router add subnet router home');
    }
    for (const { ID } of await tenant.json<Rows>('floating ip list')) await tenant.run(`floating ip delete ${ID}`);
    for (const [name, writer] of Object.entries(writers)) {
      expect(await tenant.json(`server show ${name}`)).toMatchObject({ status: 'ACTIVE' });
      const [port] = await tenant.json<Rows>(`port list --server ${name}`);
      const address = (await tenant.json(`floating ip create --port ${port?.ID} ${outside}`))['floating_ip_address'];
      say(`waiting for SSH of ${name}`);
      expect(await checkWriter(lab, { ...writer, address: String(address) }, true)).toEqual([]);
    }
  });
});

/** Also undoes what a failed step has left. */
async function prepare(): Promise<void> {
  lab = await labOf(SPEC);
  await on('srv1', `systemctl stop ${TIMER} ${NAME} '${NAME}-*.service'`);
  // The holders of the leases are gone, and no run is due.
  const run = `JSON_OBJECT('started', UNIX_TIMESTAMP(), 'finished', UNIX_TIMESTAMP())`;
  await on('srv1', `mariadb hastack_backups -e "DELETE FROM leases; REPLACE INTO records VALUES ('run', ${run})"`);
  await on('srv1', `systemctl start ${TIMER}`);
  await serveRepository();
  await moveIn(lab);
  tenant = tenantClient(lab);
  onTestFinished(() => tenant.close());
  await removeExtras();
}

async function waitFor(what: string, look: () => Promise<unknown>, minutes = 3): Promise<void> {
  say(`waiting until ${what}`);
  await soon(what, look, minutes * MINUTES);
}

async function requireBackup(): Promise<void> {
  const { subjects } = await backupStatus();
  if (!subjects.some(({ name, backup }) => name === 'from-image' && backup !== null)) await job('run');
}

async function newVolume(words: string): Promise<string> {
  const id = String((await tenant.json(`volume create --size 1 ${words}`))['id']);
  await tenant.wait(`volume show ${id}`, 'available');
  return id;
}

async function newServer(words: string): Promise<string> {
  const id = String((await tenant.json(`server create --flavor resident --network home ${words}`))['id']);
  await tenant.wait(`server show ${id}`, 'ACTIVE');
  return id;
}

async function residents(): Promise<readonly string[]> {
  return Object.values((await loadState(lab))?.ids ?? {});
}

async function removeExtras(): Promise<void> {
  const known = await residents();
  const extras = async (kind: string) =>
    (await tenant.json<Rows>(`${kind} list`)).map(({ ID }) => ID).filter((id) => !known.includes(id));
  for (const id of await extras('server')) await tenant.run(`server delete --wait ${id}`);
  for (const id of await extras('volume')) {
    await tenant.wait(`volume show ${id}`, 'available');
    await tenant.run(`volume delete ${id}`);
  }
  await soon('only the resident objects are left', async () => expect(await extras('volume')).toEqual([]));
}

/** The restore of a project would bring back what was deleted within its last day. */
async function forgetExtras(): Promise<void> {
  const known = await residents();
  const { backups } = await json<{ readonly backups: readonly ListedBackup[] }>('backups', 'list');
  const gone = backups.filter(({ kind, id }) => kind !== 'control-plane' && !known.includes(id));
  const tags = gone.map(({ id }) => `--tag subject=${id}`).join(' ');
  if (gone.length > 0) await on('srv1', `${RESTIC} forget --unsafe-allow-remove-all ${tags}`);
}

async function guestsOfLibvirt(): Promise<string> {
  return on('srv2', 'virsh list --all --uuid | sort');
}

/** Each volume has one snapshot, the root disk of from-image has one clone, and there is nothing else. */
async function assertNothingStray(): Promise<void> {
  const volumes = (await tenant.json<Rows>('volume list')).map(({ ID }) => `volumes/volume-${ID}`);
  const left = (await leftInCeph()).map((each) => each.replace(/@.*/, '').replace(/hastack-backup-.*/, 'clone'));
  expect(left.toSorted()).toEqual(['vms/clone', ...volumes].toSorted());
  expect(await on('srv1', 'rbd trash ls --all volumes; rbd trash ls --all vms')).toBe('');
}

async function assertRecovers(): Promise<void> {
  const reported = async () => expect((await backupStatus()).errors.join()).toContain('was interrupted');
  await waitFor('the lease has ended, and status reports it', reported);
  await scheduledRun();
  await assertNothingStray();
  await on('srv1', `${RESTIC} check --no-lock --read-data`);
  await assertTenantIntact(lab);
}

async function putKeyBack(): Promise<void> {
  await on('srv1', `[ ! -e ${KEY}.right ] || mv ${KEY}.right ${KEY}`);
}

async function readKept(): Promise<Kept> {
  return JSON.parse(await readFile(`${KEPT}.json`, 'utf8')) as Kept;
}

/** As a new member of the restored project, with the old SSH key. Returns the external network. */
async function logInAnew(): Promise<string> {
  lab = await labOf(SPEC);
  const { externalNetwork } = await createAccount(lab);
  await writeFile(tenantFile(lab, 'key'), (await readKept()).key);
  await rm(tenantFile(lab, 'key.pub'));
  tenant = tenantClient(lab);
  onTestFinished(() => tenant.close());
  return externalNetwork;
}
