// Barbican and encrypted volumes, on the twins `university` of specs/twins.json.
//   HASTACK_DEPLOY=university npm run real -- test/real/encryption.test.ts --bail 1
// Steps 1 to 6 run in any order. Step 7 replaces the twins by a smaller cloud, and needs step 4; step 8 runs on that.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parseDocument } from 'yaml';
import { NAME } from '../../src/components/backups/layout.ts';
import type { Lab } from '../../src/lab/context.ts';
import { openSession } from '../../src/openstack/session.ts';
import { STORE, TIMER, backupStatus, copy, job, serveRepository, shown } from './support/backup-twins.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { createAccount } from './support/tenant/account.ts';
import { checkWriter, inGuest } from './support/tenant/records.ts';
import { loadState, tenantFile } from './support/tenant/state.ts';
import type { Writer } from './support/tenant/state.ts';
import { SEALED_ONLY, assertTenantIntact, moveIn, tenantClient } from './support/tenant/tenant.ts';
import { apiOf, soon } from './support/twin-cloud.ts';

type Rows = readonly { readonly ID: string }[];

const KEPT = join(dirname(SPEC), 'kept');
const MARKER = 'a-marker-in-plain-text';

let lab: Lab;
let tenant: StockClient;
let admin: StockClient;

describe.skipIf(TWINS === undefined)('encrypted volumes', { timeout: 20 * MINUTES }, () => {
  beforeEach(async () => {
    lab = await labOf(SPEC);
    for (const host of ['srv2', 'srv3']) await on(host, `systemctl stop ${TIMER} ${NAME}`);
    await serveRepository();
    await moveIn(lab, SEALED_ONLY);
    await open();
  }, 20 * MINUTES);

  it('step 1: keep what a guest writes out of Ceph, and their keys from other projects', async () => {
    const { address } = await writer();
    await inGuest(lab, { address, user: 'root' }, `echo ${MARKER} | dd of=/dev/vda bs=512 seek=120000 conv=fsync`);
    const found = async (image: string) => on('srv1', `rbd export --no-progress ${image} - | head -c 70M | grep -ac -e ${MARKER} -e GRUB -e Linux || :`); // prettier-ignore
    const { ids } = await state();
    // The search finds the image's own text, but not in the volume that was made from it.
    expect(await found(`images/${ids['private-image']}`)).not.toBe('0\n');
    expect(await found(`volumes/volume-${ids['sealed']}`)).toBe('0\n');
    expect(await markerAt(address)).toBe(MARKER);

    const { client, login, admin: session } = await apiOf(lab);
    const key = (await on('srv1', `mariadb -N -e "SELECT encryption_key_id FROM cinder.volumes WHERE id = '${ids['sealed']}'"`)).trim(); // prettier-ignore
    await admin.run('project create --or-show other');
    await admin.run('user create --or-show --password other other');
    await admin.run('role add --project other --user other member');
    const other = await openSession(client, { ...login, user: 'other', password: 'other', project: { name: 'other' } });
    await expect(other.request('key-manager', { path: `/secrets/${key}/payload`, headers: { accept: '*/*' } })).rejects.toThrow('403'); // prettier-ignore
    expect(await session.request('key-manager', { path: `/secrets/${key}` })).toMatchObject({ bit_length: 256 });
  });

  it('step 2: pass verify, whose instance migrates with one', async () => {
    const { steps } = await json<{ steps: { name: string; ok: boolean }[] }>('verify');
    expect(steps.filter(({ ok }) => !ok)).toEqual([]);
    const passed = steps.map(({ name }) => name);
    expect(passed).toEqual(expect.arrayContaining(['secret', 'encrypted-volume', 'live-migration']));
  });

  it("step 3: come back when an administrator evacuates their instance, whose host ran one of Barbican's APIs", async () => {
    await assertTenantIntact(lab, { mayReboot: true });
    const { ids } = await state();
    const hostOf = async () => String((await admin.json(`server show ${ids['from-sealed']}`))['OS-EXT-SRV-ATTR:host']);
    const host = await hostOf();
    await hastack('lab', 'power', 'off', '--spec', SPEC, host);
    try {
      await soon('Nova knows', async () => admin.run(`compute service set --down ${host} nova-compute`)); // prettier-ignore
      // Debian 12's client fails to print Nova's answer.
      await admin.run(`server evacuate ${ids['from-sealed']}`).catch((error) => expect(String(error)).toContain('to_dict')); // prettier-ignore
      await admin.wait(`server show ${ids['from-sealed']}`, 'ACTIVE');
      expect(await hostOf()).not.toBe(host);
      await assertTenantIntact(lab, { mayReboot: true });
    } finally {
      await hastack('lab', 'power', 'on', '--spec', SPEC, host);
      await soon('its service is up', async () => admin.run(`compute service set --up ${host} nova-compute`), 6 * MINUTES); // prettier-ignore
      await healthy();
    }
  });

  it('step 4: are backed up, incrementally and as an image, and boot in a restore test', async () => {
    if ((await tenant.json<Rows>('image list --name sealed-image')).length === 0) {
      await tenant.run('volume create --size 1 --type encrypted source');
      await tenant.wait('volume show source', 'available');
      await tenant.run('image create --volume source --disk-format raw sealed-image');
      await tenant.wait('image show sealed-image', 'active');
      await tenant.wait('volume show source', 'available');
      await tenant.run('volume delete source');
    }
    await job('run');
    const { address } = await writer();
    await inGuest(lab, { address, user: 'root' }, `echo ${MARKER} | dd of=/dev/vda bs=512 seek=120000 conv=fsync`);
    await assertTenantIntact(lab, { mayReboot: true });
    await job('run');
    expect((await backupStatus()).subjects.flatMap((each) => each.error ?? each.notCovered ?? [])).toEqual([]);
    await job('prove', '--instance', 'from-sealed');
    await copy('out', STORE, KEPT);
    const key = await readFile(tenantFile(lab, 'key'), 'utf8');
    await writeFile(`${KEPT}.json`, JSON.stringify({ key, writer: await writer() }));
  });

  it('step 5: keep Barbican in the spec, and its master key in the secrets', async () => {
    const text = await readFile(SPEC, 'utf8');
    onTestFinished(async () => writeFile(SPEC, text));
    await writeFile(SPEC, text.replace('barbican: true', 'barbican: false'));
    expect(JSON.stringify(await json('plan'))).toContain(
      'the spec removes Barbican, but the cloud has 1 encrypted volume',
    );
    const another = `kek: ${Buffer.alloc(32, 1).toString('base64')}`;
    const spec = parseDocument(text);
    spec.setIn(['config', 'barbican.conf'], parseDocument(`simple_crypto_plugin: { ${another} }`).contents);
    await writeFile(SPEC, spec.toString());
    const before = await on('srv1', 'sha256sum /etc/barbican/barbican.conf');
    await expect(shown('apply', '--lab', '--yes')).rejects.toThrow('is not the one that encrypted the keys');
    expect(await on('srv1', 'sha256sum /etc/barbican/barbican.conf')).toBe(before);
    await writeFile(SPEC, text);
    await shown('apply', '--lab', '--yes');
    await shown('plan', '--detailed-exitcode', '--lab');
  });

  it('step 6: stop a restore of the control plane that lacks their key, and survive one that has it', async () => {
    const directory = join(dirname(SPEC), 'control-plane');
    await shown('backup', '--to', directory, '--lab');
    const id = String((await tenant.json('volume create --size 1 --type encrypted newer'))['id']);
    await tenant.wait(`volume show ${id}`, 'available');
    await expect(shown('restore', '--from', directory, '--lab', '--yes')).rejects.toThrow(`${id}: the backup lacks its encryption key`); // prettier-ignore
    // Barbican refuses an administrator of another project, and Cinder then deletes the key itself.
    await admin.run(`volume delete ${id}`);
    await soon('it is gone', async () => expect(await tenant.json<Rows>('volume list --name newer')).toEqual([]));
    for (const host of ['srv1', 'srv2', 'srv3']) await on(host, `sed -i 's/^kek = .*/kek = ${Buffer.alloc(32, 1).toString('base64')}/' /etc/barbican/barbican.conf`); // prettier-ignore
    expect(JSON.stringify(await json('status'))).toContain('is not the one that encrypted the keys');
    await shown('restore', '--from', directory, '--only', 'galera', '--lab', '--yes');
    await assertTenantIntact(lab, { mayReboot: true });
  });
});

describe.skipIf(TWINS === undefined)('a new cloud with the old repository', { timeout: 45 * MINUTES }, () => {
  it('step 7: cannot restore them until it has Barbican', async () => {
    await readFile(`${KEPT}.json`);
    await shown('lab', 'down');
    await rm(join(dirname(SPEC), '.hastack'), { recursive: true, force: true });
    const spec = parseDocument(await readFile(join(import.meta.dirname, 'specs/backups.yaml'), 'utf8'));
    spec.deleteIn(['services', 'monitoring']);
    await writeFile(SPEC, spec.toString());
    await shown('lab', 'up');
    await shown('apply', '--lab', '--yes');
    await serveRepository();
    await copy('in', STORE, KEPT);
    expect(await shown('backups', 'restore', '--volume', 'sealed', '--lab', '--json')).toContain(
      'this cloud has no Barbican',
    );
    spec.setIn(['services', 'barbican'], { volumeType: 'luks' });
    await writeFile(SPEC, spec.toString());
    await shown('apply', '--lab', '--yes');
  });

  it('step 8: runs the guest, with the marker and every record, and restores the image with its key', async () => {
    const kept = JSON.parse(await readFile(`${KEPT}.json`, 'utf8')) as { key: string; writer: Writer };
    await job('restore', '--instance', 'from-sealed');
    await job('restore', '--image', 'sealed-image');
    lab = await labOf(SPEC);
    const { externalNetwork } = await createAccount(lab);
    await writeFile(tenantFile(lab, 'key'), kept.key);
    await rm(tenantFile(lab, 'key.pub'));
    await open();
    expect(await tenant.json('volume show sealed')).toMatchObject({ encrypted: true, type: 'luks', size: 1 });
    await tenant.run('router create router');
    await tenant.run(`router set --external-gateway ${externalNetwork} router`);
    await tenant.run('router add subnet router home');
    const [port] = await tenant.json<Rows>('port list --server from-sealed');
    const address = String((await tenant.json(`floating ip create --port ${port?.ID} ${externalNetwork}`))['floating_ip_address']); // prettier-ignore
    say('waiting for SSH');
    expect(await markerAt(address)).toBe(MARKER);
    expect(await checkWriter(lab, { ...kept.writer, address }, true)).toEqual([]);
    // Cinder opens the image with its key, to give the volume a new one.
    await tenant.run('volume create --size 2 --type luks --image sealed-image from-image');
    await tenant.wait('volume show from-image', 'available');
  });
});

async function open(): Promise<void> {
  lab = await labOf(SPEC);
  [tenant, admin] = [tenantClient(lab), stockClient(lab, undefined, ['--os-compute-api-version=2.53'])];
  for (const client of [tenant, admin]) onTestFinished(() => client.close());
}

async function state() {
  const found = await loadState(lab);
  if (found === undefined) throw new Error('the tenant has not moved in');
  return found;
}

async function writer(): Promise<Writer> {
  const found = (await state()).writers['from-sealed'];
  if (found === undefined) throw new Error('the tenant has no writer');
  return found;
}

async function markerAt(address: string): Promise<string> {
  const sector = await inGuest(
    lab,
    { address, user: 'root' },
    'dd if=/dev/vda iflag=direct bs=512 skip=120000 count=1',
  );
  return sector.slice(0, MARKER.length);
}
