// `hastack instance import`: works through the APIs as the administrator. It takes no lock of the cluster, since it may run for hours.
import { storeOf } from '../../components/glance/config.ts';
import { HastackError } from '../../model/error.ts';
import { steadyHttpClient } from '../../net/steady-http.ts';
import { openSession } from '../../openstack/session.ts';
import { revokeAbandonedRoles } from '../cloud/visits.ts';
import { discardImport, prepareImport, runImport } from './import.ts';
import type { ImportPlace, ImportRequest, PlannedImport } from './import.ts';
import type { Imported } from './instance.ts';
import { errorText } from '../verify/error-text.ts';
import { clusterContext } from '../../run/context.ts';
import { conversionGuard } from '../cloud/conversion-space.ts';
import type { RunInput } from '../../run/run.ts';
import { deployedCloud } from '../cloud/flow.ts';

export interface ImportOutcome {
  readonly outcome: 'planned' | 'imported' | 'already-imported';
  readonly instance?: Imported;
}

/** `proceed` is shown the plan. */
export async function importInstanceFlow(
  input: RunInput,
  request: ImportRequest,
  proceed: (planned: PlannedImport) => Promise<boolean>,
): Promise<ImportOutcome> {
  return withPlace(input, async (place) => {
    const planned = await prepareImport(place, request);
    if ('already' in planned) {
      if (request.dryRun !== true) await revokeAbandonedRoles(place);
      return { outcome: 'already-imported', instance: planned.already };
    }
    if (!(await proceed(planned))) return { outcome: 'planned' };
    const instance = await runImport(place, request, planned);
    // Not before: Cinder or Nova may still be working with the token of a killed run.
    await revokeAbandonedRoles(place);
    return { outcome: 'imported', instance };
  });
}

export async function discardImportFlow(input: RunInput, request: ImportRequest): Promise<string> {
  return withPlace(input, async (place) => {
    const name = await discardImport(place, request);
    await revokeAbandonedRoles(place);
    return name;
  });
}

async function withPlace<T>(input: RunInput, act: (place: ImportPlace) => Promise<T>): Promise<T> {
  const { cluster, clock, random, signal, stateRoot, emit } = input;
  const { login, trust, context } = await deployedCloud(input);
  const glanceHosts = clusterContext(context)
    .members('glance')
    .map(({ name }) => name);
  const client = steadyHttpClient({ clock, trust });
  try {
    return await act({
      admin: await openSession(client, login, signal),
      sessionIn: async (id) => openSession(client, { ...login, project: { id } }, signal),
      imagesInCeph: storeOf(cluster) === 'ceph',
      guard: conversionGuard(input, glanceHosts, 'free space there, then run the same command again'),
      stateRoot,
      clock,
      random,
      signal,
      tell: (message) => emit({ event: 'note', message }),
    });
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof HastackError) throw error;
    const hint = 'fix the cause, then run the same command again: it resumes';
    throw new HastackError({ code: 'apply-failed', message: errorText(error), hint, cause: error });
  } finally {
    await client.close();
  }
}
