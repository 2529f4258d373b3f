// Pacemaker, HAProxy and Ceph for the console. Every host of them is asked by itself, so one that is down delays nothing.
// Changes nothing. Manuals: crm_mon(8), "show stat" in HAProxy's management guide, `ceph df`.
import { ASK_CLUSTER, parseClusterState, whoKnows } from '../components/pacemaker/cluster-state.ts';
import type { ClusterState } from '../components/pacemaker/cluster-state.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Ceph, Pacemaker, Services, Unknown } from '../console/contract/services.ts';
import { deployedComponents } from '../run/context.ts';
import { isBeingAsked } from '../operations/status/host-watch.ts';
import type { RunInput } from '../run/run.ts';
import type { Session } from '../remote/transport.ts';
import { HostLooks } from './host-looks.ts';
import { backendsOf, parseDf, parseStat, resourcesOf } from './service-answers.ts';
import type { StatRow } from './service-answers.ts';

/** The client of Ceph costs a host about half a second of a processor. */
const EVERY_MS = 10_000;

/** By the id of the component whose hosts are asked. */
const QUESTIONS = {
  pacemaker: ASK_CLUSTER,
  haproxy: "echo 'show stat -1 4 -1' | timeout 5 socat -t 4 - UNIX-CONNECT:/run/haproxy/admin.sock",
  ceph: 'timeout 12 ceph --connect-timeout 10 df --format json </dev/null',
} as const;
type Part = keyof typeof QUESTIONS;

interface Said {
  readonly cluster: ClusterState | undefined;
  readonly rows: readonly StatRow[];
  readonly ceph: Ceph | undefined;
}

export class ServiceLooks extends HostLooks<Said> {
  readonly #members: ReadonlyMap<string, readonly string[]>;

  constructor(input: RunInput) {
    const members = new Map(
      deployedComponents(input.cluster, COMPONENTS)
        .filter(({ component }) => component.id in QUESTIONS)
        .map(({ component, hosts }) => [component.id, hosts.map(({ name }) => name)]),
    );
    const look = async (session: Session, stop: AbortSignal): Promise<Said> => {
      const ask = async (part: Part): Promise<string> =>
        members.get(part)?.includes(session.host) === true
          ? (await session.run({ text: QUESTIONS[part], timeout: 30 }, stop)).stdout
          : '';
      const [cluster, stat, df] = await Promise.all([ask('pacemaker'), ask('haproxy'), ask('ceph')]);
      return { cluster: parseClusterState(cluster), rows: parseStat(stat), ceph: parseDf(df) };
    };
    super(input, { hosts: [...new Set([...members.values()].flat())], look, every: EVERY_MS });
    this.#members = members;
  }

  async now(): Promise<Services> {
    const views = await this.views();
    const of = (part: Part) => views.filter(({ host }) => this.#members.get(part)?.includes(host) === true);
    const unknown = (part: Part): Unknown => {
      if (!this.#members.has(part)) return 'absent';
      return of(part).some(isBeingAsked) ? 'asking' : 'silent';
    };
    const balancers = of('haproxy')
      .filter((view) => !isBeingAsked(view))
      .map(({ host, seen }) => ({ host, rows: seen?.rows ?? [] }));
    const known = whoKnows(views.map(({ host, seen }) => ({ host, cluster: seen?.cluster })))?.cluster;
    // A member without quorum may be the first to answer.
    const isEarly = known?.quorate === false && unknown('pacemaker') === 'asking';
    const pacemaker: Pacemaker | undefined = known === undefined || isEarly ? undefined : resourcesOf(known);
    return {
      pacemaker: pacemaker ?? unknown('pacemaker'),
      haproxy: backendsOf(balancers) ?? unknown('haproxy'),
      ceph: views.find(({ seen }) => seen?.ceph !== undefined)?.seen?.ceph ?? unknown('ceph'),
    };
  }
}
