// A host leaves Pacemaker. One that answers has shut its daemon down cleanly, so nobody fences it. One that is off is confirmed
// as off, or the cluster would wait for its fencing. The node is deleted when Corosync's list and the resources no longer name it.
// Manual: Pacemaker Administration, "Removing a Corosync Node"; crm_node(8), --remove
import { plural } from '../../lib/text.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { Departure, DepartureTask, Leaving } from '../../model/departure.ts';
import { usesSelfFencing } from '../../model/self-fencing.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking, next } from '../shared/departure.ts';
import { nodeReplacement } from './lost-nodes.ts';

/** For members and for compute hosts. */
export function nodeDeparture(ctx: ClusterContext, { host, isOff }: Leaving): Departure {
  const members = ctx.members('pacemaker').map(({ name }) => name);
  const staying = members.filter((name) => name !== host);
  const [on] = staying;
  if (on === undefined || (members.includes(host) && staying.length < 3)) {
    const reason = `without ${host}, Pacemaker would have ${plural(staying.length, 'member')}, and no majority after one failure`;
    return { objection: { reason, hint: 'add another control host first' }, tasks: [] };
  }
  const confirm = isOff ? nodeReplacement(ctx, host) : undefined;
  const first: readonly DepartureTask[] =
    confirm === undefined ? [] : [{ stage: 'drain', does: 'tell Pacemaker that it is off', work: confirm }];
  const tasks = [...first, forgetNode(host, on)];
  // Corosync expects its vote until the smaller cluster is deployed.
  const hasSpareVote = 2 * (staying.length - 1) > members.length;
  if (!usesSelfFencing(ctx.cluster) || !members.includes(host) || hasSpareVote) return { tasks };
  return { tasks, warning: 'until the removal has finished, the loss of one more controller resets all of them' };
}

function forgetNode(host: string, on: string): DepartureTask {
  const does = `delete the node ${host} from Pacemaker`;
  // The connection to a compute host is an orphaned resource until the cluster has settled, and would bring the node back.
  const text = sh`timeout 120 crm_resource --wait >&2; crm_node --force --remove ${host}`;
  const work = asking({
    id: 'pacemaker-node',
    on,
    read: `cib=$(timeout 20 cibadmin --query)\nprintf '%s\\n' "$cib" | grep -E '<node(_state)? '`,
    decide: (nodes) =>
      nodes.includes(` uname="${host}"`) ? next({ host: on, does, script: { text, timeout: 180 } }) : DONE,
  });
  return { stage: 'last', does, work };
}
