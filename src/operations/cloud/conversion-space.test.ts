// The space check before a conversion. sparse.qcow2.gz is a 1 GiB disk with 20 MiB of data, from `qemu-img convert -c`.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, expect, it } from 'vitest';
import { cloudCluster } from '../../../test/support/sample-cluster.ts';
import { systemClock } from '../../lib/system-clock.ts';
import type { Transport } from '../../remote/transport.ts';
import { conversionBytes } from '../../sources/image-size.ts';
import { conversionGuard } from './conversion-space.ts';

const MIB = 2 ** 20;
const stateRoot = mkdtempSync(join(tmpdir(), 'conversion-'));
const file = join(stateRoot, 'disk');
const image = gunzipSync(readFileSync(new URL('../../../test/support/sparse.qcow2.gz', import.meta.url)));
writeFileSync(file, image);
afterAll(() => rmSync(stateRoot, { recursive: true }));

/** `df` is what ctl2 prints. Resolves with the events. */
async function convert(df: string): Promise<string> {
  const connect = async (host: string): Promise<unknown> => ({
    run: async () => ({ stdout: host === 'ctl2' ? df : free(900) }),
    close: async () => undefined,
  });
  const events: unknown[] = [];
  const guard = conversionGuard(
    {
      cluster: cloudCluster(),
      stateRoot,
      clock: systemClock,
      transport: { connect } as Transport,
      emit: (event) => void events.push(event),
    },
    ['ctl1', 'ctl2'],
  );
  return guard({ name: 'debian', file, at: { file: 'cloud.yaml', line: 1, column: 1 } }, async () =>
    JSON.stringify(events),
  );
}

function free(mebibytes: number): string {
  return `   1B-blocks       Avail\n${1000 * MIB} ${mebibytes * MIB}\n`;
}

it('counts the uncompressed data of a qcow2 file, not its virtual size', async () => {
  expect(await conversionBytes(file)).toBe(image.length + 20 * MIB);
});

it('refuses a conversion that would use the reserve of one Glance host', async () => {
  await expect(convert(free(110))).rejects.toThrow('needs 0.02 GiB in /var/lib/glance, but ctl2 has 0.01 GiB');
  expect(await convert(free(125))).toBe('[]');
});

it('reports a host that cannot be read, and converts', async () => {
  expect(await convert('')).toContain('could not check the free space in /var/lib/glance on ctl2');
});
