// That no instance ran on two hosts at a time: two that write to one disk destroy it.
//
// The proof is what the hypervisors wrote down: libvirt logs when an instance began and ended. A host that lost its power logged
// no end; its instances ran at least until the last line of its journal, and that is counted. Instances that were moved while
// they ran are on two hosts by design, and are left out.
import { hostsWithRole } from '../../model/cluster.ts';
import type { FaultContext } from '../drill.ts';
import type { DrillHosts } from '../hosts.ts';
import { mustRun, unlessOff } from '../hosts.ts';

/** Seconds since 1970. */
interface InstanceRun {
  readonly host: string;
  readonly name: string;
  readonly from: number;
  readonly to: number;
  /** Seconds since its end, by the clock of the host. */
  readonly ago: number;
}

const ASK = `date +'now %s'
echo "boots $(journalctl --list-boots --quiet --output=json)"
find /var/log/libvirt/qemu -maxdepth 1 -name '*.log' -exec grep --with-filename -E '^[0-9-]+ [0-9:.]+\\+0000: (starting up|shutting down)' {} + || :`;

/** Clocks of hosts differ by less. */
const TOLERANCE_SECONDS = 1;

/** Resolves with what ran twice; `lost`: the host whose instances were started elsewhere. It may be off. */
export async function ranTwice(context: FaultContext, lost: string): Promise<string | undefined> {
  const { hosts, cluster, clock, began } = context;
  const names = hostsWithRole(cluster, 'compute').map(({ name }) => name);
  const all = (await Promise.all(names.map(async (host) => runsOn(hosts, { host, mayBeOff: host === lost })))).flat();
  // What ran twice before this drill was told then.
  const seconds = (clock.monotonic() - began) / 1000;
  const runs = all.filter(({ ago }) => ago < seconds);
  const pairs = runs.flatMap((first) =>
    runs.flatMap((second) => {
      const both = Math.min(first.to, second.to) - second.from;
      const isPair = first.name === second.name && first.host !== second.host && first.from <= second.from;
      return isPair && both > TOLERANCE_SECONDS ? [{ first, second, both }] : [];
    }),
  );
  const [pair] = pairs;
  if (pair === undefined) return undefined;
  const { first, second, both } = pair;
  return `${first.name} ran on two hosts at a time: on ${second.host} for ${Math.round(both)} s while it still ran on ${first.host}`;
}

async function runsOn(
  hosts: DrillHosts,
  { host, mayBeOff }: { readonly host: string; readonly mayBeOff: boolean },
): Promise<readonly InstanceRun[]> {
  const asked = mustRun(hosts, host, { text: ASK });
  return runsIn(host, (await (mayBeOff ? unlessOff(asked) : asked)) ?? '');
}

interface Boot {
  readonly index: number;
  /** Microseconds since 1970. */
  readonly first_entry: number;
  readonly last_entry: number;
}

/** As the host tells them. */
function runsIn(host: string, text: string): readonly InstanceRun[] {
  const lines = text.split('\n');
  const after = (word: string): string => lines.find((line) => line.startsWith(`${word} `))?.slice(word.length) ?? '';
  const now = Number(after('now'));
  const boots = JSON.parse(after('boots').trim() || '[]') as readonly Boot[];
  /** Of one whose end was not logged: it ran while its host lived. */
  const endOf = (from: number): number => {
    const boot = boots.findLast((each) => each.first_entry / 1e6 <= from);
    return boot?.index === 0 ? now : Math.max(from, (boot?.last_entry ?? 0) / 1e6);
  };
  const open = new Map<string, number>();
  const runs: Omit<InstanceRun, 'ago'>[] = [];
  for (const line of lines) {
    const [, name, day, time, what] =
      /\/([^/]+)\.log:(\S+) (\S+)\+0000: (starting up|shutting down, reason=\w+)/.exec(line) ?? [];
    if (name === undefined) continue;
    const at = Date.parse(`${day}T${time}Z`) / 1000;
    const from = open.get(name);
    const moved = what === 'shutting down, reason=migrated';
    if (from !== undefined && !moved) runs.push({ host, name, from, to: what === 'starting up' ? endOf(from) : at });
    if (what === 'starting up') open.set(name, at);
    else open.delete(name);
  }
  for (const [name, from] of open) runs.push({ host, name, from, to: endOf(from) });
  return runs.map((run) => ({ ...run, ago: now - run.to }));
}
