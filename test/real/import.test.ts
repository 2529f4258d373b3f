// `hastack instance import` into the resident tenant's project, on any twins with a compute host. Not part of `npm test`.
// Each test stands alone, and the cheap ones come first. The last two need Cinder and boot a real Debian 13 guest; the
// OVA also needs `npm run setup -- --full`.
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/import.test.ts -t Proxmox
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { storeOf } from '../../src/components/glance/config.ts';
import type { Lab } from '../../src/lab/context.ts';
import { guestImage } from '../../src/lab/guest-image.ts';
import { ovaVm, proxmoxVm, runIn } from '../../src/operations/import/testing/vms.ts';
import { foreignGuest } from './support/foreign-guest.ts';
import { MINUTES, run, say, until } from './support/lab-tools.ts';
import { HASTACK, SPEC, TWINS, hastack } from './support/running-twins.ts';
import { type StockClient, labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';
import { inGuest } from './support/tenant/records.ts';
import { RESIDENT, loadState, tenantFile } from './support/tenant/state.ts';
import { tenantClient } from './support/tenant/tenant.ts';

const NAME = 'imported';
const FLAVOR = `${NAME}-${randomUUID().slice(0, 8)}`;
/** Within the quota, and more than a twin has. */
const TOO_LARGE = `${FLAVOR}-too-large`;
const KINDS = ['server', 'volume', 'image', 'port'];
const FACTS = '[ -d /sys/firmware/efi ] && echo uefi || echo bios; cat /sys/class/net/e*/address';

let lab: Lab;
let admin: StockClient;
let member: StockClient;
let scratch = '';
let directory = '';
let floating = '';
let debian: Promise<string> | undefined;

withResidentTenant();

describe.skipIf(TWINS === undefined)('hastack instance import', { timeout: 60 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    admin = stockClient(lab);
    member = tenantClient(lab);
    scratch = mkdtempSync(join(process.env['HASTACK_TEST_LABS'] ?? '/var/tmp', 'import-'));
    directory = join(scratch, 'source');
    await admin.run(`flavor create --ram 512 --disk 1 --private --project ${RESIDENT} ${FLAVOR}`);
    await admin.run(`flavor create --ram 48000 --disk 1 --private --project ${RESIDENT} ${TOO_LARGE}`);
    const ip = await member.json(`floating ip create ${(await loadState(lab))?.externalNetwork}`);
    floating = String(ip['floating_ip_address']);
    // Left by a run that was stopped.
    if ((await idsOf('port')).length > 0) await cleanUp();
  }, 20 * MINUTES);

  beforeEach(() => mkdirSync(directory));

  afterEach(async () => {
    rmSync(directory, { recursive: true });
    await cleanUp();
  }, 20 * MINUTES);

  afterAll(async () => {
    rmSync(scratch, { recursive: true, force: true });
    if (floating !== '') await member.run(`floating ip delete ${floating}`);
    await admin.run(`flavor delete ${FLAVOR} ${TOO_LARGE}`);
    admin.close();
    member.close();
  }, 5 * MINUTES);

  it('refuses a backing file, and leaves nothing after --discard', async () => {
    const image = await guestImage(lab);
    runIn(directory, `qemu-img create -f qcow2 -F raw -b ${image} clone.qcow2`);
    await expect(shown(words(join(directory, 'clone.qcow2'), '--network home'))).rejects.toThrow(/backing file/);
    await killedAt(/starting/, words(image, '--network home'));
    expect(await counts()).toEqual([0, ...diskCounts(1), 1]);
    await shown(words(image, '--discard'));
    expect([await counts(), await borrowedRoles()]).toEqual([[0, 0, 0, 0], []]);
  });

  it('imports a bare disk, and replaces the instance that failed to build', async () => {
    const image = await guestImage(lab);
    await expect(shown(words(image, '--network home', TOO_LARGE))).rejects.toThrow(/No valid host/);
    const printed = await shown(words(image, '--network home'));
    expect(printed).not.toContain('uploading');
    const address = /is imported: instance \S+, (\S+)/.exec(printed)?.[1];
    await expect.poll(consoleLog, { timeout: 4 * MINUTES, interval: 3000 }).toContain(`lease ${address} `);
    expect(await counts()).toEqual([1, ...diskCounts(1), 1]);
  });

  it('imports a Proxmox VM with two disks, although it is killed at every step', async ({ skip }) => {
    skip(!hasCinder());
    const ports = await member.run('port list -f json');
    const ip = [201, 202, 203, 204].map((last) => `192.168.77.${last}`).find((each) => !ports.includes(each));
    const command = words(proxmoxVm(directory, await debianDisk()), `--network vmbr0.20=home --ip ${ip}`);
    const before = checksums();
    await killedAt(/scsi0: copying/, command);
    await killedAt(/scsi0: uploading/, command, async () => (await idsOf('image', 'saving')).length > 0);
    expect(await killedAt(/scsi1: creating a volume/, command)).not.toContain('scsi0: copying');
    const building = async (): Promise<boolean> => (await idsOf('server')).length > 0;
    expect(await killedAt(/starting/, command, building)).not.toContain('uploading');
    expect(await shown(command)).toMatch(new RegExp(`the earlier run has created.*is imported: .*${ip}`, 's'));
    expect(await shown(command)).toContain('was imported before');

    // By its LUN: Linux names SCSI disks in the order in which they answer.
    const secondDisk = 'head -c 13 "/dev/$(ls /sys/class/scsi_disk/*:0:0:1/device/block)"';
    expect(await overSsh(`${FACTS}; ${secondDisk}`)).toEqual(['bios', 'bc:24:11:0a:0b:0c', 'vm-100-disk-0']);
    expect([await counts(), await borrowedRoles()]).toEqual([[1, ...diskCounts(2), 1], []]);
    expect([readdirSync(join(scratch, 'work')), checksums()]).toEqual([[], before]);
  });

  it('imports an OVA through virt-v2v', async ({ skip }) => {
    skip(!hasCinder());
    const command = words(ovaVm(directory, await debianDisk()), '--network home');
    const before = checksums();
    await shown(command);
    const facts = await overSsh(`${FACTS}; findmnt -no SOURCE /; ls /boot/*.pre-v2v | wc -l; head -c 14 /dev/vdb`);
    expect(facts).toEqual(['uefi', '00:50:56:0a:0b:0c', '/dev/vda2', '1', 'web-disk2.vmdk']);
    expect(checksums()).toBe(before);
  });
});

function words(source: string, more: string, flavor = FLAVOR): readonly string[] {
  const flags = `--lab --project ${RESIDENT} --name ${NAME} --flavor ${flavor} --security-group ssh ${more}`;
  return ['instance', 'import', ...flags.split(' '), '--work-dir', join(scratch, 'work'), source, SPEC];
}

async function shown(command: readonly string[]): Promise<string> {
  const running = run(HASTACK, command);
  running.child.stdout?.on('data', (text: string) => process.stdout.write(text));
  return (await running).stdout;
}

/** kill -9 when it has printed `line`, and the cloud has `begun` that step. */
async function killedAt(line: RegExp, command: readonly string[], begun = async () => true): Promise<string> {
  const child = spawn(HASTACK, command, { detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  let printed = '';
  const seen = new Promise<void>((resolve) => {
    child.stdout.on('data', (text: Buffer) => {
      process.stdout.write(text);
      printed += text.toString();
      if (line.test(printed)) resolve();
    });
  });
  await Promise.race([seen, closed]);
  await until(`${line.source} has begun`, 300, async () => child.exitCode !== null || begun());
  if (child.exitCode === null && child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
  expect(await closed).toEqual([null, 'SIGKILL']);
  return printed;
}

async function overSsh(script: string): Promise<readonly string[]> {
  await member.run(`floating ip set --port ${NAME}-net0 ${floating}`);
  try {
    return (await inGuest(lab, { address: floating, user: 'root' }, script, 10)).trim().split('\n');
  } catch (error) {
    say(await consoleLog());
    throw error;
  }
}

async function cleanUp(): Promise<void> {
  for (const id of await idsOf('server')) await member.run(`server delete --wait ${id}`);
  await hastack(...words('none', '--discard')).catch((error: Error) => {
    if (!error.message.includes('no unfinished import')) throw error;
  });
  for (const id of await idsOf('volume')) {
    await member.wait(`volume show ${id}`, 'available');
    await member.run(`volume delete ${id}`);
  }
  await until('the volumes are gone', 300, async () => (await idsOf('volume')).length === 0);
  for (const kind of ['image', 'port']) for (const id of await idsOf(kind)) await member.run(`${kind} delete ${id}`);
}

async function idsOf(kind: string, status?: string): Promise<readonly string[]> {
  if (kind === 'volume' && !hasCinder()) return [];
  const all = await member.json<readonly { ID: string; Name: string | null; Status: string }[]>(`${kind} list`);
  return all.filter(({ Name, Status }) => Name?.startsWith(NAME) && (status ?? Status) === Status).map(({ ID }) => ID);
}

/** In the order of KINDS. */
async function counts(): Promise<readonly number[]> {
  const found: number[] = [];
  for (const kind of KINDS) found.push((await idsOf(kind)).length);
  return found;
}

/** The volumes and images that stay of so many disks. */
function diskCounts(disks: number): readonly number[] {
  return hasCinder() ? [disks, storeOf(lab.cluster) === 'ceph' ? disks : 0] : [0, disks];
}

async function debianDisk(): Promise<string> {
  debian ??= foreignGuest(scratch, tenantFile(lab, 'key.pub'));
  return debian;
}

async function consoleLog(): Promise<string> {
  return member.run(`console log show ${NAME}`);
}

async function borrowedRoles(): Promise<unknown> {
  return admin.json(`role assignment list --project ${RESIDENT} --user admin`);
}

function hasCinder(): boolean {
  return 'cinder' in lab.cluster.services;
}

function checksums(): string {
  return runIn(directory, 'cksum -- *');
}
