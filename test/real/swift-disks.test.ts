// Swift's disk script on a block device, inside a deployed twin of specs/swift.yaml. Twins have no disks and no udev: the test
// gives one a loop device on a file of its own, and stands in for udev's link.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { diskResources } from '../../src/components/swift/disks.ts';
import { STATE } from '../../src/components/swift/layout.ts';
import { consoleRun } from '../../src/lab/console.ts';
import type { Lab } from '../../src/lab/context.ts';
import type { HostContext } from '../../src/model/component.ts';
import { sh } from '../../src/remote/shell.ts';
import type { DelegatedDesired } from '../../src/resources/delegated.ts';
import type { FileContent } from '../../src/resources/file.ts';
import { MINUTES, run, scratch } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack } from './support/running-twins.ts';
import { labOf } from './support/stock-client.ts';

const DISK = '/dev/test-disk';
const MOUNTED = '/srv/node/test-disk';
let lab: Lab;
let directory: string;
let loop: string;
let uuid: string;
let scripts: DelegatedDesired;

describe.skipIf(TWINS === undefined)('a disk of Swift', { timeout: 10 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    directory = await scratch();
    await run('truncate', ['-s', '512M', join(directory, 'disk')]);
    loop = (await run('losetup', ['--find', '--show', join(directory, 'disk')])).stdout.trim();
    const numbers = (await run('stat', ['-c', '%Hr %Lr', loop])).stdout.trim().split(' ');
    const cluster = { ...lab.cluster, services: { swift: { devices: { [host()]: [DISK] } } } };
    const ctx = { cluster, host: lab.cluster.hosts[0], secret: () => 'test', overrides: () => ({}) };
    const [unit, fileSystem] = diskResources(ctx as unknown as HostContext)
      .slice(-2)
      .map(({ desired }) => desired);
    const { path, content } = unit as FileContent;
    scripts = fileSystem as DelegatedDesired;
    uuid = /by-uuid\/(.*)/.exec(content)?.[1] ?? '';
    await inTwin(sh`mknod ${loop} b ${numbers}; ln -s ${loop} ${DISK}; printf %s ${content} >${path}`);
  }, 2 * MINUTES);

  afterAll(async () => {
    await inTwin(sh`umount ${MOUNTED} || :; rm -f ${loop} ${DISK} /dev/disk/by-uuid/${uuid}`);
    await run('losetup', ['--detach', loop]);
    rmSync(directory, { recursive: true });
  }, 2 * MINUTES);

  it.each([
    ['a file system', `mkfs.xfs -q ${DISK}`, 'xfs'],
    ['data without a signature', `echo data | dd of=${DISK} bs=4096 seek=100`, 'unknown data'],
  ])('is left alone when it holds %s', async (_what, fill, said) => {
    const before = await inTwin(`${fill}; cksum <${DISK}`);
    expect(await inTwin(scripts.plan)).toContain(`refuse ${DISK} is not empty (${said})`);
    await expect(apply()).rejects.toThrow('is left alone');
    expect(await inTwin(`cksum <${DISK}; blkdiscard -fq ${DISK}`)).toBe(before);
  });

  it('is formatted when it is empty, and again only after a run that was killed while formatting', async () => {
    expect(await inTwin(scripts.plan)).toMatch(/^change formats the whole disk with XFS \(512M\)/);
    await expect(inTwin(`xfs_admin() { exit 9; }\n${scripts.apply}`)).rejects.toThrow('exit 9');
    expect(await inTwin(scripts.plan)).toMatch(/^change formats it again/);
    await apply();
    expect(await inTwin(`findmnt -no FSTYPE ${MOUNTED}; ls ${STATE} | grep formatting || :`)).toBe('xfs\n');
    expect(await inTwin(scripts.plan)).toBe('');
  });

  it('keeps its objects when it is mounted again, also under another name', async () => {
    await inTwin(`runuser -u swift -- sh -c 'echo kept >${MOUNTED}/object'; umount ${MOUNTED}; rm ${DISK}`);
    expect(await inTwin(scripts.plan)).toMatch(/^change mounts it/);
    await apply();
    expect(await inTwin(`cat ${MOUNTED}/object`)).toBe('kept\n');
  });

  it('is pending, not refused, when it has failed', async () => {
    await inTwin(`umount ${MOUNTED}; rm /dev/disk/by-uuid/${uuid}`);
    expect(await inTwin(scripts.plan)).toMatch(/^pending .* is missing/);
  });

  it('is unmounted, not erased, when the spec no longer has it', async () => {
    await inTwin(sh`ln -s ${loop} ${DISK}; ln -s ${loop} /dev/disk/by-uuid/${uuid}`);
    await apply();
    await hastack('apply', '--yes', '--lab', SPEC);
    expect(await inTwin('ls /srv/node /etc/systemd/system')).not.toMatch(/test.*disk/);
    expect(await inTwin(`mount ${DISK} /mnt; cat /mnt/object; umount /mnt`)).toBe('kept\n');
  });
});

function host(): string {
  return lab.cluster.hosts[0]?.name ?? '';
}

async function apply(): Promise<string> {
  return inTwin(
    `${sh`udevadm() { mkdir -p /dev/disk/by-uuid; ln -sf ${loop} /dev/disk/by-uuid/${uuid}; }`}\n${scripts.apply}`,
  );
}

async function inTwin(script: string): Promise<string> {
  const { code, stdout, stderr } = await consoleRun(lab, host(), `set -e\n${script}`);
  if (code !== 0) throw new Error(`exit ${code}: ${stderr}`);
  return stdout;
}
