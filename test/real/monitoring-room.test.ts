// The alert of a cloud that is too full to lose a compute host. On twins of campaigns/instance-ha.yaml that are up and deployed
// to, with `monitoring: { hosts: [ctl1] }` among their services:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/monitoring-room.test.ts
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { MINUTES } from './support/lab-tools.ts';
import { prometheusAt } from './support/monitoring-looks.ts';
import { on } from './support/running-twins.ts';
import { NOTHING, TWINS, soon, twinCloud } from './support/twin-cloud.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant();

const ask = prometheusAt('10.10.10.11', on);
const raised = async () => ask('ALERTS{alertname="NoRoom",alertstate="firing"}');

/** Their disk is blank: they boot nothing, and touch next to none of their memory. */
const cloudWith = (image: string, mib: number, instances: readonly string[]): string => `
flavors: { proof-large: { vcpus: 1, ram: ${mib}M, disk: 1 } }
images: { proof-blank: { file: ${image}, format: raw } }
projects:
  proof-room:
    users: { admin: member }
    networks: { own: { cidr: 192.168.13.0/24 } }
    instances: { ${instances.map((name) => `${name}: { image: proof-blank, flavor: proof-large, networks: [own] }`).join(', ')} }
`;

it.skipIf(TWINS === undefined)(
  'says when the instances of one host do not fit on the other, and takes it back',
  { timeout: 25 * MINUTES },
  async () => {
    const twins = await twinCloud();
    onTestFinished(async () => {
      await twins.apply(NOTHING, '--yes');
      await twins.close();
    }, 6 * MINUTES);
    const image = join(twins.directory, 'blank.raw');
    await writeFile(image, Buffer.alloc(2 ** 20));
    // The total that libvirt reports to Nova, which on a twin is not MemTotal.
    const mib = Math.round(
      Number(await on('cmp1', 'echo $(($(getconf _PHYS_PAGES) * $(getconf PAGESIZE)))')) / 2 ** 21,
    );
    const room = async () => ask('hastack_instances_without_room == 0');

    await twins.apply(cloudWith(image, mib, ['one']));
    await soon('there is room', async () => expect(await room()).toHaveLength(1));
    expect(await raised()).toEqual([]);
    await twins.apply(cloudWith(image, mib, ['one', 'two']));
    await soon('NoRoom', async () => expect(await raised()).toHaveLength(1), 5 * MINUTES);
    await twins.apply(cloudWith(image, mib, ['one']), '--yes');
    await soon('it is over', async () => expect(await raised()).toEqual([]), 5 * MINUTES);
    expect(await room()).toHaveLength(1);
  },
);
