// Predicts the fate of the cloud's running instances for the loss of each compute host, from Nova, Placement and Pacemaker.
// Read-only. When the cloud does not answer it predicts nothing, instead of using stale data.
import { FENCING_CHECK } from '../components/pacemaker/overview.ts';
import { NAMED_INSTANCES } from '../console/contract/evacuation.ts';
import type { Evacuation, OutcomeGroup } from '../console/contract/evacuation.ts';
import { isWhole } from '../console/contract/now.ts';
import type { Now } from '../console/contract/now.ts';
import type { Status } from '../operations/status/flow.ts';
import { grouped } from '../lib/grouped.ts';
import { hostsWithRole } from '../model/cluster.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import type { EvacuationOutcome } from '../model/evacuation.ts';
import { selfFencingHosts } from '../model/self-fencing.ts';
import type { CloudInstance } from '../openstack/instances.ts';
import { EvacuationPredictor } from '../simulate/evacuation.ts';
import type { Cloud } from './cloud.ts';

export interface ClusterState {
  readonly cluster: Cluster;
  readonly status: Pick<Status, 'asking' | 'checks' | 'pacemaker'>;
  readonly now: Pick<Now, 'hosts' | 'lost'>;
}

/** Statuses of the vm_states that Nova evacuates, and tasks that die with the host without blocking that. */
const EVACUABLE_STATUS = /^(?:ACTIVE|SHUTOFF|ERROR|REBOOT|HARD_REBOOT)$/;
const ABANDONED_TASK = /^(?:reboot|powering-off|image_)/;

export async function predictEvacuation(
  { cluster, status, now }: ClusterState,
  cloud: Cloud | undefined,
): Promise<Evacuation> {
  if (cloud === undefined || !('nova' in cluster.services)) return { hosts: [], trouble: null };
  const [listed, capacity] = await Promise.all([
    cloud.instanceDetails(),
    'instance-ha' in cluster.services ? cloud.capacity() : undefined,
  ]);
  const trouble = listed.trouble ?? capacity?.trouble ?? null;
  if (trouble !== null) return { hosts: [], trouble };
  // Nova reports a dead host as up for another minute.
  const reachable = new Map(now.hosts.filter(({ state }) => state !== 'away').map((host) => [host.name, host]));
  const freeMemory = new Map([...(capacity?.freeMemory ?? [])].filter(([name]) => reachable.has(name)));
  // Stopped instances are evacuated too, and take capacity from running ones.
  const evacuees = listed.found
    .filter((each) => each.running || each.status === 'SHUTOFF')
    .toSorted((a, b) => Date.parse(a.created) - Date.parse(b.created))
    .map((each) => ({ ...each, evacuable: isEvacuable(each) }));
  const byHost = grouped(evacuees, ({ host }) => host);
  const predictor = new EvacuationPredictor(cluster);
  const hosts = hostsWithRole(cluster, 'compute').flatMap((host) => {
    const ifLost = reachable.get(host.name)?.ifLost;
    if (ifLost === undefined) return [];
    const blocked = [...now.lost, ...ifLost].some((each) => each.capability === 'instance-survival' && isWhole(each));
    const failure = {
      host: host.name,
      canFence: canFence(host, status, selfFencingHosts(cluster)),
      canEvacuate: !blocked,
      freeMemory,
    };
    return [{ name: host.name, groups: groupsOf(predictor.predict(failure, byHost.get(host.name) ?? [])) }];
  });
  return { hosts, trouble };
}

function isEvacuable({ status, task }: CloudInstance): boolean {
  return EVACUABLE_STATUS.test(status) && (task === undefined || ABANDONED_TASK.test(task));
}

/** By the spec until Pacemaker has answered. The check is absent while fencing is disabled. */
function canFence(
  { name, bmc, watchdog }: Host,
  { pacemaker, checks, asking }: ClusterState['status'],
  selfFencing: readonly string[],
): boolean {
  if (pacemaker === undefined || asking.includes(name)) return bmc !== undefined || selfFencing.includes(name);
  const check = checks.find((each) => each.host === name && each.name === FENCING_CHECK);
  return pacemaker.quorate && !pacemaker.maintenance && check !== undefined && (check.ok || watchdog === true);
}

function groupsOf(outcomes: ReadonlyMap<CloudInstance, EvacuationOutcome>): OutcomeGroup[] {
  const running = [...outcomes].filter(([instance]) => instance.running);
  return [...grouped(running, ([, outcome]) => outcome)].map(([outcome, members]) => ({
    outcome,
    count: members.length,
    names: members.slice(0, NAMED_INSTANCES).map(([{ project, name }]) => `${project}/${name}`),
  }));
}
