// A real Debian 13 guest (scripts/debian-guest.sh), used by the resident tenant with the stock client. The tests run in
// order and are not part of `npm test`. HASTACK_FIRMWARE=uefi boots it by UEFI on q35. On running twins:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/debian-guest.test.ts
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { BOOT_ID_FILE, inGuest } from './support/tenant/records.ts';
import { RESIDENT, loadState } from './support/tenant/state.ts';
import { tenantClient } from './support/tenant/tenant.ts';
import { ROOT } from './support/test-cloud.ts';

const UEFI = process.env['HASTACK_FIRMWARE'] === 'uefi';
const NAME = `debian-${randomUUID().slice(0, 8)}`;
const SHOW = `server show ${NAME}`;

withResidentTenant();

describe.skipIf(TWINS === undefined)('a Debian 13 guest', { timeout: 45 * MINUTES }, () => {
  let lab: Lab;
  let admin: StockClient;
  let member: StockClient;
  let address = '';
  const undo: (readonly [StockClient, string])[] = [];
  const ssh = async (script: string): Promise<string> =>
    (await inGuest(lab, { address, user: 'debian' }, script, 20)).trim();
  const rootGiB = async (): Promise<number> => Number(await ssh('findmnt -nbo SIZE /')) / 2 ** 30;

  beforeAll(async () => {
    const file = (await run('sh', [join(ROOT, 'scripts/debian-guest.sh')], { maxBuffer: 2 ** 26 })).stdout.trim();
    lab = await labOf(SPEC);
    admin = stockClient(lab);
    member = tenantClient(lab);
    for (const [size, options] of Object.entries({ small: '--ram 512 --disk 2', large: '--ram 640 --disk 3' })) {
      await admin.run(`flavor create ${options} --private --project ${RESIDENT} ${NAME}-${size}`);
      undo.push([admin, `flavor delete ${NAME}-${size}`]);
    }
    const properties = ['hw_qemu_guest_agent=yes', ...(UEFI ? ['hw_firmware_type=uefi', 'hw_machine_type=q35'] : [])];
    await member.run(
      `image create ${NAME} --disk-format qcow2 --import --file`,
      file,
      ...properties.map((each) => `--property=${each}`),
    );
    undo.push([member, `image delete ${NAME}`]);
    say(`stored as ${String((await member.wait(`image show ${NAME}`, 'active'))['disk_format'])}`);
  }, 60 * MINUTES);

  afterAll(async () => {
    const failures: unknown[] = [];
    for (const [client, command] of undo.toReversed()) await client.run(command).catch((error) => failures.push(error));
    admin?.close();
    member?.close();
    expect(failures).toEqual([]);
  });

  it('boots and takes its key and host name from the metadata service', async () => {
    await member.run(`port create --network home --security-group ssh ${NAME}`);
    undo.push([member, `port delete ${NAME}`]);
    const ip = await member.json(`floating ip create --port ${NAME} ${(await loadState(lab))?.externalNetwork}`);
    address = String(ip['floating_ip_address']);
    undo.push([member, `floating ip delete ${address}`]);
    await member.run(`server create --image ${NAME} --flavor ${NAME}-small --key-name key --port ${NAME} ${NAME}`);
    undo.push([member, `server delete --wait ${NAME}`]);
    await member.wait(SHOW, 'ACTIVE');
    expect(await ssh('cat /etc/debian_version')).toMatch(/^13\./);
    expect(await ssh('hostname')).toBe(NAME);
    expect(await ssh('[ -d /sys/firmware/efi ] && echo uefi || echo bios')).toBe(UEFI ? 'uefi' : 'bios');
    expect(await ssh('systemctl is-active qemu-guest-agent')).toBe('active');
  });

  it('grows its root file system from 1 GiB to the disk of the flavor', async () => {
    expect(await rootGiB()).toBeGreaterThan(1.8);
  });

  it('is snapshotted while it runs', async () => {
    const bootId = await ssh(`echo snapshot >note && sync && cat ${BOOT_ID_FILE}`);
    await member.run(`server image create --name ${NAME}-snapshot ${NAME}`);
    // After the instance, which is rebuilt from it.
    undo.splice(-1, 0, [member, `image delete ${NAME}-snapshot`]);
    await member.wait(`image show ${NAME}-snapshot`, 'active');
    await member.wait(SHOW, 'ACTIVE');
    expect(await ssh(`cat ${BOOT_ID_FILE}`)).toBe(bootId);
  });

  it('is resized, keeps its data and grows again', async () => {
    await ssh('echo resize >note && sync');
    await member.run(`server resize --flavor ${NAME}-large --wait ${NAME}`);
    await member.run(`server resize confirm ${NAME}`);
    await member.wait(SHOW, 'ACTIVE');
    expect(await ssh('cat note')).toBe('resize');
    expect(Number(await ssh(`awk '/^MemTotal/ { print $2 }' /proc/meminfo`))).toBeGreaterThan(512 * 1024);
    expect(await rootGiB()).toBeGreaterThan(2.7);
  });

  it('is rebuilt from the snapshot with the data of that moment', async () => {
    await member.run(`server rebuild --image ${NAME}-snapshot ${NAME}`);
    await member.wait(SHOW, 'ACTIVE');
    expect(await ssh('cat note')).toBe('snapshot');
  });
});
