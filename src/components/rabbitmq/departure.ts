// A stopped member is forgotten, and the others get the replicas that it had. They must have them before the smaller cluster
// is deployed: that restarts each of them, and a queue with two replicas has no leader meanwhile.
// Manual: https://www.rabbitmq.com/docs/4.0/clustering#removing-nodes, /quorum-queues#replica-management
import type { ClusterContext } from '../../model/component.ts';
import type { Hosted } from '../../model/guard.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { askApi } from './api.ts';
import { nodeName } from './config.ts';
import { TELL_COPIES } from './copies.ts';
import { copiesStep, forgetStep } from './recovery-steps.ts';

export const RABBITMQ_SEATS: Hosted = {
  noun: 'RabbitMQ member',
  count: `${askApi('nodes?columns=name')} | python3 -c 'import json, sys
for node in json.load(sys.stdin):
    print(node["name"].partition("@")[2], 1)'`,
  fix: (host) => `run \`hastack host remove ${host}\``,
};

export function rabbitmqDeparture(_ctx: ClusterContext, { host, staying }: Leaving): Departure {
  const [on] = staying;
  const work = asking({
    id: 'rabbitmq',
    on,
    read: `${RABBITMQ_SEATS.count}\n${TELL_COPIES} ${sh`${staying.map(nodeName)}`}`,
    decide: (output) => {
      const lines = output.split('\n');
      const stuck = lines.find((line) => line.startsWith('stuck '));
      if (stuck !== undefined) return { kind: 'wait', reason: `the queue ${stuck.slice(6)} has no leader` };
      if (lines.includes(`${host} 1`)) return next(forgetStep(on, host, { alone: false }));
      const lacking = staying.find((name) => lines.some((line) => line.startsWith(`missing ${nodeName(name)} `)));
      return lacking === undefined ? DONE : next(copiesStep(lacking));
    },
  });
  return { tasks: [{ stage: 'leave', does: 'leave the quorum of RabbitMQ, and replicate its queues anew', work }] };
}
