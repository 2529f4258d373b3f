import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scratchRoot } from '../../test/support/scratch-root.ts';
import type { Resource } from '../model/resource.ts';
import { aptSources } from './apt.ts';
import { runKind } from './run.ts';
import type { RunDesired } from './run.ts';

const FIRMWARE = '/etc/apt/sources.list.d/hastack-firmware.sources';

/** Without its stamp, which would be written to this machine. */
function update(aptGet: (firmware: string) => string) {
  const resource = aptSources({ mirror: 'http://mirror.example.org/debian' }).at(-1) as Resource<RunDesired>;
  const { root, write, read, apply } = scratchRoot(runKind);
  write('/etc/apt/sources.list.d/debian.sources', '');
  write('/bin/apt-get', aptGet(`${root}${FIRMWARE}`));
  const result = apply({ ...resource, desired: { ...resource.desired, stamp: undefined, unless: 'false' } });
  return { code: result?.code, firmware: existsSync(`${root}${FIRMWARE}`) ? read(FIRMWARE) : undefined };
}

it('takes non-free-firmware from the mirror and from the security archive', () => {
  const { code, firmware } = update(() => 'exit 0');
  expect([code, firmware?.match(/^Components: non-free-firmware$/gm)?.length]).toEqual([0, 2]);
});

it('goes on with a mirror that has only main', () => {
  const missing =
    'E: Failed to fetch http://mirror/dists/trixie/non-free-firmware/binary-amd64/Packages  404  Not Found';
  const result = update((firmware) => `[ ! -e ${firmware} ] || { echo '${missing}'; exit 100; }`);
  expect(result).toEqual({ code: 0, firmware: undefined });
});

it('keeps non-free-firmware when the mirror fails once', () => {
  const { code, firmware } = update((path) => `[ -e ${path}.asked ] || { : >${path}.asked; exit 100; }`);
  expect([code, firmware]).toEqual([0, expect.stringContaining('non-free-firmware')]);
});

it('fails with a mirror that does not answer', () => {
  expect(update(() => 'exit 100').code).toBe(100);
});
