// `hastack instance import` of a real Debian 13 guest into the resident tenant's project. Not part of `npm test`.
// The OVA needs virt-v2v on this machine (apt-get install virt-v2v ovmf). Without Cinder only the bare disk is imported.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/import.test.ts
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Lab } from '../../src/lab/context.ts';
import { ovaVm, proxmoxVm, runIn } from '../../src/operations/import/testing/vms.ts';
import { foreignGuest } from './support/foreign-guest.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { HASTACK, SPEC, TWINS, hastack } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { inGuest } from './support/tenant/records.ts';
import { RESIDENT, loadState, tenantFile } from './support/tenant/state.ts';
import { tenantClient } from './support/tenant/tenant.ts';

const NAME = `imported-${randomUUID().slice(0, 8)}`;
const FACTS = `[ -d /sys/firmware/efi ] && echo uefi || echo bios
  cat /sys/class/net/e*/address; findmnt -no SOURCE /; head -c 13 /dev/?db`;

withResidentTenant();

describe.skipIf(TWINS === undefined)('hastack instance import', { timeout: 60 * MINUTES }, () => {
  let lab: Lab;
  let admin: StockClient;
  let member: StockClient;
  let scratch = '';
  let directory = '';
  let system = '';
  let floating = '';

  const words = (source: string, more: string): readonly string[] => [
    ...`instance import --lab --project ${RESIDENT} --name ${NAME} --flavor ${NAME} --security-group ssh ${more}`.split(
      ' ',
    ),
    '--work-dir',
    join(scratch, 'work'),
    source,
    SPEC,
  ];
  const hasCinder = (): boolean => 'cinder' in lab.cluster.services;
  const checksums = (): string => runIn(directory, 'sha256sum -- *');

  async function idsOf(kind: string): Promise<readonly string[]> {
    if (kind === 'volume' && !hasCinder()) return [];
    const all = await member.json<readonly { readonly ID: string; readonly Name: string }[]>(`${kind} list`);
    return all.filter(({ Name }) => Name.startsWith(NAME)).map(({ ID }) => ID);
  }

  /** kill -9 as soon as it prints `line`. */
  async function killedAt(line: RegExp, command: readonly string[]): Promise<string> {
    const child = spawn(HASTACK, command, { detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
    let printed = '';
    child.stdout.on('data', (text: Buffer) => {
      const seen = line.test(printed);
      printed += text.toString();
      if (!seen && line.test(printed) && child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    });
    const [, signal] = (await once(child, 'close')) as [number | null, string | null];
    say(printed);
    expect(signal).toBe('SIGKILL');
    return printed;
  }

  async function overSsh(script: string): Promise<readonly string[]> {
    await member.run(`floating ip set --port ${NAME}-net0 ${floating}`);
    return (await inGuest(lab, { address: floating, user: 'root' }, script, 25)).trim().split('\n');
  }

  beforeAll(async () => {
    lab = await labOf(SPEC);
    admin = stockClient(lab);
    member = tenantClient(lab);
    scratch = mkdtempSync(join(process.env['HASTACK_TEST_LABS'] ?? '/var/tmp', 'import-'));
    directory = join(scratch, 'source');
    system = await foreignGuest(scratch, tenantFile(lab, 'key.pub'));
    await admin.run(`flavor create --ram 512 --disk 1 --private --project ${RESIDENT} ${NAME}`);
    const ip = await member.json(`floating ip create ${(await loadState(lab))?.externalNetwork}`);
    floating = String(ip['floating_ip_address']);
  }, 60 * MINUTES);

  beforeEach(() => mkdirSync(directory));

  afterEach(async () => {
    rmSync(directory, { recursive: true });
    for (const id of await idsOf('server')) await member.run(`server delete --wait ${id}`);
    await hastack(...words('none', '--discard')).catch((error: Error) => {
      if (!error.message.includes('no unfinished import')) throw error;
    });
    for (const id of await idsOf('volume')) {
      await member.wait(`volume show ${id}`, 'available');
      await member.run(`volume delete ${id}`);
    }
    await expect.poll(async () => idsOf('volume'), { timeout: 5 * MINUTES, interval: 3000 }).toEqual([]);
    for (const kind of ['image', 'port']) for (const id of await idsOf(kind)) await member.run(`${kind} delete ${id}`);
  }, 20 * MINUTES);

  afterAll(async () => {
    rmSync(scratch, { recursive: true, force: true });
    if (floating !== '') await member.run(`floating ip delete ${floating}`);
    await admin.run(`flavor delete ${NAME}`);
    admin.close();
    member.close();
  }, 5 * MINUTES);

  it('imports a Proxmox VM with two disks, although it is killed at every step', async ({ skip }) => {
    skip(!hasCinder());
    const command = words(proxmoxVm(directory, system), '--network vmbr0.20=home --ip 192.168.77.201');
    const before = checksums();
    await killedAt(/scsi0: copying/, command);
    await killedAt(/scsi0: uploading/, command);
    expect(await killedAt(/scsi1: creating a volume/, command)).not.toContain('scsi0: copying');
    expect(await killedAt(/starting/, command)).not.toContain('uploading');
    expect(await hastack(...command)).toMatch(/is imported: .*192\.168\.77\.201/);
    expect(await hastack(...command)).toContain('was imported before');

    expect(await overSsh(FACTS)).toEqual(['bios', 'bc:24:11:0a:0b:0c', '/dev/sda2', 'vm-100-disk-0']);
    expect([await idsOf('server'), await idsOf('volume'), await idsOf('port')].map(({ length }) => length)).toEqual([
      1, 2, 1,
    ]);
    expect(await admin.json(`role assignment list --project ${RESIDENT} --user admin`)).toEqual([]);
    expect(readdirSync(join(scratch, 'work'))).toEqual([]);
    expect(checksums()).toBe(before);
  });

  it('imports an OVA through virt-v2v', async ({ skip }) => {
    skip(!hasCinder());
    const command = words(ovaVm(directory, system), '--network home');
    const before = checksums();
    say(await hastack(...command));
    const facts = await overSsh(`${FACTS}; echo; ls /boot/*.pre-v2v | wc -l`);
    expect(facts).toEqual(['uefi', '00:50:56:0a:0b:0c', '/dev/vda2', 'web-disk2.vmd', '1']);
    expect(checksums()).toBe(before);
  });

  it('imports a bare disk image', async () => {
    say(await hastack(...words(system, '--network home')));
    expect(await overSsh('findmnt -no SOURCE /')).toEqual(['/dev/vda2']);
  });

  it('leaves nothing after --discard', async () => {
    await killedAt(/uploading/, words(system, '--network home'));
    expect(await idsOf('image')).toHaveLength(1);
    await hastack(...words(system, '--discard'));
    for (const kind of ['server', 'volume', 'image', 'port']) expect(await idsOf(kind)).toEqual([]);
  });

  it('refuses an image with a backing file, and creates nothing', async () => {
    runIn(directory, `qemu-img create -f qcow2 -F raw -b ${system} clone.qcow2`);
    await expect(hastack(...words(join(directory, 'clone.qcow2'), '--network home'))).rejects.toThrow(/backing file/);
    expect(await idsOf('port')).toEqual([]);
  });
});
