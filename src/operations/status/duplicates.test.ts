// The real process lister, on hosts whose /proc and libvirt status files are directories.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { HastackError } from '../../model/error.ts';
import type { Session } from '../../remote/transport.ts';
import { duplicateChecks, duplicateFinder } from './duplicates.ts';
import type { Duplicates } from './duplicates.ts';

const ID = '0a1b2c3d-0000-4000-8000-000000000001';
const RUNNING = { state: 'running', reason: 'booted', job: 'none' };
let root: string;
let down: Set<string>;
let find: ReturnType<typeof duplicateFinder>;
let found: Map<string, Duplicates>;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'hastack-duplicates-'));
  [down, find, found] = [new Set(), duplicateFinder(), new Map()];
});
afterEach(() => rmSync(root, { recursive: true }));

function start(host: string, pid: number, command = `qemu-system-x86_64 -uuid ${ID} -incoming defer`): void {
  const directory = join(root, host, 'proc', String(pid));
  const words = command.split(' ');
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'comm'), `${words[0]?.slice(0, 15)}\n`);
  writeFileSync(join(directory, 'cmdline'), `${words.join('\0')}\0`);
}

function startByLibvirt(host: string, pid: number, { state, reason, job } = RUNNING): void {
  start(host, pid);
  mkdirSync(join(root, host, 'run/libvirt/qemu'), { recursive: true });
  const status = `<domstatus state='${state}' reason='${reason}' pid='${pid}'>\n<job type='none' async='${job}'/>`;
  writeFileSync(join(root, host, 'run/libvirt/qemu/instance-1.xml'), status);
}

/** The details of the failed checks after these hosts were read, by host. */
async function failures(...hosts: readonly string[]): Promise<Record<string, string>> {
  for (const host of hosts) {
    const run: Session['run'] = async ({ text }) => {
      if (down.has(host)) throw new HastackError({ code: 'unreachable', message: 'lost', hint: '' });
      const { status, stdout, stderr } = spawnSync('sh', ['-c', `${text} ${join(root, host)}`], { encoding: 'utf8' });
      expect(stderr).toBe('');
      return { code: status ?? 1, stdout, stderr };
    };
    found.set(host, await find({ host, run, close: async () => undefined }, new AbortController().signal));
  }
  return Object.fromEntries(duplicateChecks(found).flatMap(({ ok, host, detail }) => (ok ? [] : [[host, detail]])));
}

it('fails both hosts for a QEMU that libvirt does not know, and names processes and fix', async () => {
  startByLibvirt('a', 7);
  start('b', 8, `kvm -S --uuid ${ID.toUpperCase()}`);
  const detail = expect.stringMatching(`^Instance ${ID} runs on a .PID 7. and b .PID 8. at once.*server show ${ID}`);
  expect(await failures('a', 'b', 'c')).toEqual({ a: detail, b: detail });
  rmSync(join(root, 'b/proc/8'), { recursive: true });
  expect(await failures('a', 'b')).toEqual({});
});

it('finds two on one host', async () => {
  startByLibvirt('a', 7);
  start('a', 8);
  expect(Object.keys(await failures('a', 'b'))).toEqual(['a']);
});

it.each([
  ['starts', RUNNING, { state: 'paused', reason: 'starting up', job: 'none' }, 0],
  ['copies', RUNNING, { state: 'paused', reason: 'migration', job: 'migration in' }, 0],
  ['ends', { state: 'paused', reason: 'user', job: 'migration out' }, RUNNING, 0],
  ['is in post-copy', { state: 'paused', reason: 'post-copy', job: 'none' }, RUNNING, 0],
  ['has left both running', RUNNING, { ...RUNNING, reason: 'migrated' }, 2],
  ['has left one paused', { state: 'paused', reason: 'user', job: 'none' }, RUNNING, 2],
])('a live migration that %s', async (_name, source, target, failed) => {
  startByLibvirt('a', 7, source);
  startByLibvirt('b', 8, target);
  expect(Object.keys(await failures('a', 'b'))).toHaveLength(failed);
});

it('ignores helpers', async () => {
  startByLibvirt('a', 7);
  start('b', 8, `qemu-nbd -uuid ${ID}`);
  for (const host of ['a', 'b']) start(host, 9, 'qemu-system-x86_64 -machine none');
  expect(await failures('a', 'b')).toEqual({});
});

it.each([
  ['has moved', () => rmSync(join(root, 'a/proc/7'), { recursive: true })],
  ['was evacuated from a lost host', () => void down.add('a')],
])('does not count an instance that %s since its host was read', async (_name, leave) => {
  startByLibvirt('a', 7);
  await failures('a');
  leave();
  startByLibvirt('b', 8);
  expect(await failures('b')).toEqual({});
});

it('does not count an instance that moves back and forth', async () => {
  for (const [pid, host] of ['a', 'b', 'a'].entries()) {
    rmSync(root, { recursive: true });
    startByLibvirt(host, pid + 1);
    expect(await failures(host)).toEqual({});
  }
});

it('says that a host could not be read', async () => {
  down.add('a');
  expect(await failures('a')).toEqual({});
  expect(duplicateChecks(found)[0]?.detail).toContain('could not be listed');
});
