// A compute and storage host joins, and the original one goes, with the resident tenant's instances, an OSD and a Ceph monitor:
//   HASTACK_DEPLOY=storage-swap npm run real -- test/real/storage-swap.test.ts
import { writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { withoutHost } from '../../src/spec/without-host.ts';
import { MINUTES } from './support/lab-tools.ts';
import { EDITED, refusal } from './support/object-store-steps.ts';
import { RESIZED, addHosts, expectNoRecords, removeHost, settle } from './support/resizing.ts';
import { SPEC, TWINS, hastack, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

const KILLS = [
  /instance 1 of \d+ moves/,
  /stopped instance .* moves/,
  /^set the CRUSH weight/,
  /^stop nova-compute/,
  /^remove osd/,
];

describe.skipIf(TWINS === undefined)('a compute and storage host', { timeout: 90 * MINUTES }, () => {
  withResidentTenant();

  it('is not removed while Ceph needs it', async () => {
    expect(await refusal('host', 'remove', '--yes', 'srv3', SPEC)).toMatch(/Ceph could not keep 3 replicas/);
  });

  it('is added', async () => {
    await openstack('flavor create --ram 128 --disk 1 stopped');
    await openstack('image create --disk-format raw --file', SPEC, 'stopped');
    await openstack(
      '--os-compute-api-version 2.37 server create --flavor stopped --image stopped --nic none --wait stopped',
    );
    await openstack('server stop stopped');
    await addHosts('srv2', [4]);
    await settle();
    expect(await on('srv1', 'ceph osd ls | wc -l')).toBe('4\n');
  });

  it('cannot just be deleted from the spec', async () => {
    writeFileSync(EDITED, withoutHost(await readFile(RESIZED, 'utf8'), 'srv2').text);
    const said = await refusal('apply', '--yes');
    for (const held of [/1 OSD/, /1 Ceph monitor/, /\d+ instances/, /hastack host remove srv2/])
      expect(said).toMatch(held);
  });

  it('is removed, by a run that is killed five times', async () => {
    await removeHost('srv2', KILLS);
    await settle();
    await expectNoRecords(['srv2']);
    expect(await on('srv1', 'ceph osd tree; ceph mon dump; ceph auth ls | grep ^mgr')).not.toContain('srv2');
    expect(await on('srv1', 'ceph mon stat')).toMatch(/3 mons.*srv4/);
    expect(await openstack('server show -f value -c status -c OS-EXT-SRV-ATTR:host stopped')).toMatch(/srv4\s+SHUTOFF/);
    await hastack('verify', '--lab', RESIZED);
  });
});

async function openstack(command: string, ...more: readonly string[]): Promise<string> {
  const client = stockClient(await labOf(SPEC));
  return client.run(command, ...more).finally(() => client.close());
}
