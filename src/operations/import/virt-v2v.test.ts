// How virt-v2v is started and read, with a script that prints what version 2.2 printed.
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { systemClock } from '../../lib/system-clock.ts';
import { convertGuest } from './virt-v2v.ts';

let path = '';
let told: string[];
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'hastack-v2v-'));
  told = [];
  vi.stubEnv('PATH', `${path}:${process.env['PATH']}`);
  vi.stubEnv('LIBGUESTFS_BACKEND_SETTINGS', undefined);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(path, { recursive: true });
});

async function convert(script: string, { virtualisation = true } = {}): Promise<void> {
  symlinkSync(`/bin/${virtualisation}`, join(path, 'grep'));
  writeFileSync(join(path, 'virt-v2v'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  await convertGuest([], { path, format: 'raw', clock: systemClock, tell: (message) => told.push(message) });
}

it.each([
  [true, ['virt-v2v: kvm']],
  [false, [expect.stringContaining('emulated CPU'), 'virt-v2v: force_tcg']],
])('allows KVM only with VT-x or AMD-V: %s', async (virtualisation, expected) => {
  await convert('echo "[   0.0] ${LIBGUESTFS_BACKEND_SETTINGS-kvm}"', { virtualisation });
  expect(told).toEqual(expected);
});

it('passes on steps and warnings, and fails with the cause alone', async () => {
  const warning = 'virt-v2v: warning: could not add grub2 serial console (ignored)';
  const error = 'virt-v2v: error: inspection could not detect the source guest.\n\nNo root device found.';
  const script = `echo '[  58.7] Inspecting the source'; echo '${warning}'
    echo '${error}\n\nIf reporting bugs, run virt-v2v with debugging enabled' >&2; exit 1`;
  await expect(convert(script)).rejects.toMatchObject({ message: error });
  expect(told).toEqual(['virt-v2v: Inspecting the source', warning]);
});
