// Swift's disk script with the real mkfs.xfs, on a loop device of its own. Needs root and xfsprogs, and no twin:
// each run ends where systemd would mount the disk.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fileSystem } from '../../src/components/swift/disks.ts';
import { STATE } from '../../src/components/swift/layout.ts';

const UUID = '01234567-89ab-cdef-0123-456789abcdef';
const SIBLING = '11111111-89ab-cdef-0123-456789abcdef';
const MOUNTING = 7;
let root: string;
let loop: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'swift-format-'));
  output('truncate', '-s', '320M', join(root, 'disk'));
  loop = output('losetup', '--find', '--show', join(root, 'disk'));
});

afterEach(() => {
  output('losetup', '--detach', loop);
  rmSync(root, { recursive: true });
});

it('does not format a disk that is put back after formatting its spare failed', () => {
  expect(run('apply', 'alias mkfs.xfs="exit 9;"').status).toBe(9);
  output('mkfs.xfs', '-q', '-L', 'original', '-m', `uuid=${UUID}`, loop);
  expect(run('plan').stdout).toMatch(/^change mounts it/);
  expect(run('apply').status).toBe(MOUNTING);
  expect(tag('LABEL')).toBe('original');
});

it('finishes after runs that were killed while formatting', () => {
  expect(run('apply', 'xfs_admin() { exit 9; }').status).toBe(9);
  expect(run('apply', 'alias mkfs.xfs="exit 9;"').status).toBe(9);
  expect(run('plan').stdout).toMatch(/^change formats it again/);
  expect(run('apply').status).toBe(MOUNTING);
  expect(tag('UUID')).toBe(UUID);
  output('xfs_repair', '-n', loop);
});

it('counts a disk as missing when another disk of Swift has taken its kernel name', () => {
  output('mkfs.xfs', '-q', '-m', `uuid=${SIBLING}`, loop);
  expect(run('plan').stdout).toMatch(/^pending .* is missing.* do not empty it/);
  expect(run('plan', 'systemctl() { false; }').stdout).toMatch(/^refuse .* already uses/);
  expect(run('apply').status).toBe(1);
  expect(tag('UUID')).toBe(SIBLING);
});

/** The disk has been in service. `before` is shell. */
function run(script: 'plan' | 'apply', before = ''): { readonly status: number | null; readonly stdout: string } {
  const { desired } = fileSystem({ host: 'a', path: loop, name: 'hastack-test', draining: false }, UUID, {
    siblings: [UUID, SIBLING],
  });
  const standIns = `udevadm() { :; }; systemctl() { [ "$2" = is-enabled ] || exit ${MOUNTING}; }`;
  const lines = [script === 'apply' ? 'set -e' : '', standIns, before, desired[script].replaceAll(STATE, root)];
  return spawnSync('sh', ['-c', lines.join('\n')], { encoding: 'utf8' });
}

function tag(name: string): string {
  return output('blkid', '-p', '-o', 'value', '-s', name, loop);
}

function output(command: string, ...words: readonly string[]): string {
  return execFileSync(command, words, { encoding: 'utf8', stdio: 'pipe' }).trim();
}
