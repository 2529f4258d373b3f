import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { checkSpec, requireResolved } from '../../spec/check.ts';
import { filesOf } from './flow.ts';

const SPEC = `cluster: c
networks:
  management: { cidr: 10.1.0.0/22, interface: eno1, gateway: 10.1.0.1 }
vips:
  public: { network: management, address: 10.1.0.10 }
  internal: { network: management, address: 10.1.0.9 }
hosts:
  srv1: { roles: [control], addresses: { management: 10.1.0.11 }, systemDisk: S1 }
dns: [10.1.0.2]
`;
const KEY = `ssh-ed25519 AAAA it's "mine" $(id)`;

function files(text = SPEC, erase = false) {
  const checked = checkSpec(text, 'cluster.yaml');
  const cluster = requireResolved(checked);
  const request = { cluster, locate: checked.positionOf, key: KEY, erase };
  return filesOf(request, cluster.hosts[0] ?? expect.unreachable(), '0a1b2c3d');
}

describe('the answers', () => {
  it('set the name and the address', () => {
    expect(files()['preseed.cfg']?.split('\n')).toEqual(
      expect.arrayContaining([
        'd-i netcfg/choose_interface select eno1',
        'd-i netcfg/get_ipaddress string 10.1.0.11',
        'd-i netcfg/get_netmask string 255.255.252.0',
        'd-i netcfg/hostname string srv1',
      ]),
    );
  });

  it('allow no write by themselves', () => {
    expect(files()['preseed.cfg']).not.toMatch(/partman-auto\/|partman\/confirm|bootdev/);
  });

  it('use the first NIC of a bond', () => {
    const bonded = `${SPEC.replace('eno1', 'bond0')}prepare: { network: true, bonds: { bond0: { nics: [eno3, eno4] } } }\n`;
    expect(files(bonded)['preseed.cfg']).toContain('choose_interface select eno3\n');
  });

  it("keep a key's comment as text", () => {
    const script = `${files()['hastack/settings']}printf %s "$key"`;
    expect(spawnSync('sh', ['-c', script], { encoding: 'utf8' }).stdout).toBe(KEY);
  });

  it('erase only a disk whose name no other server has', () => {
    const bySlot = SPEC.replace('S1', '/dev/disk/by-path/pci-0000:00:17.0-ata-1');
    expect(() => files(bySlot, true)).toThrow(/another server/);
    expect(files(bySlot)['hastack/settings']).toContain('erase=no');
    expect(files(SPEC, true)['hastack/settings']).toContain('erase=yes');
  });

  it.each([
    ['no gateway', SPEC.replace(', gateway: 10.1.0.1', ''), /has no gateway/],
    ['no DNS server', SPEC.replace(/^dns.*/m, ''), /no DNS server/],
    ['a VLAN', SPEC.replace('eno1', 'eno1.20'), /plain NIC/],
    ['a login in a URL', `${SPEC}apt: { proxy: 'http://me:secret@10.1.0.3:3142' }\n`, /holds a login/],
    ['a kernel name as system disk', SPEC.replace('S1', '/dev/sda'), /systemDisk/],
  ])('are refused with %s', (_, text, message) => {
    expect(() => files(text)).toThrow(message);
  });
});

describe('the system disk', () => {
  let directory: string;
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'disks-'));
    for (const disk of ['sda', 'sdb']) writeFileSync(join(directory, disk), Buffer.alloc(2 ** 21));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  /** Files stand in for disks, and blkid is the real one. */
  function find(name: string, { erase = 'no', serialOfB = 'S12', before = ':' } = {}): string {
    const script = `${readFileSync(new URL('find-disk.sh', import.meta.url), 'utf8')}
PATH=$PATH:/usr/sbin
all_disks() { echo sda sdb; }
udevadm() {
  case $3 in
    *sda) printf 'ID_SERIAL_SHORT=S1\\nDEVLINKS=/dev/disk/by-id/x /dev/disk/by-path/bay-1\\n' ;;
    *sdb) printf 'ID_SERIAL_SHORT=${serialOfB}\\nID_WWN=0x50\\n' ;;
  esac
}
${before}
find_disk "$1" ${erase} hastack-1; echo "exit $?"`;
    return spawnSync('sh', ['-c', script, 'sh', name], { cwd: directory, encoding: 'utf8' }).stdout;
  }

  it('is found by its whole serial number, WWN or link', () => {
    expect(['S1', '/dev/disk/by-path/bay-1', 'S12', '0x50'].map((name) => find(name))).toEqual(
      ['sda', 'sda', 'sdb', 'sdb'].map((disk) => `${disk}\nexit 0\n`),
    );
  });

  it('is none without a name, without a match, or with two', () => {
    expect(find('', { erase: 'yes' })).toMatch(/names no systemDisk.*\nexit 1/);
    expect(find('S')).toMatch(/^0 disks.*\nexit 1/);
    expect(find('S1', { serialOfB: 'S1', erase: 'yes' })).toMatch(/^2 disks.*\nexit 1/);
  });

  it.each(['mkfs.ext4 -q sda', 'echo bluestore | dd of=sda conv=notrunc'])('needs --erase after %s', (before) => {
    expect(find('S1', { before })).toMatch(/is not empty.*\nexit 1/);
    expect(find('S1', { erase: 'yes' })).toBe('sda\nexit 0\n');
  });

  it('is never one that the same ISO has installed', () => {
    const before = 'cp sda sda2; mkfs.ext4 -q -L hastack-1 sda2';
    expect(find('S1', { before, erase: 'yes' })).toMatch(/already installed.*\nexit 1/);
  });
});
