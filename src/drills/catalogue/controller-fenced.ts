// The cluster is told to fence a healthy controller: proves the way from Pacemaker to a board before anybody relies on it.
import { sh } from '../../remote/shell.ts';
import type { Drill } from '../drill.ts';
import { mayBeFenced } from '../faults/fenced.ts';
import { fencedOnly } from '../faults/fencings.ts';
import { powerOff } from '../faults/power-off.ts';
import { mustRun } from '../hosts.ts';
import controllerOff from './controller-off.ts';

const FENCE_SECONDS = 120;
/** In memory: a host that has booted does not have it. */
const MARK = '/run/hastack-drill-not-fenced';

const drill: Drill = {
  ...controllerOff,
  name: 'controller-fenced',
  title: 'A controller is fenced',
  description:
    'Tells Pacemaker to reset a controller through its board: that one and no other must boot, and join again.',
  services: ['pacemaker'],
  makeFault: (context, host) => {
    const { actions, hosts, placement } = context;
    const other = placement.members('pacemaker').find((each) => each !== host) ?? host;
    const text = sh`stonith_admin --reboot ${host} --timeout ${FENCE_SECONDS}`;
    const inject = async (signal?: AbortSignal): Promise<void> => {
      await mustRun(hosts, host, { text: `: >${MARK}`, signal });
      await mustRun(hosts, other, { text, timeout: 2 * FENCE_SECONDS, signal });
    };
    return mayBeFenced(context, host, { ...powerOff(actions, host), inject });
  },
  afterwards: async (context, host) => {
    const { code } = await context.hosts.run(host, `rm ${MARK}`);
    return code === 0
      ? `${host} has not booted: is its bmc in the spec that of another host?`
      : fencedOnly(context, [host]);
  },
};

export default drill;
