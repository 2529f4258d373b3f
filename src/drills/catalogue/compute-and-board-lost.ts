// A compute host and its board are lost together, so nobody can say that it is off: its watchdog is the promise.
import { watchedHosts } from '../../model/remote-hosts.ts';
import type { Drill, FaultContext } from '../drill.ts';
import type { Fault } from '../faults/fault.ts';
import { loseBoard } from '../faults/network-faults.ts';
import { together } from '../faults/together.ts';
import computeCutOff from './compute-cut-off.ts';
import computeLost from './compute-lost.ts';

const drill: Drill = {
  ...withoutBoard(computeLost),
  name: 'compute-and-board-lost',
  title: 'A compute host is lost with its board',
  description:
    'Cuts the power of a host with instances while no controller reaches its board: they must run again once its watchdog would have reset it.',
  variant: {
    help: 'cut-off (it lives on, and its watchdog must reset it)',
    of: (text) =>
      text === 'cut-off'
        ? {
            ...withoutBoard(computeCutOff),
            name: 'compute-and-board-lost:cut-off',
            title: 'A compute host is cut off with its board',
          }
        : undefined,
  },
};

function withoutBoard({ evacuates: _usual, before: _ofVolumes, ...plain }: Drill): Drill {
  return {
    ...plain,
    shape: (cluster) => watchedHosts(cluster).length > 0,
    probes: ['instance-ping'],
    target: (placement) => placement.members('host-watchdog').find((host) => host === plain.target(placement)),
    wants: 'the host of an instance, with a watchdog',
    makeFault: (context, host) => {
      const fault = plain.makeFault(context, host);
      return { ...together([fault, ...boardLost(context, host)]), target: `${fault.target} board/${host}` };
    },
    limits: () => ({ 'instance-ping': { median: 240, worst: 300 } }),
    holdAtMostSeconds: 480,
  };
}

function boardLost({ hosts, cluster, placement }: FaultContext, lost: string): readonly Fault[] {
  return cluster.hosts
    .filter(({ name }) => name === lost)
    .flatMap((owner) => placement.members('pacemaker').map((host) => loseBoard({ hosts, cluster, host }, owner)));
}

export default drill;
