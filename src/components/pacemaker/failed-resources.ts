// Resources that Pacemaker does not get to run: their failures are forgotten, so that it looks at them anew. A fence device is
// waited for; services are started when the run gives them back to Pacemaker.
//
// Resources of others are named and left. So is the connection to a compute host: its failure is how the cluster knows that the
// host is lost, and it is tried again every 15 s anyway.
// Manuals: crm_resource(8), --cleanup; cibadmin(8)
import type { ClusterContext } from '../../model/component.ts';
import type { Recovery, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { hasMirror } from '../shared/mirror.ts';
import { stateOf } from './cluster-state.ts';
import type { ClusterState, Failure, ResourceState } from './cluster-state.ts';
import { readNodes, spokesman } from './evidence.ts';
import type { NodeEvidence, NodeView } from './evidence.ts';
import { AGENTS, PROVIDER } from '../shared/unit-agent.ts';

/** A fence device has 20 s to start, and a connection 15, after whatever the cluster is doing. */
const START_SECONDS = 60;

export function resourceRecovery(ctx: ClusterContext): Recovery<NodeEvidence> {
  return {
    id: 'pacemaker',
    needs: [hasMirror(ctx.cluster) ? 'drbd' : 'pacemaker-nodes'],
    ...readNodes(ctx),
    decide: (views, { waited }) => ({
      ...decideResources(views, waited),
      evidence: (spokesman(views)?.cluster.failures ?? []).map(told),
    }),
  };
}

function decideResources(views: readonly NodeView[], waited: number): RecoveryVerdict {
  const seen = spokesman(views);
  if (seen === undefined) return { kind: 'nothing-to-do', left: [] };
  const { host: member, cluster } = seen;
  if (cluster.maintenance) {
    const line = 'Pacemaker is in maintenance mode; end it with crm_attribute --name maintenance-mode --delete';
    return { kind: 'nothing-to-do', left: [line] };
  }
  // The board of a host that is away may be away with it.
  const there = views.filter((each) => each.read && each.view.daemon === 'runs').map(({ host }) => host);
  const devices = cluster.resources.filter(
    ({ id, runs, toldToStop }) =>
      (toldToStop || !runs) && there.some((host) => id === `fence-${host}` && hasOtherMember(views, host)),
  );
  const units = cluster.failures.filter(
    ({ resource, host }) =>
      there.includes(host) &&
      cluster.resources.some(({ id, agent }) => id === resource && agent === `ocf:${PROVIDER}:${AGENTS.everywhere}`),
  );
  const left = cluster.failures
    .filter((failure) => !units.includes(failure) && stateOf(cluster, failure.resource) === undefined)
    .map(told);
  const [first, ...rest] = [
    ...units.map((failure) => unitStep(member, failure)),
    ...devices.flatMap((device) => deviceStep(member, cluster, device)),
  ];
  if (first !== undefined) return { kind: 'steps', steps: [first, ...rest], warnings: [], left };
  const awaited = [
    ...devices.map(({ id }) => `Pacemaker has not started ${id}`),
    ...there.filter((host) => stateOf(cluster, host) === 'offline').map((host) => `Pacemaker does not monitor ${host}`),
  ];
  if (awaited.length > 0 && waited < START_SECONDS) return { kind: 'wait', reason: `${awaited[0]} yet` };
  return { kind: 'nothing-to-do', left: [...left, ...awaited] };
}

/** No host runs its own fence device. */
function hasOtherMember(views: readonly NodeView[], host: string): boolean {
  return views.some((each) => each.host !== host && each.read && each.view.cluster !== undefined);
}

function unitStep(member: string, { resource, host }: Failure): RecoveryStep {
  return {
    host: member,
    does: `have Pacemaker try ${resource} on ${host} again`,
    script: { timeout: 90, text: sh`timeout 80 crm_resource --cleanup --resource ${resource} --node ${host}` },
  };
}

function deviceStep(
  member: string,
  { failures }: ClusterState,
  { id, toldToStop }: ResourceState,
): readonly RecoveryStep[] {
  const step = (does: string, text: string): readonly RecoveryStep[] => [
    { host: member, does, script: { timeout: 90, text } },
  ];
  if (toldToStop) {
    // With its set: an empty one would be a change in the next plan.
    const path = `//primitive[@id='${id}']/meta_attributes[nvpair[@name='target-role']]`;
    return step(
      `have Pacemaker start ${id}, which it was told to leave stopped`,
      sh`timeout 80 cibadmin --delete --xpath ${path}`,
    );
  }
  if (!failures.some(({ resource }) => resource === id)) return [];
  return step(`have Pacemaker start ${id}, which has failed`, sh`timeout 80 crm_resource --cleanup --resource ${id}`);
}

function told({ host, resource, reason }: Failure): string {
  return `${host}: Pacemaker: ${resource}: ${reason}`;
}
