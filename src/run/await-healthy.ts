// Waits until every health check of every component is green on every host that answers, with a deadline. What mends itself
// is said and not waited for: Ceph may copy for hours.
import type { Session } from '../remote/transport.ts';
import { notYet, ready, waitUntil } from '../lib/poll.ts';
import { followHealth, isWaitedFor } from './health.ts';
import type { CheckResult } from './health.ts';
import type { Run } from './run.ts';

const PERIOD_MS = 2000;
/** After a reboot it takes minutes: nobody should wonder what it waits for. */
const TELL_EVERY_MS = 15_000;

/** Rejects with HastackError `apply-failed` that names what is still red. */
export async function awaitHealthy(
  run: Run,
  sessions: ReadonlyMap<string, Session>,
  seconds: number,
): Promise<readonly CheckResult[]> {
  const { clock, signal } = run.engine;
  const { limit } = run.input;
  const matters = (host: string): boolean => limit?.includes(host) !== false;
  const look = followHealth(run.context, sessions, matters);
  const started = clock.monotonic();
  let told = started;
  return waitUntil<readonly CheckResult[]>({
    clock,
    deadlineMs: seconds * 1000,
    periodMs: PERIOD_MS,
    ...(signal === undefined ? {} : { signal }),
    what: 'all health checks to pass',
    hint: '`hastack status` shows the failing checks; fix them, then run the same command again',
    probe: async (over) => {
      const results = await look(signal);
      // Checks that outlast the deadline lose their connection, which says nothing about the hosts.
      over.throwIfAborted();
      const red = results.filter((each) => isWaitedFor(each) && matters(each.host));
      if (red.length === 0) {
        tellOpen(run, results);
        return ready(results);
      }
      const details = red.map((each) => `${each.host}: ${each.name}: ${each.detail}`);
      const now = clock.monotonic();
      if (now - told >= TELL_EVERY_MS) {
        told = now;
        const more = details.length === 1 ? '' : ` (and ${details.length - 1} more)`;
        run.engine.emit({
          event: 'waiting',
          what: `${details[0]}${more}`,
          seconds: Math.round((now - started) / 1000),
        });
      }
      return notYet(details.join('; '));
    },
  });
}

/** Several hosts may say the same of their cluster. */
function tellOpen({ engine }: Run, results: readonly CheckResult[]): void {
  const open = results.flatMap(({ mendsItself, name, detail }) => (mendsItself ? [`${name}: not yet. ${detail}`] : []));
  for (const message of new Set(open)) engine.emit({ event: 'note', message });
  const warnings = results.flatMap(({ warning, detail }) => (warning ? [detail] : []));
  for (const message of new Set(warnings)) engine.emit({ event: 'warning', message });
}
