// A compute and storage host joins, and the original one goes, with the resident tenant's instances, an OSD and a Ceph monitor:
//   HASTACK_DEPLOY=storage-swap npm run real -- test/real/storage-swap.test.ts
// The steps build on each other. On running twins, -t selects them by their numbers.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { withoutHost } from '../../src/spec/without-host.ts';
import { MINUTES } from './support/lab-tools.ts';
import { addHosts, expectNoRecords, on, removeHost, resized, said, settle, shown } from './support/resizing.ts';
import { SPEC, TWINS } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import type { StockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

const KILLS = [/stopped instance .* moves/, /^set the CRUSH weight/, /^remove osd/];
const SHOW = 'server show stopped';

describe.skipIf(TWINS === undefined)('a compute and storage host', { timeout: 60 * MINUTES }, () => {
  withResidentTenant();

  it('1: is not removed while Ceph needs it', async () => {
    expect(await said('host', 'remove', '--yes', '--lab', 'srv3', SPEC)).toMatch(/Ceph could not keep 3 replicas/);
  });

  it('2: has a stopped instance', async () => {
    const shownServer = await asAdmin(async (client) => {
      const blank = `${SPEC}.blank.raw`;
      writeFileSync(blank, Buffer.alloc(2 ** 20));
      for (const [kind, options] of Object.entries({
        flavor: '--ram 128 --disk 1',
        image: `--disk-format raw --file ${blank}`,
        network: '--internal',
        subnet: '--network stopped --subnet-range 192.168.78.0/24',
        server: '--flavor stopped --image stopped --network stopped --wait',
      }))
        await client.run(`${kind} show stopped`).catch(async () => client.run(`${kind} create ${options} stopped`));
      if ((await client.json(SHOW))['status'] === 'ACTIVE') await client.run('server stop stopped');
      return client.wait(SHOW, 'SHUTOFF');
    });
    expect(shownServer['OS-EXT-SRV-ATTR:host']).toBe('srv2');
  });

  it('3: is added', async () => {
    await addHosts('srv2', [4]);
    await settle();
    expect(await on('srv1', 'ceph osd ls | wc -l')).toBe('4\n');
  });

  it('4: cannot just be deleted from the spec', async () => {
    const edited = `${SPEC}.without.yaml`;
    writeFileSync(edited, withoutHost(readFileSync(resized(), 'utf8'), 'srv2').text);
    const refusal = await said('apply', '--yes', '--lab', edited);
    for (const held of [/1 OSD/, /1 Ceph monitor/, /\d+ instances/, /host remove srv2/, /Nothing was changed/])
      expect(refusal).toMatch(held);
  });

  it('5: is removed, by a run that is killed three times', async () => {
    await removeHost('srv2', KILLS);
    await settle();
    await expectNoRecords(['srv2']);
    expect(await on('srv1', 'ceph osd tree; ceph mon dump; ceph auth ls | grep ^mgr')).not.toContain('srv2');
    expect(await on('srv1', 'ceph mon stat')).toMatch(/3 mons.*srv4/);
    expect(await asAdmin(async (client) => client.json(SHOW))).toMatchObject({
      status: 'SHUTOFF',
      'OS-EXT-SRV-ATTR:host': 'srv4',
    });
  });

  it('6: leaves a cloud that passes verify', async () => {
    await expect(shown('verify', '--lab', resized())).resolves.toBeUndefined();
  });
});

async function asAdmin<T>(act: (client: StockClient) => Promise<T>): Promise<T> {
  const client = stockClient(await labOf(SPEC));
  return act(client).finally(() => client.close());
}
