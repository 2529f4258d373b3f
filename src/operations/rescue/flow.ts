// `hastack instance rescue`: connects to the cloud as its administrator, and to Ceph where Nova's disks are.
import { deploysCeph, monitorHosts } from '../../components/ceph/layout.ts';
import { HastackError } from '../../model/error.ts';
import { poolName } from '../../model/ceph.ts';
import { steadyHttpClient } from '../../net/steady-http.ts';
import { openSession } from '../../openstack/session.ts';
import { revokeAbandonedRoles } from '../cloud/visits.ts';
import { cephDisks } from './ceph-disks.ts';
import type { OnMonitor } from './ceph-disks.ts';
import { findInstance } from './found.ts';
import { rescueInstance } from './rescue.ts';
import type { Rescued } from './rescue.ts';
import { errorText } from '../verify/error-text.ts';
import { administrator, trustOf } from '../../run/identity/administrator.ts';
import { clusterContext } from '../../run/context.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';

export async function rescueInstanceFlow(input: RunInput, wanted: string, flavor?: string): Promise<Rescued> {
  const act = async (run: Run): Promise<Rescued> => {
    const { clock, signal, emit } = run.engine;
    const { cluster } = run.input;
    const pools = { vms: poolName(cluster, 'vms'), volumes: poolName(cluster, 'volumes') };
    const login = administrator(clusterContext(run.context));
    const client = steadyHttpClient({ clock, trust: trustOf(run) });
    try {
      const admin = await openSession(client, login, signal);
      const place = {
        admin,
        sessionIn: async (id: string) => openSession(client, { ...login, project: { id } }, signal),
        ceph: deploysCeph(cluster)
          ? cephDisks(async (text, seconds) => onMonitor(run, text, seconds), pools)
          : undefined,
        flavor,
        stateRoot: run.input.stateRoot,
        clock,
        signal,
        tell: (message: string) => emit({ event: 'note', message }),
      };
      await revokeAbandonedRoles(place).catch((error: unknown) =>
        place.tell(`a temporary role from an interrupted run was not revoked: ${errorText(error)}`),
      );
      return await rescueInstance(place, await findInstance(admin, wanted, signal));
    } catch (error) {
      if (error instanceof HastackError || signal?.aborted === true) throw error;
      throw notRescued(error);
    } finally {
      await client.close();
    }
  };
  return withRun(input, act, { outcome: () => ({ ok: true, changed: 1 }) });
}

async function onMonitor(run: Run, text: string, timeout: number): ReturnType<OnMonitor> {
  let away: unknown;
  for (const host of monitorHosts(run.input.cluster)) {
    try {
      // oxlint-disable-next-line no-await-in-loop
      const session = await run.engine.transport.connect(host, run.engine.signal);
      try {
        // oxlint-disable-next-line no-await-in-loop
        return await session.run({ text, timeout }, run.engine.signal);
      } finally {
        // oxlint-disable-next-line no-await-in-loop
        await session.close();
      }
    } catch (error) {
      if (!(error instanceof HastackError) || error.code !== 'unreachable') throw error;
      away = error;
    }
  }
  throw away;
}

/** What a service answered. */
function notRescued(error: unknown): HastackError {
  return new HastackError({
    code: 'apply-failed',
    message: errorText(error),
    hint: 'fix the cause, then run the same command again: copies that were made are kept',
    cause: error,
  });
}
