// A host leaves scheduled backups. Stopping its timer and its agent's socket ends nothing that they have started, so a backup
// or restore that is under way is waited for: the smaller cluster's firewall would cut it off.
// Manual: systemd.socket(5), Accept=; systemctl(1), list-units
import type { Departure, Leaving } from '../../model/departure.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, asking } from '../shared/departure.ts';
import { NAME } from './layout.ts';

/** The timer's, and those of operations/scheduled-backups/flow.ts. */
const JOBS = [NAME, ...['tick', 'run-*', 'prove-*', 'check-*', 'restore-*'].map((name) => `${NAME}-${name}`)];

export function schedulerDeparture(_ctx: unknown, leaving: Leaving): Departure {
  return waitFor(leaving, { services: JOBS, does: 'wait for the backups and restores that it runs' });
}

export function agentDeparture(_ctx: unknown, leaving: Leaving): Departure {
  return waitFor(leaving, { services: [`${NAME}-agent@*`], does: 'wait for the backups that read from it' });
}

function waitFor(
  { host, isOff }: Leaving,
  { services, does }: { readonly services: readonly string[]; readonly does: string },
): Departure {
  if (isOff) return { tasks: [] };
  const work = asking({
    id: 'backups',
    on: host,
    read: sh`systemctl list-units --state=active,activating --plain --no-legend --full -- ${services.map((name) => `${name}.service`)}`,
    decide: (output) => {
      const [unit] = /^\S+/m.exec(output) ?? [];
      if (unit === undefined) return DONE;
      // A backup can take hours.
      return {
        kind: 'wait',
        reason: `${unit} is at work on ${host}; \`systemctl stop\` there cancels it`,
        getsOn: true,
      };
    },
  });
  return { tasks: [{ stage: 'leave', does, work }] };
}
