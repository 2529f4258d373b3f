// What tenants do every day, with the stock client as an ordinary member. The tests of a group run in order.
// Needs the twins `everyday` of specs/twins.json: the small cloud with an aggregate and jumbo frames.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/everyday.test.ts
import { randomUUID } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import { MINUTES } from './support/lab-tools.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { type StockClient, labOf, restoreBackup, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { OFFSET, SECTOR, inGuest } from './support/tenant/records.ts';
import { RESIDENT, loadState, tenantFile } from './support/tenant/state.ts';
import { tenantClient } from './support/tenant/tenant.ts';

const NAME = `everyday-${randomUUID().slice(0, 8)}`;
const SHOW = `server show ${NAME}`;
const PEER_ADDRESS = '192.168.77.250';

withResidentTenant();

describe.skipIf(TWINS === undefined)('everyday operations', { timeout: 20 * MINUTES }, () => {
  let lab: Lab;
  let admin: StockClient;
  let member: StockClient;
  let address = '';
  let server = '';
  const undo: (readonly [StockClient, string])[] = [];

  const ssh = async (script: string) => (await inGuest(lab, { address, user: 'root' }, script, 4)).trim();
  const write = async (disk: string, text: string) =>
    ssh(`echo ${text} | dd of=/dev/${disk} seek=${OFFSET / SECTOR} conv=sync,fsync`);
  const read = async (disk: string) =>
    ssh(`dd if=/dev/${disk} iflag=direct skip=${OFFSET / SECTOR} count=1 | tr -d '\\0'`);
  const hostOf = async (id: string) => (await admin.json(`server show ${id}`))['OS-EXT-SRV-ATTR:host'];

  async function onController(text: string) {
    const { code, stdout, stderr } = await consoleRun(lab, 'srv1', { text: `set -e\n${text}`, timeout: 600 });
    expect(code, stderr).toBe(0);
    return stdout.trim();
  }

  beforeAll(async () => {
    lab = await labOf(SPEC);
    admin = stockClient(lab);
    member = tenantClient(lab);
  });

  afterAll(async () => {
    const failures: unknown[] = [];
    for (const [client, command] of undo.toReversed()) await client.run(command).catch((error) => failures.push(error));
    admin.close();
    member.close();
    expect(failures).toEqual([]);
  });

  describe('an instance', () => {
    beforeAll(async () => {
      await member.run(`port create --network home --security-group ssh ${NAME}`);
      undo.push([member, `port delete ${NAME}`]);
      const ip = await member.json(`floating ip create --port ${NAME} ${(await loadState(lab))?.externalNetwork}`);
      address = String(ip['floating_ip_address']);
      undo.push([member, `floating ip delete ${address}`]);
      await member.run(
        `server create --image private-image --flavor ${RESIDENT} --key-name key --port ${NAME} ${NAME}`,
      );
      undo.push([member, `server delete --wait ${NAME}`]);
      server = String((await member.wait(SHOW, 'ACTIVE'))['id']);
      await write('vda', 'thesis');
    });

    it('is a copy-on-write clone of its image', async () => {
      expect(await onController(`rbd info vms/${server}_disk`)).toContain('parent: images/');
    });

    it('is snapshotted inside Ceph', async () => {
      await member.run(`server image create --name ${NAME} ${NAME}`);
      undo.unshift([member, `image delete ${NAME}`]);
      const image = await member.wait(`image show ${NAME}`, 'active');
      await member.wait(SHOW, 'ACTIVE');
      // Glance computes a checksum of whatever is uploaded to it.
      expect(image['checksum'] ?? null).toBeNull();
    });

    it('keeps its disk through a cold migration', async () => {
      await write('vda', 'revised');
      const before = await hostOf(server);
      await admin.run(`server migrate --wait ${server}`);
      await member.run(`server resize confirm ${NAME}`);
      await member.wait(SHOW, 'ACTIVE');
      expect(await hostOf(server)).not.toBe(before);
      expect(await read('vda')).toBe('revised');
    });

    it('is rebuilt from the snapshot, which cannot be deleted meanwhile', async () => {
      await member.run(`server rebuild --image ${NAME} ${NAME}`);
      await member.wait(SHOW, 'ACTIVE');
      await expect(member.run(`image delete ${NAME}`)).rejects.toThrow(/409/);
      expect(await read('vda')).toBe('thesis');
    });

    it('shows its disk to a rescue system', async () => {
      await member.run(`server rescue --image private-image ${NAME}`);
      await member.wait(SHOW, 'RESCUE');
      expect([await read('vda'), await read('vdb')]).toEqual(['', 'thesis']);
      await member.run(`server unrescue ${NAME}`);
      await member.wait(SHOW, 'ACTIVE');
    });

    it('keeps its disk while it is shelved', async () => {
      await write('vda', 'shelved');
      await member.run(`server shelve ${NAME}`);
      await member.wait(SHOW, 'SHELVED_OFFLOADED');
      await member.run(`server unshelve ${NAME}`);
      await member.wait(SHOW, 'ACTIVE');
      expect(await read('vda')).toBe('shelved');
      expect(await member.run('image list')).not.toContain(`${NAME}-shelved`);
    });
  });

  it('a volume cloned from an image is backed up, and restored with its data', async () => {
    const ids: string[] = [];
    for (const options of [`--image private-image ${NAME}`, `${NAME}-restored`]) {
      const id = String((await member.json(`volume create --size 1 ${options}`))['id']);
      undo.push([member, `volume delete ${id}`]);
      await member.wait(`volume show ${id}`, 'available');
      ids.push(id);
    }
    const [original = '', restored = ''] = ids;
    const digest = async (id: string) => onController(`rbd export volumes/volume-${id} - | head -c ${OFFSET} | cksum`);
    expect(await onController(`rbd info volumes/volume-${original}`)).toContain('parent: images/');
    expect(await digest(restored)).not.toBe(await digest(original));
    await member.run(`volume backup create --name ${NAME} ${original}`);
    undo.push([member, `volume backup delete ${NAME}`]);
    await member.wait(`volume backup show ${NAME}`, 'available');
    await restoreBackup(member, NAME, restored);
    await member.wait(`volume show ${restored}`, 'available');
    expect(await digest(restored)).toBe(await digest(original));
  });

  it('a flavor that asks for a property runs only in the aggregate that has it', async () => {
    const boot = async (value: string) => {
      const name = `${NAME}-${value}`;
      await admin.run(
        `flavor create --ram 128 --disk 1 --property aggregate_instance_extra_specs:ssd=${value} ${name}`,
      );
      undo.push([admin, `flavor delete ${name}`]);
      await member.run(`server create --image shared-image --flavor ${name} --network home ${name}`);
      undo.push([member, `server delete --wait ${name}`]);
      return String((await member.wait(`server show ${name}`, 'ACTIVE'))['id']);
    };
    await expect(boot('nowhere')).rejects.toThrow(/No valid host/);
    expect(await hostOf(await boot('true'))).toBe('srv2');
  });

  it('jumbo frames reach instances although the external network has an MTU of 1500', async () => {
    expect((await member.json('network show home'))['mtu']).toBe(9000 - 58);
    const guest = { address: (await loadState(lab))?.writers['from-image']?.address ?? '', user: 'root' };
    expect(await inGuest(lab, guest, 'cat /sys/class/net/e*/mtu')).toBe('8942\n');
    // Only traffic between hosts is tunnelled: OVN answers for the router locally.
    const peer = `${NAME}-peer`;
    const here = String((await member.json('server show from-image'))['id']);
    const elsewhere = (await hostOf(here)) === 'srv1' ? 'srv2' : 'srv1';
    await member.run(
      `port create --network home --disable-port-security --fixed-ip ip-address=${PEER_ADDRESS} ${peer}`,
    );
    undo.push([member, `port delete ${peer}`]);
    await member.run(`server create --image private-image --flavor ${RESIDENT} --port ${peer} ${peer}`);
    undo.push([member, `server delete --wait ${peer}`]);
    const there = String((await member.wait(`server show ${peer}`, 'ACTIVE'))['id']);
    if ((await hostOf(there)) !== elsewhere) await admin.run(`server migrate --live-migration --wait ${there}`);
    expect(await hostOf(there)).toBe(elsewhere);
    await expect
      .poll(async () => inGuest(lab, guest, `ping -c 3 -s 8900 ${PEER_ADDRESS} || :`), { timeout: 5 * MINUTES })
      .toContain('3 packets received');
    // Through the router to the external network.
    expect(await inGuest(lab, guest, 'head -c 1000000 /dev/zero')).toHaveLength(1_000_000);
  });

  it.each([
    ['nova', 'instances'],
    ['cinder', 'volumes'],
    ['glance', 'image_locations'],
    ['heat', 'stack'],
  ])('%s purges the records of objects deleted long ago, and only those', async (service, table) => {
    const sql = async (query: string) => onController(`mariadb -N ${service} -e '${query}'`);
    const count = async (where: string) => Number(await sql(`SELECT COUNT(*) FROM ${table} WHERE ${where}`));
    await createAndDelete(service);
    await expect
      .poll(async () => count('deleted_at IS NOT NULL'), { timeout: 2 * MINUTES, interval: 2000 })
      .not.toBe(0);
    const deleted = `deleted_at <= "${await sql('SELECT UTC_TIMESTAMP()')}"`;
    const before = await count(deleted);
    await onController(`systemctl start hastack-${service}-purge`);
    expect(await count(deleted)).toBe(before);
    await onController(`systemd-run --wait --uid ${service} /usr/local/lib/hastack/${service}-purge 0`);
    expect(await count(deleted)).toBe(0);
  });

  async function createAndDelete(service: string) {
    const name = `${NAME}-purged`;
    const [kind, options, status] = {
      nova: ['server', `--image shared-image --flavor ${RESIDENT} --network home`, 'ACTIVE'],
      cinder: ['volume', '--size 1', 'available'],
      glance: ['image', `--file ${tenantFile(lab, 'shared.raw')}`, 'active'],
      heat: ['stack', `--template ${tenantFile(lab, 'empty.yaml')}`, 'CREATE_COMPLETE'],
    }[service] as [string, string, string];
    await writeFile(tenantFile(lab, 'empty.yaml'), 'heat_template_version: wallaby\n');
    await member.run(`${kind} create ${options} ${name}`);
    await member.wait(`${kind} show ${name}`, status);
    await member.run(`${kind} delete ${name}`, ...(kind === 'stack' ? ['--yes'] : []));
  }
});
