// A lost compute host is switched on while its instances are being started elsewhere: each must run on one of the two only.
import { STATE_FILE } from '../../components/instance-ha/settings.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { Drill, FaultContext } from '../drill.ts';
import { powerOff } from '../faults/power-off.ts';
import { until } from '../quiet.ts';
import computeLost from './compute-lost.ts';

const BEGUN_MS = 120_000;

const drill: Drill = {
  ...computeLost,
  name: 'compute-back-early',
  title: 'A lost compute host is back while its instances are started elsewhere',
  description:
    'Cuts the power of a host with instances, and restores it as soon as the first is being started elsewhere: all must run again, and none twice.',
  makeFault: (context, host) => {
    const off = powerOff(context.actions, host);
    const inject = async (signal?: AbortSignal): Promise<void> => {
      await off.inject(signal);
      await awaitGivenUp(context, host, signal);
      await off.heal(signal);
    };
    return { ...off, inject };
  },
  // Those that stay wait for its boot.
  limits: (context) => ({ ...computeLost.limits(context), 'instance-records': { median: 300, worst: 300 } }),
  holdAtMostSeconds: 400,
};

async function awaitGivenUp({ hosts, placement, clock }: FaultContext, host: string, signal?: AbortSignal) {
  const ask = sh`grep --quiet ${`"lost": [^]]*"${host}"`} ${STATE_FILE}`;
  const isGivenUp = await until({ clock, deadlineMs: BEGUN_MS, periodMs: 1000, signal }, async () => {
    const answers = await Promise.all(placement.hosts.map(async (each) => hosts.run(each, ask, { signal })));
    return answers.some(({ code }) => code === 0);
  });
  if (isGivenUp) return;
  throw new HastackError({
    code: 'environment',
    message: `nobody began to start the instances of ${host} elsewhere`,
    hint: '`journalctl -u hastack-instance-ha` on the control hosts says why',
  });
}

export default drill;
