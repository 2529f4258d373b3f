// Keeps `maintenance` from taking down the only current replica. Read-only.
// A resync can take hours, so the wait lasts as long as it makes progress. A replica that cannot be read counts as behind.
import { notYet, ready, waitUntil } from '../../lib/poll.ts';
import type { Clock } from '../../model/clock.ts';
import type { MemberGroup, ReplicaCheck } from '../../model/member-group.ts';
import type { Session } from '../../remote/transport.ts';

export interface ReplicaWait {
  readonly groups: readonly Pick<MemberGroup, 'hosts' | 'replica'>[];
  readonly sessions: ReadonlyMap<string, Pick<Session, 'run'>>;
  readonly clock: Clock;
  readonly signal?: AbortSignal | undefined;
  readonly report: (what: string, seconds: number) => void;
}

/** DRBD itself reports a resync as stalled after 180 s (drbd_proc.c). */
const STALLED_MS = 180_000;
const PERIOD_MS = 15_000;

export async function awaitReplicas(wait: ReplicaWait, leaving: string): Promise<void> {
  const staying = wait.groups.flatMap(({ hosts, replica }) =>
    replica === undefined || !hosts.includes(leaving)
      ? []
      : hosts.filter((host) => host !== leaving).map((host) => ({ host, replica })),
  );
  await Promise.all(staying.map(async (each) => awaitReplica(wait, each, leaving)));
}

async function awaitReplica(
  { sessions, clock, signal, report }: ReplicaWait,
  { host, replica }: { readonly host: string; readonly replica: ReplicaCheck },
  leaving: string,
): Promise<void> {
  const began = clock.monotonic();
  let previous = 0;
  await waitUntil({
    clock,
    deadlineMs: STALLED_MS,
    periodMs: PERIOD_MS,
    what: `the replica on ${host} to catch up`,
    code: 'refused',
    host,
    hint: `keep ${leaving} running: it may hold the only current replica. Fix what \`hastack status\` reports, then run the same command again`,
    ...(signal && { signal }),
    probe: async (stop) => {
      const result = await sessions.get(host)?.run(replica.read, stop);
      if (result?.code !== 0) return notYet('its state could not be read');
      const lag = replica.lag(host, result.stdout);
      if (lag === undefined) return ready(undefined);
      report(`${host}: ${lag.detail}`, Math.round((clock.monotonic() - began) / 1000));
      const { remaining = previous } = lag;
      const progressed = remaining < previous;
      previous = remaining;
      return notYet(lag.detail, progressed);
    },
  });
}
