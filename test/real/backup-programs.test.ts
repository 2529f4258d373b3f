// The programs of scheduled backups against real restic, Ceph and libvirt, without twins. They need Debian 13, so they run
// in the twins' base image with their packages added. Needs root. One module:
//   npm run real -- test/real/backup-programs.test.ts -t test_ceph
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { imageLayers } from '../support/nspawn-host.ts';
import { BENCH_MODULES, BENCH_PACKAGES } from './support/backup-programs.ts';
import { MINUTES, run } from './support/lab-tools.ts';

const SCRIPTS = join(import.meta.dirname, '../../scripts');
let layers: string;

beforeAll(async () => {
  layers = await imageLayers(BENCH_PACKAGES);
}, 60 * MINUTES);

it.for(BENCH_MODULES)('%s', { timeout: 60 * MINUTES }, async (module, { signal }) => {
  const guest =
    module === 'test_guests' ? await run('sh', [join(SCRIPTS, 'debian-guest.sh')], { maxBuffer: 2 ** 26 }) : undefined;
  const env = { ...process.env, LAYERS: layers, GUEST: guest?.stdout.trim() };
  const running = run('sh', [join(SCRIPTS, 'backup-programs.sh'), module], { env, signal, maxBuffer: 2 ** 26 });
  running.child.stderr?.pipe(process.stdout, { end: false });
  expect((await running).stderr).toMatch(/^Ran [1-9]\d* tests? in .*\n\nOK$/m);
});
