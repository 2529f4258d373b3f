// What the plan says of a disk, from the real script. Block devices are in test/real/swift.test.ts.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { delegatedKind } from '../../resources/delegated.ts';
import { fileSystem } from './disks.ts';

const UUID = '01234567-89ab-cdef-0123-456789abcdef';
const root = mkdtempSync(join(tmpdir(), 'swift-disks-'));
afterAll(() => rmSync(root, { recursive: true }));

function planned(path: string, claimed: readonly string[] = []): string | undefined {
  const { desired } = fileSystem({ host: 'a', path, name: 'hastack-test', draining: false }, UUID, { claimed });
  const output = execFileSync('sh', { input: delegatedKind.read([desired]).text, encoding: 'utf8' });
  return delegatedKind.parse(output, [desired]).map((reading) => delegatedKind.diff(desired, reading)?.reason)[0];
}

it.each([
  ['nothing', {}, /^takes the directory/],
  ['the mark of a killed run', { '.ismount.new': '' }, /^takes the directory/],
  ['our objects', { '.ismount': `${UUID}\n`, objects: '' }, /^mounts it/],
  ['the objects of another cluster', { '.ismount': 'other\n' }, /^refused: .* is not empty/],
  ['a hidden file', { '.profile': '' }, /^refused: .* is not empty/],
])('a directory with %s', (name, files, reason) => {
  const path = join(root, name.replaceAll(' ', '-'));
  mkdirSync(path);
  for (const [file, content] of Object.entries(files)) writeFileSync(join(path, file), content);
  expect(planned(path)).toMatch(reason);
});

it('refuses a device that is not there', () => {
  expect(planned('/dev/disk/by-id/hastack-test-none')).toMatch(/^refused: there is no readable disk/);
});

it('refuses what Ceph or DRBD has under another name', () => {
  const [path, link] = [join(root, 'shared'), join(root, 'link')];
  mkdirSync(path);
  symlinkSync(path, link);
  expect(planned(path, ['/dev/other', link])).toMatch(/^refused: .* is the same disk as .*link,/);
  expect(planned(path, ['/dev/other'])).toMatch(/^takes the directory/);
});
