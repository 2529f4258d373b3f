// Which disk of a server the mirror takes, and that it never takes one with something on it.
import { describe, expect, it, onTestFinished } from 'vitest';
import { runShell } from '../../test/support/run-shell.ts';
import { stubHost } from '../../test/support/stub-host.ts';
import type { DiskChoice } from '../model/disks.ts';
import { MIRROR_DISK, mirrorDisk, mirrorDiskKind, stableMirrorLink } from './mirror-disk.ts';
import type { RunDesired } from './run.ts';

const FLASH = { rota: false, model: 'Micron_7450', tran: 'nvme', rm: false, ro: false, size: 1_920_383_410_176 };

function planned(choice: DiskChoice, output: string) {
  const { desired } = mirrorDisk({ choice, resource: 'mirror' });
  const [reading = { known: false, reason: 'not read' } as const] = mirrorDiskKind.parse(`${output}\nend\n`, [desired]);
  const difference = mirrorDiskKind.diff(desired, reading);
  return {
    difference,
    script: mirrorDiskKind.apply(desired, reading, difference ?? { action: 'update', reason: '' }).text,
  };
}

/** What a rule reads: each disk with what is on it. */
function listed(disks: Readonly<Record<string, string>>): string {
  const names = Object.keys(disks);
  const blockdevices = names.map((name, index) => ({ path: `/dev/${name}`, ...FLASH, wwn: `eui.${index}` }));
  return [
    `0 lsblk ${JSON.stringify({ blockdevices })}`,
    ...names.map((name) => `0 disk /dev/${name} /dev/disk/by-id/${name} no ${disks[name]}`),
  ].join('\n');
}

describe('the disk of a mirror', () => {
  it('is the empty one, and the plan says why not the others', () => {
    const { difference, script } = planned({}, listed({ nvme0n1: 'partitions or volumes', nvme1n1: '' }));
    expect(difference?.reason).toBe(
      'takes nvme1n1 for the mirror: empty now, and whatever is on it afterwards belongs to the mirror',
    );
    expect(difference?.diff).toBe(
      '  nvme0n1 (1.92T, Micron_7450): left alone, not empty (partitions or volumes)\n+ nvme1n1 (1.92T, Micron_7450): mirrored by DRBD\n',
    );
    expect(script).toContain('path=/dev/disk/by-id/nvme1n1');
  });

  it.each<readonly [string, DiskChoice, string, RegExp]>([
    ['none is empty', {}, listed({ nvme0n1: 'ext4' }), /no empty disk .*nvme0n1 .*not empty \(ext4\)/],
    ['two fit', {}, listed({ nvme0n1: '', nvme1n1: '' }), /nvme0n1 .* and nvme1n1 .* all fit/],
    ['the named one is in use', ['/dev/sdb'], 'named /dev/sdb LVM2_member', /\/dev\/sdb: LVM2_member/],
    ['its disk was taken out', {}, 'gone /dev/disk/by-id/nvme1n1', /is not there \(\/dev\/disk\/by-id\/nvme1n1\)/],
  ])('is refused when %s', (_name, choice, output, why) => {
    const { difference, script } = planned(choice, output);
    expect(difference?.reason).toMatch(/^refused, apply stops here: /);
    expect(difference?.reason).toMatch(why);
    const { code, stderr } = runShell(script);
    expect([code, stderr.trim()]).toEqual([1, difference?.reason.replace('refused, apply stops here: ', '')]);
  });

  it('goes on with the disk that a killed run had begun with, whatever the rule fits by now', () => {
    const { difference, script } = planned({}, 'begun /dev/disk/by-id/nvme1n1');
    expect(difference?.reason).toBe('an earlier run was cut off while it prepared /dev/disk/by-id/nvme1n1');
    expect(script).toContain('path=/dev/disk/by-id/nvme1n1');
    expect(planned({}, 'made').difference).toBeUndefined();
  });

  it('is read by a script that this machine runs', () => {
    for (const choice of [{ except: ['/dev/sda'] }, ['/dev/null', '/nowhere']]) {
      const { code, stdout } = runShell(mirrorDiskKind.read([{ choice, resource: 'mirror' }]).text);
      expect(code).toBe(0);
      expect(stdout).toMatch(Array.isArray(choice) ? /^named \/nowhere there is no such disk$/m : /^0 lsblk \{/m);
    }
  });
});

function hostWithSdb() {
  const host = stubHost({ '/dev/disk/by-id': 'by-id', '/var/lib/hastack/mirror': 'state', '/proc': 'proc' });
  onTestFinished(() => host.remove());
  host.stub('drbdadm', ':');
  const sdb = `${host.root}/sdb`;
  host.run(`touch ${sdb}; ln -s ../sdb /dev/disk/by-id/wwn-1`);
  return { host, sdb, link: () => host.run(`basename "$(readlink ${MIRROR_DISK})"`).stdout.toString().trim() };
}

it('links to the persistent name of a disk that the spec names by its kernel name', () => {
  const { host, sdb, link } = hostWithSdb();
  expect(host.run(`set -e\n${planned([sdb], `named ${sdb}`).script}`).code).toBe(0);
  expect(link()).toBe('wwn-1');
});

it.each([
  ['UpToDate', 1, 'wwn-1'],
  ['Diskless', 0, 'sdb'],
])('migrates the link of an earlier release only if the disk is attached: %s', (disk, needed, name) => {
  const { host, sdb, link } = hostWithSdb();
  const { script, unless = '' } = stableMirrorLink().desired as RunDesired;
  host.run(`ln -s ${sdb} ${MIRROR_DISK}; echo ' 0: cs:Connected ro:Primary/Secondary ds:${disk}/UpToDate' >/proc/drbd`);
  const codes = [unless, `set -e\n${script}`, unless].map((text) => host.run(`exec 3>&1\n${text}`).code);
  expect([...codes, link()]).toEqual([needed, 0, 0, name]);
});
