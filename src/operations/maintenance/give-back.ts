// A host that is used again after it was out of use: Nova may put instances there, nobody takes it for absent any more, and who
// is to hear of alerts hears of it. `maintenance --end` does it, and so does a deployment that brings the host back.
import type { PlannedCluster } from '../../engine/plan.ts';
import { forgetAbsence } from './absence.ts';
import type { NoteKeepers } from './absence.ts';
import { useHost } from './empty-host.ts';
import type { CloudDesk } from './moves.ts';
import type { Session } from '../../remote/transport.ts';
import { openDesk } from './cloud-desk.ts';
import { HostSilence } from '../monitoring/host-silence.ts';
import type { SilencedRun } from '../monitoring/host-silence.ts';
import type { Run } from '../../run/run.ts';

type Sessions = ReadonlyMap<string, Session>;
type GivingRun = SilencedRun & Pick<Run, 'input' | 'desired'>;
type Planned = Pick<PlannedCluster, 'desired'> & { readonly readings: Pick<PlannedCluster['readings'], 'members'> };

/** Its groups use it already. Resolves with what became of its instances. */
export async function useAgain(
  run: Pick<Run, 'desired'>,
  sessions: Sessions,
  { host, desk }: { readonly host: string; readonly desk: CloudDesk | undefined },
): Promise<string | undefined> {
  const started = desk === undefined ? undefined : await useHost(desk, host);
  await forgetAbsence(noteKeepers(run, sessions), host);
  return started;
}

/** Of hosts that a deployment has put back. That something of it fails is said, and holds nothing up. */
export async function giveBack(run: GivingRun, sessions: Sessions, hosts: readonly string[]): Promise<void> {
  if (hosts.length === 0) return;
  const desk = openDesk(run);
  try {
    for (const host of hosts) {
      // oxlint-disable-next-line no-await-in-loop
      await useAgain(run, sessions, { host, desk }).catch((error: unknown) => tell(run, host, error));
      // oxlint-disable-next-line no-await-in-loop
      await new HostSilence(run, host).end(sessions);
    }
  } finally {
    await desk?.close();
  }
}

export function noteKeepers({ desired }: Pick<Run, 'desired'>, sessions: Sessions): NoteKeepers {
  return desired.lockHosts.flatMap((host) => sessions.get(host) ?? []);
}

/** Hosts that the load balancers had been told to leave out, and that this plan puts back. */
export function putBack({ desired, readings }: Planned): readonly string[] {
  const out = [...readings.members.values()].flatMap((members) =>
    [...members].flatMap(([host, member]) => (member.read && member.drained ? [host] : [])),
  );
  return [...new Set(out)].filter((host) => desired.limit?.includes(host) !== false);
}

function tell({ engine: { emit } }: SilencedRun, host: string, error: unknown): void {
  const why = error instanceof Error ? error.message : String(error);
  const message = `Nova cannot schedule instances on ${host} yet: ${why}. \`hastack maintenance --end ${host}\` tries again`;
  emit({ event: 'warning', host, message });
}
