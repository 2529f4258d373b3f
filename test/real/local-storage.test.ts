// A host is not removed while only it has a volume, a volume backup or an image, and the hints of each refusal work:
//   HASTACK_DEPLOY=local-storage npm run real -- test/real/local-storage.test.ts
// The steps build on each other. On running twins, -t selects them by their numbers.
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { MINUTES } from './support/lab-tools.ts';
import { expectNoRecords, on, removeHost, resized, said, settle, shown } from './support/resizing.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { labOf, restoreBackup, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { soon } from './support/twin-cloud.ts';

const BACKUPS = '/var/lib/cinder/backup';
const IMAGES = '/var/lib/glance/images';
const IMAGE = 'the bytes of an image\n';

const refusal = async () => said('host', 'remove', '--yes', '--lab', 'sto2', resized());
const backupHost = async () => (await on('srv1', "mariadb -N -e 'SELECT host FROM cinder.backups'")).trim();

async function copy(directory: string, to: string): Promise<void> {
  const archive = (await on('sto2', `tar -C ${directory} -cz . | base64 -w0`)).trim();
  await on(to, `mkdir -p ${directory}; echo ${archive} | base64 -d | tar -C ${directory} -xz`);
}

describe.skipIf(TWINS === undefined)('a host with data on its own disk', { timeout: 45 * MINUTES }, () => {
  let client: StockClient;
  beforeAll(async () => void (client = stockClient(await labOf(SPEC))));
  afterAll(() => client.close());

  /** On this host, since the other one is disabled meanwhile. */
  async function createVolume(name: string, other: string): Promise<void> {
    await client.run(`volume service set --disable ${other}@lvm cinder-volume`);
    await client.run(`volume create --size 1 ${name}`);
    await client.wait(`volume show ${name}`, 'available');
    await client.run(`volume service set --enable ${other}@lvm cinder-volume`);
  }

  async function restore(): Promise<void> {
    await restoreBackup(client, 'kept', 'target');
    await client.wait('volume show target', 'available');
    await client.wait('volume backup show kept', 'available');
  }

  it('1: keeps the backup of its volume, and restores it', async () => {
    await createVolume('source', 'sto1');
    await createVolume('target', 'sto2');
    await client.run('volume backup create --name kept source');
    await client.wait('volume backup show kept', 'available');
    await restore();
    expect(await backupHost()).toBe('sto2');
  });

  it('2: is not removed while Glance runs only there', async () => {
    writeFileSync(`${SPEC}.image`, IMAGE);
    await client.run(`image create --disk-format raw --file ${SPEC}.image kept`);
    expect(await refusal()).toContain('sto2 is the only host in services.glance.hosts');
    const spec = parseDocument(readFileSync(resized(), 'utf8'));
    spec.setIn(['services', 'glance', 'hosts'], ['srv1']);
    writeFileSync(resized(), spec.toString());
    await shown('apply', '--yes', '--lab', resized());
  });

  it('3: is not removed while it has the volume, the backup or the image', async () => {
    expect(await refusal()).toContain('only sto2 can serve 1 volume');
    expect(await client.run('volume service list')).not.toContain('disabled');
    await client.run('volume delete source');
    await soon('the volume is gone', async () => expect(await client.run('volume list')).not.toContain('source'));
    const message = await refusal();
    expect(message).toContain('only sto2 can serve 1 volume backup');
    await on('sto1', /runuser .* --newhost sto1/.exec(message)?.[0] ?? 'false');
    expect(await refusal()).toMatch(/only sto2 has \d files of volume backups/);
    await copy(BACKUPS, 'sto1');
    expect(await refusal()).toContain('only sto2 has 1 file of images');
    await copy(IMAGES, 'srv1');
  });

  it('4: takes no new volume once its removal has begun', async () => {
    await removeHost('sto2', [/^stop cinder/]);
    const reasons = "SELECT DISTINCT disabled_reason FROM cinder.services WHERE disabled AND host LIKE 'sto2%'";
    expect(await on('srv1', `mariadb -N -e "${reasons}"`)).toBe('hastack host remove\n');
    await settle();
    await expectNoRecords(['sto2']);
  });

  it('5: leaves the backup and the image usable', async () => {
    await restore();
    expect(await backupHost()).toBe('sto1');
    await client.run(`image save --file ${SPEC}.saved kept`);
    expect(readFileSync(`${SPEC}.saved`, 'utf8')).toBe(IMAGE);
  });
});
