// A service leaves a spec whose units Pacemaker runs:
//   HASTACK_DEPLOY=add-ons-pacemaker npm run real -- test/real/pacemaker-removal.test.ts
import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import { EDITED, edit, expectNoChanges } from './support/object-store-steps.ts';
import { SPEC, TWINS, hastack, healthy } from './support/running-twins.ts';

const on = async (script: string) => hastack('lab', 'shell', '--spec', SPEC, 'sw3', '--', 'sh', '-c', script);
const catalogue = async () => on("mariadb -N -e 'SELECT type FROM keystone.service'");

it.skipIf(TWINS === undefined)(
  'is stopped and comes back, and nobody is fenced',
  { timeout: 15 * MINUTES },
  async () => {
    await healthy();
    const fenced = async () => on("crm_resource --wait >/dev/null; stonith_admin --history '*'");
    const before = await fenced();
    edit([['services', 'gnocchi'], false]);
    try {
      await hastack('apply', '--yes', '--lab', EDITED);
      expect(await fenced()).toBe(before);
      expect(await on('crm_mon --one-shot --inactive')).not.toMatch(/gnocchi|Failed/);
      expect(await on('systemctl is-active gnocchi-api gnocchi-metricd valkey-server || :')).toBe(
        'inactive\n'.repeat(3),
      );
      expect(await catalogue()).not.toContain('metric');
      expect(await on("ls /var/lib/valkey; mariadb -N -e 'SHOW DATABASES'")).toMatch(/appendonlydir[^]*gnocchi/);
      await expectNoChanges(EDITED);
    } finally {
      rmSync(EDITED);
    }
    await hastack('apply', '--yes', '--lab', SPEC);
    await expectNoChanges(SPEC);
    expect(await catalogue()).toContain('metric');
    expect(await fenced()).toBe(before);
    await healthy();
  },
);
