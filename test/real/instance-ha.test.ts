// The proof that no instance runs twice, put to the test: without fencing it must fail. On twins that are up, deployed to and healthy:
//   HASTACK_TWINS=examples/pacemaker-all.yaml npx vitest run --project real test/real/instance-ha.test.ts
import { expect, it, onTestFinished } from 'vitest';
import type { Status } from '../../src/flows/status.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { TWINS, healthy, json, on } from './support/running-twins.ts';

const AGENT = '/usr/sbin/fence_redfish';

/** Says that it has switched a host off, and has not. Told to switch it on, it resets it: that ends what runs twice. */
const LIAR = `#!/bin/sh
[ $# = 0 ] || exec ${AGENT}.real "$@"
told=$(cat)
case $told in *action=off*) exit 0 ;; esac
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
    const [drill] = (await json<DrillReport>('drill', '--yes', 'compute-cut-off')).drills;
    say(`${drill?.verdict}: ${drill?.reason}`);
    expect(drill).toMatchObject({ verdict: 'fail', reason: expect.stringContaining('ran on two hosts at a time') });
  },
);
