// Instances in unusual states, and the addresses of restored ones, on the twins `backups`. The steps build on each other,
// and need room for five instances.
//   HASTACK_TWINS=SPEC npm run real -- test/real/backups-addresses.test.ts --bail 1
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { backupStatus, checksum, job, serveRepository } from './support/backup-twins.ts';
import { MINUTES, until } from './support/lab-tools.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { OBJECTS } from './support/tenant/objects.ts';
import { loadState, tenantFile } from './support/tenant/state.ts';
import { moveIn, tenantClient } from './support/tenant/tenant.ts';

type Rows = readonly Readonly<Record<string, string>>[];

const BOOT = 'server create --flavor resident --image campus';
const PORT = 'mac_address fixed_ips port_security_enabled allowed_address_pairs security_group_ids project_id';

let admin: StockClient;
let tenant: StockClient;
let outside = '';
/** The instance with three ports, and what they were at its backup. */
let id = '';
let before: readonly Readonly<Record<string, unknown>>[] = [];
let leftover = '';
/** Of its first port, which stays allocated, and of its second, which is released. */
const floating: string[] = [];

describe.skipIf(TWINS === undefined)("instances on an admin's shared network", { timeout: 8 * MINUTES }, () => {
  beforeAll(async () => {
    const lab = await labOf(SPEC);
    // Only the account.
    await moveIn(
      lab,
      OBJECTS.map(({ name }) => name),
    );
    [admin, tenant] = [stockClient(lab), tenantClient(lab)];
    outside = (await loadState(lab))?.externalNetwork ?? '';
    await serveRepository();
    await removeAll();
    await admin.run('network create --share campus');
    await admin.run('subnet create --network campus --subnet-range 192.168.88.0/24 campus');
    await admin.run('router create campus');
    await admin.run(`router set --external-gateway ${outside} campus`);
    await admin.run('router add subnet campus campus');
    // It stays: until the next run, the deleted root disks are its clones.
    if ((await tenant.json<Rows>('image list --name campus')).length === 0)
      await tenant.run('image create campus --file', tenantFile(lab, 'shared.raw'));
  }, 5 * MINUTES);

  afterAll(async () => {
    await removeAll();
    tenant.close();
    admin.close();
  }, 5 * MINUTES);

  it('are backed up in ERROR, RESCUE and VERIFY_RESIZE, unless they are excluded', async () => {
    leftover = String((await tenant.json('port create --network campus leftover'))['id']);
    id = String((await tenant.json(`${BOOT} --network campus --network campus --port leftover campus-error`))['id']);
    await tenant.run(`${BOOT} --network campus campus-rescue`);
    await tenant.run(`${BOOT} --network campus campus-resize`);
    await tenant.run(`${BOOT} --network campus --property hastack-backup=false campus-excluded`);
    await admin.run('flavor create --ram 128 --disk 2 campus');
    for (const name of ['error', 'rescue', 'resize', 'excluded'])
      await tenant.wait(`server show campus-${name}`, 'ACTIVE');
    await tenant.run('server rescue campus-rescue');
    await tenant.run('server resize --flavor campus campus-resize');

    const [first, second] = (await portIds(id)).filter((port) => port !== leftover);
    await admin.run(`port set --allowed-address ip-address=192.168.88.250 ${first}`);
    await admin.run(`port set --no-security-group --disable-port-security ${second}`);
    for (const port of [first, second])
      floating.push(String((await tenant.json(`floating ip create --port ${port} ${outside}`))['floating_ip_address']));
    before = await portsOf(id);
    expect(before).toHaveLength(3);

    await admin.run(`server set --state error ${id}`);
    await tenant.wait('server show campus-rescue', 'RESCUE');
    await tenant.wait('server show campus-resize', 'VERIFY_RESIZE');
    await job('run');
    const { subjects } = await backupStatus();
    const covered = { backup: expect.any(String), error: null, notCovered: null };
    expect(Object.fromEntries(subjects.map((each) => [each.name, each]))).toMatchObject({
      'campus-error': covered,
      'campus-rescue': covered,
      'campus-resize': covered,
      'campus-excluded': { backup: null, notCovered: 'it has the property hastack-backup=false' },
    });
    // The clones of the backups are in nobody's way.
    await tenant.run('server resize revert campus-resize');
    await tenant.run('server unrescue campus-rescue');
    for (const name of ['rescue', 'resize']) await tenant.wait(`server show campus-${name}`, 'ACTIVE');
  });

  it('take nothing from the original', async () => {
    const { restored = [] } = await job('restore', '--instance', id);
    const copy = restored[0]?.id ?? '';
    expect(await checksum(`vms/${copy}_disk`)).toBe(await checksum(`vms/${id}_disk`));
    expect(await portsOf(id)).toEqual(before);
    const bare = { allowed_address_pairs: [], floating: [] };
    expect(await portsOf(copy)).toMatchObject([bare, bare, bare]);
  });

  it('get their addresses, port settings and floating IPs back once it is deleted', async () => {
    await deleteServers([id]);
    await tenant.run(`floating ip delete ${floating[1]}`);
    const { restored = [] } = await job('restore', '--instance', id);
    expect(restored).toMatchObject([{ name: 'campus-error', started: true }]);
    expect(await portsOf(restored[0]?.id ?? '')).toEqual(before);
    expect(await portIds(restored[0]?.id ?? '')).toContain(leftover);
  });
});

/** `--wait` takes the state ERROR for a failed deletion. */
async function deleteServers(servers: readonly string[]): Promise<void> {
  await tenant.run('server delete', ...servers);
  await until('the instances are deleted', 120, async () => {
    const listed = await tenant.run('server list');
    return !servers.some((server) => listed.includes(server));
  });
}

async function portIds(server: string): Promise<readonly string[]> {
  return (await tenant.json<Rows>(`port list --server ${server}`)).map((row) => row['ID'] ?? '');
}

async function portsOf(server: string): Promise<typeof before> {
  const ports: Record<string, unknown>[] = [];
  for (const port of await portIds(server)) {
    const shown = await tenant.json(`port show ${port} -c ${PORT.split(' ').join(' -c ')}`);
    const rows = await tenant.json<Rows>(`floating ip list --port ${port}`);
    ports.push({ ...shown, floating: rows.map((row) => row['Floating IP Address']) });
  }
  return ports.toSorted((a, b) => String(a['mac_address']).localeCompare(String(b['mac_address'])));
}

/** Also what an earlier, failed run has left. */
async function removeAll(): Promise<void> {
  const ids = async (client: StockClient, list: string, prefix = '') =>
    (await client.json<Rows>(list))
      .filter((row) => (row['Name'] ?? '').startsWith(prefix))
      .map((row) => `${row['ID']}`);
  const servers = await ids(tenant, 'server list', 'campus-');
  if (servers.length > 0) await deleteServers(servers);
  for (const flavor of await ids(admin, 'flavor list', 'campus')) await admin.run(`flavor delete ${flavor}`);
  for (const router of await ids(admin, 'router list', 'campus')) {
    for (const ip of await ids(admin, `floating ip list --router ${router}`))
      await admin.run(`floating ip delete ${ip}`);
    await admin.run(`router remove subnet ${router} campus`);
    await admin.run(`router delete ${router}`);
  }
  for (const network of await ids(admin, 'network list', 'campus')) {
    for (const port of await ids(tenant, `port list --network ${network}`)) await tenant.run(`port delete ${port}`);
    await admin.run(`network delete ${network}`);
  }
}
