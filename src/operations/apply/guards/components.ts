// Runs the guards that components declare (model/guard.ts). Those of components that the spec does not deploy run too:
// dropping a component may be the very change that its guard refuses.
import { COMPONENTS } from '../../../components/registry.gen.ts';
import type { PlannedCluster } from '../../../engine/plan.ts';
import { HastackError } from '../../../model/error.ts';
import type { Guard, GuardContext, Refusals } from '../../../model/guard.ts';
import type { Session } from '../../../remote/transport.ts';
import { agreedAbsences, readAbsences } from '../../maintenance/absence.ts';

export interface GuardInput extends Pick<GuardContext, 'cluster' | 'deployed' | 'emit' | 'signal'> {
  readonly sessions: ReadonlyMap<string, Session>;
}

export const GUARDS: readonly Guard[] = COMPONENTS.flatMap(({ guards = [] }) => guards).toSorted(
  (a, b) => a.order - b.order,
);

export async function guardRefusals(input: GuardInput, planned: PlannedCluster): Promise<Refusals> {
  const ctx = guardContext(input, planned);
  const refusals: Refusals[] = [];
  for (const guard of GUARDS) refusals.push(await guard.refusals(ctx));
  return refusals.flat();
}

/** Throws the first refusal. */
export async function requireGuards(input: GuardInput, planned: PlannedCluster, guards = GUARDS): Promise<void> {
  const ctx = guardContext(input, planned);
  for (const guard of guards) {
    const [first] = await guard.refusals(ctx);
    if (first !== undefined)
      throw new HastackError({ code: 'refused', message: `${first.reason}. Nothing was changed.`, hint: first.hint });
  }
}

function guardContext(input: GuardInput, { plan, readings, desired }: PlannedCluster): GuardContext {
  const { cluster, deployed, sessions, emit, signal } = input;
  const drainedHosts = async (): Promise<readonly string[]> => {
    const controllers = desired.lockHosts.flatMap((host) => sessions.get(host) ?? []);
    const notes = await Promise.all(controllers.map(async (each) => readAbsences(each, signal)));
    return agreedAbsences(notes).map(({ host }) => host);
  };
  const { changes } = plan;
  return { cluster, deployed, changes, readings: readings.resources, sessions, drainedHosts, emit, signal };
}
