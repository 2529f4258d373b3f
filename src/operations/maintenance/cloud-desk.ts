// An administrator's log-in to the cloud that lasts as long as the run needs it.
import type { CloudDesk } from './moves.ts';
import { cloudAccessOf } from '../cloud/cloud-objects.ts';
import { KeptSession } from '../cloud/kept-session.ts';
import type { Run } from '../../run/run.ts';

type OpenDesk = CloudDesk & { close(): Promise<void> };

/** Undefined: the cloud has no instances. */
export function openDesk({ input, context }: Pick<Run, 'input' | 'context'>): OpenDesk | undefined {
  const access = 'nova' in input.cluster.services ? cloudAccessOf({ input, context }) : undefined;
  if (access === undefined) return undefined;
  const kept = new KeptSession(access);
  return {
    loggedIn: async (act) => kept.loggedIn(act),
    clock: access.clock,
    signal: access.signal,
    close: async () => kept.close(),
  };
}
