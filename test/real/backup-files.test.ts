// `hastack backups files` and `extract` with real restic and libguestfs, on backups of the Debian guest. No twins.
// Needs `npm run setup -- --full`. Backups that the scheduler has taken are read in test_disk_copies.py.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Extracted, FileListing } from '../../src/model/backup-files.ts';
import { MINUTES, run, until } from './support/lab-tools.ts';
import { HASTACK } from './support/running-twins.ts';

const ROOT = join(import.meta.dirname, '../..');
const cwd = mkdtempSync('/var/tmp/backup-files-');
const SCRATCH = join(cwd, 'hastack-backup-disks');
const options = { cwd, maxBuffer: 2 ** 26, env: { ...process.env, RESTIC_CACHE_DIR: join(cwd, 'cache') } };

const argv = (words: string): string[] => ['backups', ...words.split(' '), '--work-dir', '.'];
const backups = async (words: string) => run(HASTACK, argv(words), options);
const read = (path: string): Buffer => readFileSync(join(cwd, path));
const isNoise = (path: string): boolean => read(path).equals(read('noise'));
const scratchFiles = (): string[] => (existsSync(SCRATCH) ? readdirSync(SCRATCH) : []);

beforeAll(async () => {
  const image = (await run('sh', [join(ROOT, 'scripts/debian-guest.sh')], options)).stdout.trim();
  await run('/usr/bin/python3', [join(import.meta.dirname, 'support/guest-backups.py'), image, cwd], options);
  const spec = readFileSync(join(ROOT, 'test/real/specs/backups.yaml'), 'utf8').replace(/^backups:.*/ms, '');
  writeFileSync(join(cwd, 'cluster.yaml'), `${spec}backups: { repository: ${cwd}/repository, key: key }\n`);
}, 60 * MINUTES);

afterAll(() => rmSync(cwd, { recursive: true }));

describe('single files of a backup', { timeout: 20 * MINUTES }, () => {
  it('root disk: equal the originals, from all layers and disks, after one download', async () => {
    const listing = JSON.parse(
      (await backups('files --instance web --path /srv/odd --keep --json')).stdout,
    ) as FileListing;
    expect(listing.filesystems).toEqual(
      expect.arrayContaining([
        { device: '/dev/sda2', type: 'ext4', mountedAt: '/' },
        { device: '/dev/tenant/data', type: 'ext4', mountedAt: '/srv' },
        { device: '/dev/sdc', type: 'ntfs', mountedAt: null },
      ]),
    );
    expect(listing.entries.map(({ type, name }) => `${type} ${name}`)).toEqual([
      'link absolute',
      String.raw`unknown caf\xe9`,
      'special device',
      'file setuid',
      'file two\nlines\u001B[2J',
    ]);
    const kept = scratchFiles().map((name) => statSync(join(SCRATCH, name)));
    expect(kept.map(({ mode, blocks, size }) => [mode & 0o777, blocks * 512 < size * 0.8])).toEqual(
      Array.from({ length: 3 }, () => [0o600, true]),
    );

    const paths = '--path /etc --path /boot --path /root/noise --path /srv --path /etc/hostname';
    const { stdout, stderr } = await backups(`extract --instance web ${paths} --to all --json`);
    expect(stderr).not.toContain('downloading');
    expect(JSON.parse(stdout) as Extracted).toMatchObject({ errors: [], leftOut: [{ path: '/srv/odd/device' }] });
    expect([isNoise('all/root/noise'), isNoise('all/srv/noise')]).toEqual([true, true]);
    expect(String(read('all/etc/hostname'))).toBe('changed\n');
    const [expected, found] = await Promise.all(['expected', 'all'].map(checksums));
    expect(expected?.length).toBeGreaterThan(100);
    expect(found).toHaveLength(expected?.length ?? 0);
    const changed = found?.filter((line) => !expected?.includes(line)).map((line) => line.slice(66));
    expect(changed).toEqual(['etc/fstab', 'etc/hostname']);
    expect(readdirSync(join(cwd, 'all/srv/odd'), 'latin1')).toContain('café');
    expect(readlinkSync(join(cwd, 'all/srv/odd/absolute'))).toBe('../../etc/hostname');
    expect(statSync(join(cwd, 'all/srv/odd/setuid')).mode & 0o7000).toBe(0);
    expect(existsSync(SCRATCH)).toBe(false);
  });

  it('older backup: are extracted after kill -9, which leaves nothing behind', async () => {
    const words = 'extract --instance web --before 2026-03-02 --path /etc/hostname --path /vmlinuz --to old';
    const first = spawn(HASTACK, argv(words), { ...options, detached: true, stdio: 'ignore' });
    await until('a download', 300, async () => scratchFiles().some((name) => name.endsWith('.part')));
    await expect(backups('files --volume data')).rejects.toMatchObject({ code: 5 });
    process.kill(-Number(first.pid), 'SIGKILL');
    await once(first, 'exit');
    expect([scratchFiles().length > 0, existsSync(join(cwd, 'old'))]).toEqual([true, false]);
    await backups(words);
    expect(String(read('old/etc/hostname'))).toBe('debian\n');
    const kernel = readdirSync(join(cwd, 'expected/boot')).find((name) => name.startsWith('vmlinuz'));
    expect(read('old/vmlinuz').equals(read(`expected/boot/${kernel}`))).toBe(true);
    expect(readdirSync(cwd).filter((name) => name.includes('hastack-'))).toEqual([]);
  });

  it('data volume: are read from NTFS without an operating system', async () => {
    const { stderr } = await backups('extract --volume share --path / --to share');
    expect(stderr.match(/downloading \w+/g)).toEqual(['downloading vdc']);
    expect(isNoise('share/Übersicht.docx')).toBe(true);
  });

  it.for([
    ['files --instance mail', 'there is no backup of the instance mail'],
    ['files --instance web --disk sda', 'vda (root), vdb (data), vdc (share)'],
    ['extract --instance web --path /etc --to expected', 'expected exists'],
  ] as const)('refuses %s', async ([words, message]) => {
    await expect(backups(words)).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
  });
});

async function checksums(directory: string): Promise<string[]> {
  const script = 'find boot etc -type f -print0 | sort -z | xargs -0 sha256sum';
  return (await run('sh', ['-c', script], { cwd: join(cwd, directory) })).stdout.trim().split('\n');
}
