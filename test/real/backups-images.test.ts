// Backups of images, the repository's check, expiry and the room for proofs, on the twins `backups` of specs/twins.json.
//   HASTACK_TWINS=SPEC npm run real -- test/real/backups-images.test.ts
// The steps run in any order, and back up no instance.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { CONFIG, PROGRAMS } from '../../src/components/backups/layout.ts';
import type { Lab } from '../../src/lab/context.ts';
import type { Expiry, ListedBackup } from '../../src/model/scheduled-backups.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import {
  RESTIC,
  STORE,
  TIMER,
  backupStatus,
  copy,
  failureOf,
  firingAlerts,
  job,
  serveRepository,
} from './support/backup-twins.ts';
import { MINUTES, run } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, json, on } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { tenantFile } from './support/tenant/state.ts';
import { moveIn, tenantClient } from './support/tenant/tenant.ts';
import { soon } from './support/twin-cloud.ts';

/** The part of a run that concerns images. */
const BACK_UP = `import sys, pathlib, job, records, settings
given = settings.read_settings(pathlib.Path(sys.argv[1]))
run = job.Job(given, records.Records(given), 0)
with run.records.lease("backup"):
    run.open()
    run.images()
sys.exit("; ".join(run.errors) or None)`;

let lab: Lab;
let tenant: StockClient;

describe.skipIf(TWINS === undefined)('backups of images', { timeout: 5 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    await serveRepository();
    await moveIn(lab);
    tenant = tenantClient(lab);
    await backUpImages();
  }, 25 * MINUTES);
  afterAll(() => tenant.close());

  it('step 1: are taken once', async () => {
    expect(await backUpImages()).toBe('');
    const { backups } = await json<{ readonly backups: readonly ListedBackup[] }>('backups', 'list');
    const names = backups.filter(({ kind }) => kind === 'image').map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['private-image', 'shared-image', 'server-snapshot']));
    expect((await backupStatus()).images).toBeGreaterThanOrEqual(3);
  });

  // Glance has no checksum of the snapshot, which Nova has cloned in Ceph.
  it.for(['shared-image', 'server-snapshot'])('step 2: restore %s as a private copy, once', async (name) => {
    const { restored = [] } = await job('restore', '--image', name);
    const id = restored[0]?.id ?? '';
    onTestFinished(async () => void (await tenant.run(`image delete ${id}`)));
    const { owner, disk_format, min_disk } = await tenant.json(`image show ${name}`);
    const wanted = { name: `${name}-restored`, status: 'active', visibility: 'private', owner, disk_format, min_disk };
    expect(await tenant.json(`image show ${id}`)).toMatchObject(wanted);
    expect(await checksumOf(id)).toBe(await checksumOf(name));
    expect(await job('restore', '--image', name)).toMatchObject({ restored });
  });

  it('step 3: have a check that finds a damaged pack, for status and an alert', async () => {
    const pack = (await on('srv1', `ls -S ${STORE}/cloud/data/*/* | head -n 1`)).trim();
    await on('srv1', `cp -p ${pack} /root/pack; dd if=/dev/urandom of=${pack} seek=1 count=1 conv=notrunc status=none`);
    try {
      expect(await failureOf('check', '--all')).toContain('found damage');
      await on('srv1', `systemctl start ${TIMER} ${TIMER.replace('.timer', '.service')}`);
      expect((await backupStatus()).errors.join()).toContain('found damage');
      expect(JSON.stringify(await json<Status>('status'))).toContain('found damage');
      await soon('the alert fires', async () => expect(await firingAlerts()).toContain('BackupFailed'), 2 * MINUTES);
    } finally {
      await on('srv1', `mv /root/pack ${pack}`);
      await job('check');
    }
    expect((await backupStatus()).errors.join()).not.toContain('found damage');
  });

  it("step 4: expire on the operator's machine, in a copy of the repository", async () => {
    const query = `SELECT JSON_VALUE(value, '\\$.id') FROM records WHERE name = 'cloud'`;
    const cloud = (await on('srv1', `mariadb -N hastack_backups -e "${query}"`)).trim();
    const tags = `hastack,format=1,cloud=${cloud},kind=image,subject=gone,backup=long-ago`;
    const [directory, spec] = [join(dirname(SPEC), 'expiring'), join(dirname(SPEC), 'append-only.yaml')];
    await on('srv1', `${RESTIC} backup --tag ${tags} --time '2020-01-01 02:00:00' --stdin-from-command date`);
    await copy('out', STORE, directory);
    await on('srv1', `${RESTIC} forget --unsafe-allow-remove-all --tag subject=gone`);
    await writeFile(spec, (await readFile(SPEC, 'utf8')).replace(/^backups:\n/m, '$&  appendOnly: true\n'));
    onTestFinished(async () => void (await run('rm', ['-r', directory, spec])));
    const words = ['backups', 'expire', '--repository', `${directory}/cloud`, '--lab', '--json'];
    const expire = async (...more: string[]) => JSON.parse(await hastack(...words, ...more, spec)) as Expiry;
    await expect(expire()).rejects.toMatchObject({ code: 1, stdout: expect.stringContaining('not confirmed') });
    expect(await expire('--yes')).toMatchObject({ removed: true, expired: [{ backup: 'long-ago' }] });
    expect(await expire('--dry-run')).toMatchObject({ removed: false, expired: [] });
  });

  it("step 5: measure the room for a proof with Nova's Ceph user, and within a pool's quota", async () => {
    const program = `import sys, pathlib, room, settings
print(room.free_in_pool(settings.read_host_settings(pathlib.Path(sys.argv[1])), "vms"))`;
    const free = async () => Number(await on('srv2', `cd ${PROGRAMS}; python3 -B -c '${program}' ${CONFIG}`));
    const whole = await free();
    // The resident tenant's proofs need twice their 2 GiB.
    expect(whole).toBeGreaterThan(2 ** 32);
    const quota = Math.floor(whole * 0.9);
    onTestFinished(async () => void (await on('srv1', 'ceph osd pool set-quota vms max_bytes 0')));
    await on('srv1', `ceph osd pool set-quota vms max_bytes ${quota}`);
    expect(await free()).toBeLessThanOrEqual(quota);
  });
});

async function backUpImages(): Promise<string> {
  return (await on('srv1', `cd ${PROGRAMS}; python3 -B -c '${BACK_UP}' ${CONFIG}`)).trim();
}

async function checksumOf(image: string): Promise<string> {
  const file = tenantFile(lab, 'saved-image');
  await tenant.run(`image save ${image} --file`, file);
  const { stdout } = await run('sha256sum', [file]);
  await rm(file);
  return stdout;
}
