// From what Pacemaker, HAProxy and Ceph print to what the console shows. Pure; an answer that is cut off counts as none.
import { z } from 'zod';
import { stateOf } from '../components/pacemaker/cluster-state.ts';
import type { ClusterState } from '../components/pacemaker/cluster-state.ts';
import type { Ceph, Haproxy, Pacemaker, Server } from '../console/contract/services.ts';

/** The instances of a clone are one resource. Pacemaker still lists them on a lost host until that is fenced. */
export function resourcesOf(cluster: ClusterState): Pacemaker {
  const resources = [...new Set(cluster.resources.map(({ id }) => id))].map((id) => {
    const instances = cluster.resources.filter((each) => each.id === id);
    const hosts = instances
      .flatMap((each) => (each.runs ? each.hosts : []))
      .filter((host) => stateOf(cluster, host) !== 'unclean');
    const failures = cluster.failures.filter(({ resource }) => resource === id);
    const idle = instances.some(({ toldToStop }) => toldToStop) ? 'disabled' : 'stopped';
    const state = failures.length > 0 ? 'failed' : hosts.length > 0 ? 'started' : idle;
    return {
      id,
      agent: instances[0]?.agent ?? '',
      state,
      hosts: hosts.toSorted(),
      failures: failures.map(({ host, reason }) => ({ host, reason })),
    } as const;
  });
  return {
    controller: cluster.controller ?? null,
    quorate: cluster.quorate,
    maintenance: cluster.maintenance,
    resources,
  };
}

export interface StatRow extends Omit<Server, 'onlyFrom'> {
  readonly backend: string;
}

/** By the first word of a status such as `UP 1/3`. */
const STATES: Readonly<Record<string, Server['state']>> = {
  UP: 'up',
  NOLB: 'drained',
  DRAIN: 'drained',
  MAINT: 'drained',
  no: 'unchecked',
};
const WORST_FIRST = ['down', 'drained', 'up', 'unchecked'] as const;

/** Without the second, unchecked entry of each server, which is only a last resort. A whole answer ends in an empty line. */
export function parseStat(text: string): readonly StatRow[] {
  if (!text.startsWith('# ') || !text.endsWith('\n\n')) return [];
  const [head = [], ...lines] = text
    .slice(2)
    .trimEnd()
    .split('\n')
    .map((line) => line.split(','));
  const rows = lines.map((cells): StatRow => {
    const cell = (name: string): string => cells[head.indexOf(name)] ?? '';
    return {
      backend: cell('pxname'),
      name: cell('svname'),
      state: STATES[cell('status').split(' ', 1)[0] ?? ''] ?? 'down',
      backup: cell('bck') === '1',
      sessions: Number(cell('scur')),
    };
  });
  return rows.filter(({ name, state }) => state !== 'unchecked' || !name.endsWith('-unchecked'));
}

/** Each balancer checks the servers itself. Undefined: none of them answers. */
export function backendsOf(said: readonly { host: string; rows: readonly StatRow[] }[]): Haproxy | undefined {
  const all = said.flatMap(({ host, rows }) => rows.map((row) => ({ ...row, host })));
  if (all.length === 0) return undefined;
  const backends = [...new Set(all.map(({ backend }) => backend))].map((backend) => {
    const rows = all.filter((row) => row.backend === backend);
    const servers = [...new Set(rows.map(({ name }) => name))].map((name): Server => {
      const views = rows.filter((row) => row.name === name);
      const state = WORST_FIRST.find((worst) => views.some((view) => view.state === worst)) ?? 'down';
      const agreeing = views.filter((view) => view.state === state).map(({ host }) => host);
      return {
        name,
        state,
        onlyFrom: agreeing.length < views.length ? agreeing : [],
        backup: views.every(({ backup }) => backup),
        sessions: views.reduce((sum, { sessions }) => sum + sessions, 0),
      };
    });
    return { name: backend, servers };
  });
  const hosts = (answers: boolean) => said.filter(({ rows }) => rows.length > 0 === answers).map(({ host }) => host);
  return { balancers: hosts(true), silent: hosts(false), backends };
}

const Df = z.object({
  stats: z.object({ total_bytes: z.number().positive(), total_used_raw_bytes: z.number() }),
  pools: z.array(
    z.object({
      name: z.string(),
      stats: z.object({ stored: z.number(), max_avail: z.number(), percent_used: z.number() }),
    }),
  ),
});

/** Before a manager has reported, the monitors give a size of 0, which is no answer. `percent_used` is from 0 to 1. */
export function parseDf(text: string): Ceph | undefined {
  try {
    const { stats, pools } = Df.parse(JSON.parse(text));
    return {
      totalBytes: stats.total_bytes,
      usedBytes: stats.total_used_raw_bytes,
      pools: pools.map(({ name, stats: { stored, max_avail, percent_used } }) => ({
        name,
        storedBytes: stored,
        availableBytes: max_avail,
        used: percent_used,
      })),
    };
  } catch {
    return undefined;
  }
}
