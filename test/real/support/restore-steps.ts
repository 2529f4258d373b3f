// A control-plane restore on twins of specs/small-cloud.yaml that have changed since the backup. The tests run in order.
// The short form migrates an instance, grows a volume and creates an instance. The long one makes every kind of change.
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Difference } from '../../../src/operations/restore/differences.ts';
import type { RestoreResult } from '../../../src/operations/restore/flow.ts';
import { NBCTL } from '../../../src/operations/restore/northbound.ts';
import { ChangingCloud, killAt } from './changing-cloud.ts';
import { MINUTES, scratch, until } from './lab-tools.ts';
import { assertTenantIntact } from './tenant/tenant.ts';
import type { TestCloud } from './test-cloud.ts';
import { soon } from './twin-cloud.ts';

/** The newer instance has it as an allowed address. */
const VIP = '192.168.77.254';
const SHORT = ['address attachments', 'grows resized', 'migrates moved', 'newer created'];
const LONG = [
  'deleted deleted',
  'evacuated moved',
  'loose created',
  'migrates attachments',
  'resized resized',
  'started started',
  'stopped attachments',
  'stopped stopped',
];

export function restoreSteps(opened: () => TestCloud, form: 'short' | 'long'): void {
  const isLong = form === 'long';
  const running = isLong ? ['migrates', 'evacuated', 'resized', 'started'] : ['migrates'];
  let cloud: TestCloud;
  let changing: ChangingCloud;
  let backups: string;
  const restore = async (flags: string): Promise<RestoreResult> =>
    JSON.parse(await cloud.hastack(`restore --json --from ${backups} ${flags}`)) as RestoreResult;
  const status = async (): Promise<string> => cloud.hastack('status --json');

  beforeAll(async () => {
    cloud = opened();
    changing = new ChangingCloud(await cloud.lab());
    backups = await scratch();
  });
  afterAll(async () => {
    changing.close();
    await rm(backups, { recursive: true });
  });

  it('finds no difference right after a backup', async () => {
    await changing.createServers([...running, ...(isLong ? ['stopped', 'deleted'] : [])]);
    await changing.createVolume('grows');
    if (isLong) {
      await changing.createVolume('moves', 'stopped');
      await changing.tenant.run(`server stop ${changing.id('started')}`);
      await changing.settled('started', 'SHUTOFF');
    }
    await cloud.hastack(`backup --to ${backups}`);
    expect((await restore('--dry-run')).plan.differences).toEqual([]);
  });

  it('lists what has changed since', async () => {
    await changing.migrate('migrates');
    await changing.tenant.run(`volume set --size 3 ${changing.id('grows')}`);
    await (isLong ? changeEverything(changing) : changing.createServers(['newer']));
    const [own] = await changing.tenant.json<{ ID: string }[]>(`port list --server ${changing.id('newer')}`);
    await changing.tenant.run(`port create --network home --fixed-ip ip-address=${VIP} vip`);
    await changing.tenant.run(`port set --allowed-address ip-address=${VIP} ${own?.ID}`);
    await changing.expectServing([...running, 'newer'], true);
    const { plan } = await restore('--dry-run');
    const named = ({ subject, id }: Difference): string =>
      subject === 'floating IP' ? 'address' : changing.nameOf(id);
    const listed = new Set(plan.differences.map((each) => `${named(each)} ${each.change}`));
    // The scheduler may resize on either host.
    listed.delete('resized moved');
    expect([...listed].toSorted()).toEqual([...SHORT, ...(isLong ? LONG : [])].toSorted());
    expect(plan.refused).toBeUndefined();
  });

  it('restores: every guest keeps running, once, with its network', async () => {
    if (isLong) await killAt('correct the databases', ['restore', '--lab', '--yes', '--from', backups, cloud.original]);
    expect((await restore('--yes')).state).toBe('restored');
    const since = Date.now();
    await changing.expectWriting([...running, 'newer']);
    // Neutron would correct OVN after five minutes.
    expect(Date.now() - since).toBeLessThan(2 * MINUTES);
    await changing.expectServing(running);
    await assertTenantIntact(changing.lab);
    if (!isLong) return;
    expect(await changing.runsOn('stopped')).toEqual([]);
    await changing.settled('stopped', 'SHUTOFF');
    expect(await changing.admin.json(`server show ${changing.id('deleted')}`)).toMatchObject({ status: 'ERROR' });
    expect(JSON.stringify((await changing.settled('resized'))['flavor'])).toContain('small');
  });

  it("keeps a newer instance's addresses, and lists it until it is adopted", async () => {
    const id = changing.id('newer');
    expect(await status()).toContain(id);
    const [port] = await changing.admin.json<{ 'Fixed IP Addresses': { ip_address: string }[] }[]>(
      `port list --device-id ${id}`,
    );
    for (const address of [port?.['Fixed IP Addresses'][0]?.ip_address, VIP]) {
      const taken = `port create --network home --fixed-ip ip-address=${address} thief`;
      await expect(changing.tenant.run(taken)).rejects.toThrow('already allocated');
    }
    expect(
      await changing.on('srv1', `${NBCTL} --bare --columns=options find Logical_Switch_Port type=virtual`),
    ).toContain(VIP);
    await cloud.hastack(`instance adopt ${id}`);
    if (isLong) {
      expect(await status()).toContain(changing.id('loose'));
      await cloud.hastack(`instance adopt --project resident ${changing.id('loose')}`);
      expect(await status()).not.toContain(changing.id('loose'));
    }
    expect(await status()).not.toContain(id);
    expect(await changing.tenant.json(`server show ${id}`)).toMatchObject({ name: 'newer' });
    await changing.expectServing(['newer']);
  });

  it('a hard reboot starts no second guest', async () => {
    for (const name of [...running, 'newer']) await changing.tenant.run(`server reboot --hard ${changing.id(name)}`);
    await changing.expectServing(running, true);
    await changing.expectServingWithoutKey('newer');
    if (!isLong) return;
    const [host = ''] = await changing.runsOn('migrates');
    const disks = await changing.on(host, `virsh domblklist ${changing.id('migrates')}`);
    for (const name of ['moves', 'added']) expect(disks).toContain(changing.id(name));
    await changing.tenant.run(`server start ${changing.id('stopped')}`);
    await changing.expectServing(['stopped'], true);
    expect((await changing.settled('stopped'))['volumes_attached']).toEqual([]);
    for (const name of ['newer', 'migrates']) await changing.migrate(name);
    await changing.expectServing(['migrates']);
    await changing.expectServingWithoutKey('newer');
  });

  it('extending a volume never cuts it', async () => {
    await expect(changing.tenant.run(`volume set --size 2 ${changing.id('grows')}`)).rejects.toThrow();
    for (const id of changing.volumes.values()) {
      const size = async (): Promise<string> => changing.on('srv1', `rbd info volumes/volume-${id}`);
      expect(await size()).toContain(id === changing.id('grows') ? 'size 3 GiB' : 'size 1 GiB');
      await changing.admin.run(`volume set --size 4 ${id}`);
      await until('the volume has grown', 60, async () => (await size()).includes('size 4 GiB'));
    }
  });

  it('all of it can be deleted, and the records then match the cloud', async () => {
    await changing.tenant.run('port delete vip');
    await changing.remove();
    await until('nothing is left', 120, async () => {
      const left = await changing.on('srv1', 'rbd ls vms; rbd ls volumes');
      return ![...changing.servers.values(), ...changing.volumes.values()].some((id) => left.includes(id));
    });
    await cloud.hastack(`backup --to ${backups}`);
    expect((await restore('--dry-run')).plan.differences).toEqual([]);
  });
}

/** The newer instance takes the address of the deleted one. */
async function changeEverything(cloud: ChangingCloud): Promise<void> {
  const { admin, tenant } = cloud;
  const addresses = JSON.stringify((await cloud.settled('deleted'))['addresses']);
  await tenant.run(`server delete --wait ${cloud.id('deleted')}`);
  await tenant.run(`server stop ${cloud.id('stopped')}`);
  await tenant.run(`server start ${cloud.id('started')}`);
  await admin.run(`server resize --flavor small ${cloud.id('resized')}`);
  await cloud.settled('resized', 'VERIFY_RESIZE');
  await admin.run(`server resize confirm ${cloud.id('resized')}`);
  await cloud.settled('stopped', 'SHUTOFF');
  await tenant.run(`server remove volume ${cloud.id('stopped')} ${cloud.id('moves')}`);
  await tenant.wait(`volume show ${cloud.id('moves')}`, 'available');
  await cloud.attach('moves', 'migrates');
  await cloud.createVolume('added', 'migrates');
  await cloud.createVolume('loose');
  const network = String((await tenant.json('network show home'))['id']);
  await cloud.createServers(
    ['newer'],
    `--nic net-id=${network},v4-fixed-ip=${/192\.168\.77\.\d+/.exec(addresses)?.[0]}`,
  );
  await cloud.createVolume('own', 'newer');
  await evacuate(cloud, 'evacuated');
}

/** Only this guest and nova-compute are ended, so that the others on its host keep running. */
async function evacuate(cloud: ChangingCloud, name: string): Promise<void> {
  const [host = ''] = await cloud.runsOn(name);
  const service = `compute service set ${host} nova-compute`;
  await cloud.on(host, `systemctl stop nova-compute; virsh destroy ${cloud.id(name)}`);
  await cloud.admin.run(`${service} --down`);
  // The client of Debian 12 sends the request, and then fails to print the answer.
  await cloud.admin.run(`server evacuate ${cloud.id(name)}`).catch((error: unknown) => {
    if (!String(error).includes('TupleWithMeta')) throw error;
  });
  await until(`${name} runs again`, 300, async () => (await cloud.runsOn(name)).length === 1);
  await cloud.settled(name);
  await cloud.on(host, 'systemctl start nova-compute');
  await soon('nova-compute has cleaned up', async () => cloud.admin.run(`${service} --up`), 2 * MINUTES);
}
