// What a host sees of an existing Ceph before anything is deployed there: which monitors answer it, and, where it has the
// library of Ceph's clients, what the keys of its services open. Changes nothing. Keys go over standard input only.
import type { CephReach } from '../../checks/check.ts';
import { askCeph, askedClients, parseAnswers } from '../../components/ceph/existing.ts';
import { readMonitors } from '../../formats/ceph-monitors-read.ts';
import { writeIni } from '../../formats/oslo-ini-write.ts';
import type { CephMonitor } from '../../formats/ceph-monitors-read.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { contributionsOf } from '../../run/context.ts';
import type { Deployed } from '../../run/context.ts';
import type { RunInput } from '../../run/run.ts';

export interface CephReachQuestion extends Pick<RunInput, 'cluster' | 'cephKeys'> {
  readonly host: string;
  readonly deployed: readonly Deployed[];
}

/** Undefined: none of its services keeps anything there. */
export async function cephSeenFrom(
  session: Session,
  question: CephReachQuestion,
  signal?: AbortSignal,
): Promise<CephReach | undefined> {
  const { cluster, host, deployed, cephKeys } = question;
  const access = cluster.existingCeph?.access;
  const clients = contributionsOf('cephUser', cluster, deployed)
    .filter(({ hosts }) => hosts.includes(host))
    .map(({ client }) => client);
  if (access === undefined || clients.length === 0) return undefined;
  const monitors = readMonitors(String(access.conf['global']?.['mon_host'] ?? ''));
  const first = await session.run({ text: greetScript(monitors), timeout: 30 }, signal);
  const lines = first.stdout.split('\n');
  const answering = monitors.filter((_monitor, index) => lines.includes(`monitor ${index}`));
  const silent = monitors.filter((monitor) => !answering.includes(monitor)).map(({ text }) => text);
  if (answering.length === 0 || !lines.includes('library')) return { silent, monitors: monitors.length };
  const asked = askCeph({
    clients: askedClients(cluster, clients).map((each) => ({ ...each, key: cephKeys?.get(each.user) ?? '' })),
    conf: writeIni(access.conf),
    monitors: answering.map(({ text }) => text).join(','),
  });
  const { stdout } = await session.run({ text: asked, timeout: 60 }, signal);
  return { silent, monitors: monitors.length, answers: parseAnswers(stdout) };
}

/** Every monitor greets who connects: `ceph v2`, `ceph v027`. */
function greetScript(monitors: readonly CephMonitor[]): string {
  const greet = 'exec 3<>"/dev/tcp/$0/$1"; head -c 6 <&3';
  const jobs = monitors.flatMap(({ at }, index) =>
    at.map(
      ({ address, port }) =>
        sh`{ [ "$(timeout 4 bash -c ${greet} ${address} ${port} 2>/dev/null)" != 'ceph v' ] || echo monitor ${index}; } &`,
    ),
  );
  return `${jobs.join('\n')}
if command -v python3 >/dev/null && python3 -c 'import rados' 2>/dev/null; then echo library; fi
wait
`;
}
