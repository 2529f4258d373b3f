// A control-plane restore on twins of specs/small-cloud.yaml that have changed since the backup. The tests run in order.
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { consoleRun } from '../../../src/lab/console.ts';
import type { RestoreResult } from '../../../src/operations/restore/flow.ts';
import { MINUTES, scratch, until } from './lab-tools.ts';
import { type StockClient, stockClient } from './stock-client.ts';
import type { TestCloud } from './test-cloud.ts';

const HOSTS = ['srv1', 'srv2'];

export function restoreSteps(opened: () => TestCloud): void {
  let cloud: TestCloud;
  let admin: StockClient;
  let backups: string;
  const ids = { server: '', volume: '', newer: '' };
  const restore = async (flags: string, exitCodes: readonly number[] = []): Promise<RestoreResult> =>
    JSON.parse(await cloud.hastack(`restore --json --from ${backups} ${flags}`, { exitCodes })) as RestoreResult;
  const onHost = async (host: string, text: string): Promise<string> =>
    (await consoleRun(await cloud.lab(), host, { text, timeout: 60 })).stdout;
  const runsOn = async (): Promise<readonly string[]> => {
    const lists = await Promise.all(HOSTS.map(async (host) => onHost(host, 'virsh list --uuid')));
    return HOSTS.filter((_, index) => lists[index]?.includes(ids.server));
  };

  beforeAll(async () => {
    cloud = opened();
    admin = stockClient(await cloud.lab());
    backups = await scratch();
  });
  afterAll(async () => {
    if (ids.server !== '') await admin.run(`server delete --wait ${ids.server}`);
    if (ids.volume !== '') await admin.run(`volume delete ${ids.volume}`);
    admin.close();
    await rm(backups, { recursive: true });
  }, 5 * MINUTES);

  it('finds no difference right after a backup', async () => {
    ids.server = String((await admin.json('server create --flavor tiny --image blank --network lan moves'))['id']);
    ids.volume = String((await admin.json('volume create --size 1 grows'))['id']);
    await admin.wait(`server show ${ids.server}`, 'ACTIVE');
    await admin.wait(`volume show ${ids.volume}`, 'available');
    await cloud.hastack(`backup --to ${backups}`);
    expect((await restore('--dry-run')).plan.differences).toEqual([]);
  });

  it('lists what has changed, and refuses', async () => {
    const before = await runsOn();
    await admin.run(`server migrate --live-migration ${ids.server}`);
    await admin.run(`volume set --size 3 ${ids.volume}`);
    ids.newer = String((await admin.json('volume create --size 1 newer'))['id']);
    await until('the instance has moved', 300, async () => !(await runsOn()).includes(before[0] ?? ''));
    await admin.wait(`server show ${ids.server}`, 'ACTIVE');
    const { plan } = await restore('--dry-run');
    expect(plan.differences.map(({ id, change }) => [id, change])).toEqual([
      [ids.server, 'moved'],
      [ids.volume, 'resized'],
      [ids.newer, 'created'],
    ]);
    expect(JSON.stringify(await restore('--yes', [1]))).toContain('resized from 1 to 3 GiB');
    expect(await admin.json(`volume show ${ids.newer}`)).toMatchObject({ status: 'available' });
    await admin.run(`volume delete ${ids.newer}`);
  });

  it('refuses a guest that could run twice, whatever the flags', async () => {
    expect(JSON.stringify(await restore('--yes --accept-differences', [1]))).toContain('must be shut down first');
  });

  it('restores once that guest is off: it then runs once, and the volume cannot be cut', async () => {
    const [host = ''] = await runsOn();
    await onHost(host, `virsh destroy ${ids.server}`);
    expect((await restore('--yes --accept-differences')).state).toBe('restored');
    await admin.run(`server reboot --hard ${ids.server}`);
    await admin.wait(`server show ${ids.server}`, 'ACTIVE');
    expect(await runsOn()).toEqual(HOSTS.filter((each) => each !== host));
    await onHost(host, `virsh undefine ${ids.server}`);
    expect(await admin.json(`volume show ${ids.volume}`)).toMatchObject({ size: 3 });
    await expect(admin.run(`volume set --size 2 ${ids.volume}`)).rejects.toThrow();
    expect(await onHost('srv1', `rbd info volumes/volume-${ids.volume}`)).toContain('size 3 GiB');
  });
}
