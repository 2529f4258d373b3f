// `hastack plan`: what apply would change. Read-only; takes no lock and makes nothing. Before the first apply there are no
// secrets: their names stand in for them, and a plan that is kept still holds when they have been made.
import { checkReachable } from '../../engine/connect.ts';
import { planCluster, planReady } from '../../engine/plan.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import { cloudWorkOf, lookAtCloud } from '../cloud/cloud-objects.ts';
import type { PlannedCloud } from '../cloud/cloud-objects.ts';
import { guardRefusals } from './guards/components.ts';
import { desiredOf } from '../../run/desired.ts';
import { NO_RENEWAL, WHAT_IS_DUE, identityWish, keptIdentity } from '../../run/identity/identity.ts';
import { stateElsewhere, stateIsElsewhere } from '../../run/missing-state.ts';
import { observe } from '../../run/observation.ts';
import { removedHostRefusals } from './guards/removed-hosts.ts';
import { previewSecrets } from '../../run/sync/preview.ts';
import type { RunInput } from '../../run/run.ts';
import { resourceKinds } from '../../resources/registry.ts';

export interface PlanResult extends PlannedCluster {
  /** What the cloud holds for its users; absent when the spec does not speak of it. */
  readonly cloud?: PlannedCloud;
}

export async function planFlow(input: RunInput): Promise<PlanResult> {
  const { cluster, clock, random, emit } = input;
  const { deployed, secrets, transport } = await observe(input);
  const stop = input.signal === undefined ? {} : { signal: input.signal };
  const wish = identityWish(input, deployed, input.limit === undefined ? WHAT_IS_DUE : NO_RENEWAL);
  const hosts = cluster.hosts.map(({ name }) => name);
  const connections = await checkReachable({ transport, clock, emit, ...stop }, hosts);
  try {
    const identity = keptIdentity(wish, secrets && (await previewSecrets(input, secrets, connections.sessions)));
    const desired = desiredOf(wish, identity, input.limit);
    const elsewhere = secrets === undefined ? await stateElsewhere(cluster.name, connections.sessions) : undefined;
    if (elsewhere !== undefined) throw stateIsElsewhere(elsewhere, cluster.name);
    const read = await planCluster({ kinds: resourceKinds, random, ...stop }, desired, connections);
    const guarded = { cluster, deployed, sessions: connections.sessions, emit, ...stop };
    const removed = await removedHostRefusals(guarded, read);
    const refusals = [...read.plan.refusals, ...removed, ...(await guardRefusals(guarded, read))];
    const planned = { ...read, plan: { ...read.plan, refusals } };
    emit(planReady(planned.plan));
    if (input.limit !== undefined) return planned;
    const work = cloudWorkOf({ input, context: { cluster, deployed, identity } });
    return work === undefined ? planned : { ...planned, cloud: await lookAtCloud(work, secrets !== undefined) };
  } finally {
    await connections.close();
  }
}
