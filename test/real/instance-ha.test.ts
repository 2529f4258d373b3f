// What drills of instance HA cannot show: that their proof fails without fencing, and that a watchdog spares a healthy host.
// On twins that are up, deployed to and healthy; campaigns/pacemaker-watchdog.yaml has a watchdog:
//   HASTACK_TWINS=examples/pacemaker-all.yaml npx vitest run --project real test/real/instance-ha.test.ts
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { WATCH_UNIT } from '../../src/components/pacemaker/watchdog.ts';
import type { Status } from '../../src/operations/status/flow.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant({ mayReboot: true });

const AGENT = '/usr/sbin/fence_redfish';

/** Says that it has switched a host off, and has not. Told to switch it on, it resets it: that ends what runs twice. */
const LIAR = `#!/bin/sh
[ $# = 0 ] || exec ${AGENT}.real "$@"
told=$(cat)
case $told in *action=off*) exit 0 ;; *action=status*) echo 'Status: OFF'; exit 2 ;; esac
printf '%s\\n' "$told" | sed 's/^action=on$/action=reboot/' | ${AGENT}.real
`;

it.skipIf(TWINS === undefined)(
  'without fencing the instances of a host that is cut off run twice, and the drill says so',
  { timeout: 30 * MINUTES },
  async () => {
    await healthy();
    const { nodes = [] } = (await json<Status>('status')).pacemaker ?? {};
    const members = nodes.filter(({ runs }) => runs.includes('hastack-instance-ha'));
    const onAll = async (script: string) => void (await Promise.all(members.map(async ({ host }) => on(host, script))));
    onTestFinished(async () => onAll(`mv ${AGENT}.real ${AGENT}`));
    await onAll(`cp --no-clobber ${AGENT} ${AGENT}.real; ${sh`printf %s ${LIAR}`} >${AGENT}`);
    const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, 'compute-cut-off')).drills;
    say(`${drill?.verdict}: ${drill?.reason}`);
    expect(drill).toMatchObject({ verdict: 'fail', reason: expect.stringContaining('ran on two hosts at a time') });
  },
);

it.skipIf(TWINS === undefined)(
  'a host with a watchdog lives on when the controller that holds its connection dies',
  { timeout: 15 * MINUTES },
  async ({ skip }) => {
    await healthy();
    const { nodes = [] } = (await json<Status>('status')).pacemaker ?? {};
    const watch = `systemctl show --value --property StatusText ${WATCH_UNIT}`;
    const said = await Promise.all(nodes.map(async ({ host }) => on(host, watch)));
    const { host } = nodes[said.indexOf('armed\n')] ?? skip('no host has a watchdog');
    const holder = nodes.find(({ runs }) => runs.includes(host))?.host ?? '';
    const bootAndWatch = `cat /proc/sys/kernel/random/boot_id; ${watch}`;
    const before = await on(host, bootAndWatch);
    await hastack('lab', 'power', 'off', '--spec', SPEC, holder);
    // Nothing is to happen: without an answer it would reset itself after a minute.
    await sleep(90_000);
    const after = await on(host, bootAndWatch);
    say(await on(host, `journalctl --quiet --since -100s --unit ${WATCH_UNIT} --unit pacemaker_remote`));
    await healthy();
    expect(after).toBe(before);
    expect((await json<Status>('status')).pacemaker?.fencing.last).toMatchObject({ host: holder });
  },
);
