// From what every member of an OVN database says to what is done next. Pure; each database decides for itself:
//  1. A leader is never doubled: it has a majority. Members outside of it are started; one that was removed has its
//     file set aside and joins as a new one. So does one of another cluster, when that one was given up: the cluster
//     that was founded without it says so. A lost one is removed with `--without`.
//  2. Without a leader, members that stopped are started, and elections take seconds.
//  3. A majority that is lost is a refusal; given up with `--without`, the longest log that is left founds a new
//     cluster. Only then are members that hold later changes possible, so it is said.
// Manual: ovsdb(7), ovsdb-server(1), cluster commands; ovsdb-tool(1), cluster-to-standalone.
import type { HostView, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { OVN_DATABASES, OVN_DATABASE_NAMES } from '../shared/ovn.ts';
import type { OvnDatabase } from '../shared/ovn.ts';
import type { OvnEvidence, RaftEvidence } from './evidence.ts';
import type { OvnSteps } from './recovery-steps.ts';

export interface OvnMembers {
  readonly hosts: readonly string[];
  /** `ssl:10.0.0.1:6643` */
  address(host: string, database: OvnDatabase): string;
  readonly steps: OvnSteps;
}

export type Move = { readonly step: RecoveryStep } | { readonly wait: string } | { readonly left: string };
export type Refusal = { readonly refuse: { readonly reason: string; readonly hint: string } };

type Status = NonNullable<RaftEvidence['status']>;

interface Member {
  readonly host: string;
  readonly raft: RaftEvidence;
}

/** One look may fall into an election. */
const CONFIRM_SECONDS = 3;
/** Elections with a timer of 4 s are over in 2.9 to 3.7 s (measured); hosts that just booted need their network. */
const SETTLE_SECONDS = 20;

/** The leader asks every member a few times within the election timer of 4 s. */
const SILENT_MS = 8000;

const NAME = { nb: 'northbound', sb: 'southbound' } as const;

/** A host that was given up and that a leader still hears of; `undefined` when there is none. */
export function livingGivenUp(
  members: OvnMembers,
  views: readonly HostView<OvnEvidence>[],
  { without, waited }: RecoveryOptions,
): RecoveryVerdict | undefined {
  const given = views.filter(({ host, read }) => !read && without.includes(host) && members.hosts.includes(host));
  const statuses = views.flatMap((view) =>
    view.read ? OVN_DATABASE_NAMES.map((name) => ({ host: view.host, name, ...view.view.databases[name].status })) : [],
  );
  // Who follows a leader that is not among those that were read, hears of one that was not.
  const away = views.filter(({ host, read }) => !read && members.hosts.includes(host));
  const follows = (name: OvnDatabase): boolean =>
    away.length === given.length && statuses.every((each) => each.name !== name || each.leads !== true);
  for (const { host } of given) {
    const witness = statuses.find(({ leads, hasLeader, servers = [], name }) =>
      leads === true
        ? servers.some(
            (server) => server.address === members.address(host, name) && (server.silentMs ?? SILENT_MS) < SILENT_MS,
          )
        : hasLeader === true && follows(name),
    );
    if (witness === undefined) continue;
    const reason = `${host} is given up, but ${witness.host} hears of its ${NAME[witness.name]} database of OVN`;
    if (waited < SETTLE_SECONDS) return { kind: 'wait', reason };
    return { kind: 'refuse', reason, hint: `switch ${host} off and run it again` };
  }
  return undefined;
}

export function decideDatabase(
  members: OvnMembers,
  database: OvnDatabase,
  { views, options }: { readonly views: readonly HostView<OvnEvidence>[]; readonly options: RecoveryOptions },
): readonly (Move | Refusal)[] {
  const own = views.filter(({ host }) => members.hosts.includes(host));
  const read = own.flatMap((view): readonly Member[] =>
    view.read ? [{ host: view.host, raft: view.view.databases[database] }] : [],
  );
  const away = own.filter((view) => !view.read).map(({ host }) => host);
  const scene: Scene = { members, database, read, away, options };
  const led = read.filter(({ raft }) => raft.status?.hasLeader === true);
  if (led.length === 0) return withoutLeader(scene);
  // Of two clusters the one that was founded last, knowingly; within it the leader.
  const founded = read
    .flatMap(({ raft }) => raft.birth ?? [])
    .toSorted((a, b) => b.at - a.at)
    .find(({ cluster }) => led.some(({ raft }) => raft.cluster === cluster))?.cluster;
  const rank = ({ raft }: Member): number => (raft.cluster === founded ? 2 : 0) + (raft.status?.leads === true ? 1 : 0);
  const [base] = led.toSorted((a, b) => rank(b) - rank(a));
  if (base?.raft.status === undefined) return [];
  const status = base.raft.status;
  const other = read.find(({ raft }) => raft.cluster !== '' && raft.cluster !== base.raft.cluster);
  const rightful = founded !== undefined || status.servers.length * 2 > members.hosts.length;
  const doubled = other?.raft.status?.hasLeader === true && founded === undefined;
  if (other !== undefined && (!rightful || doubled)) return [twoClusters(scene, base, other)];
  const outside = read.flatMap((member) =>
    outsideMoves(scene, { host: base.host, cluster: base.raft.cluster, status }, member),
  );
  return [...outside, ...away.flatMap((host) => awayMoves(scene, { host: base.host, status }, host))];
}

interface Scene {
  readonly members: OvnMembers;
  readonly database: OvnDatabase;
  readonly read: readonly Member[];
  readonly away: readonly string[];
  readonly options: RecoveryOptions;
}

function twoClusters({ database }: Scene, one: Member, other: Member): Refusal {
  return {
    refuse: {
      reason: `there are two ${NAME[database]} databases of OVN, and nothing tells which one counts: ${one.host} is in ${one.raft.cluster}, ${other.host} in ${other.raft.cluster}`,
      hint: `find out which one Neutron uses, stop ovn-ovsdb-server-${database} on the members of the other and move their files (${OVN_DATABASES[database].file}) away`,
    },
  };
}

interface Led {
  readonly host: string;
  readonly cluster: string;
  readonly status: Status;
}

function outsideMoves(scene: Scene, led: Led, { host, raft }: Member): readonly Move[] {
  const { members, database, options } = scene;
  if (raft.status?.hasLeader === true && raft.cluster === led.cluster) return [];
  const what = `the ${NAME[database]} database on ${host}`;
  if (!raft.file) return [{ step: members.steps.join(host) }];
  const address = members.address(host, database);
  const strange = raft.cluster !== '' && raft.cluster !== led.cluster;
  const removed = raft.cluster !== '' && !led.status.servers.some((server) => server.address === address);
  if (strange || removed) {
    if (options.waited < CONFIRM_SECONDS) return [{ wait: `${what} seems not to belong to the others` }];
    const why = strange ? 'of another cluster' : 'of a removed member';
    return [{ step: members.steps.joinAnew(host, database, { cluster: led.cluster, why }) }];
  }
  if (isStopped(raft)) return [{ step: members.steps.start(host, database) }];
  if (options.waited < SETTLE_SECONDS) return [{ wait: `${what} is being taken in` }];
  return [{ step: members.steps.restart(host, database) }];
}

function isStopped({ unit }: RaftEvidence): boolean {
  return ['inactive', 'failed', 'unknown'].includes(unit);
}

function awayMoves(scene: Scene, led: Pick<Led, 'host' | 'status'>, host: string): readonly Move[] {
  const { members, database, options } = scene;
  const address = members.address(host, database);
  const server = led.status.servers.find((each) => each.address === address);
  if (!options.without.includes(host) || server === undefined) return [];
  return [{ step: members.steps.kick(led.host, database, { host, id: server.id }) }];
}

function withoutLeader(scene: Scene): readonly (Move | Refusal)[] {
  const { members, database, read, away, options } = scene;
  const holding = read.filter(({ raft }) => raft.file);
  if (holding.length === 0) return [nothingHeld(scene)];
  const stopped = holding.filter(({ raft }) => isStopped(raft));
  if (stopped.length > 0) return stopped.map(({ host }) => ({ step: members.steps.start(host, database) }));
  if (options.waited < SETTLE_SECONDS) return [{ wait: `the ${NAME[database]} database of OVN elects a leader` }];
  // A member that holds nothing counts as lost: it cannot vote.
  const total = Math.max(members.hosts.length, ...read.map(({ raft }) => raft.status?.servers.length ?? 0));
  const alive = holding.map(({ host }) => host);
  if (alive.length * 2 > total) return [noElection(scene, alive)];
  const missing = away.filter((host) => !options.without.includes(host));
  const [first] = missing;
  if (first !== undefined) return [lostMajority(scene, alive, missing)];
  const [best] = holding.toSorted((a, b) => (b.raft.status?.end ?? 0) - (a.raft.status?.end ?? 0));
  return best === undefined ? [] : [{ step: members.steps.found(best.host, database, away) }];
}

function nothingHeld({ database, away }: Scene): Refusal {
  return {
    refuse: {
      reason: `no member that answers has the ${NAME[database]} database of OVN${away.length === 0 ? '' : `; ${away.join(', ')} may`}`,
      hint: 'when all have lost it, `hastack apply` makes a new one, or `hastack restore` brings back that of a backup',
    },
  };
}

function noElection({ database }: Scene, alive: readonly string[]): Refusal {
  return {
    refuse: {
      reason: `${alive.join(', ')} are a majority of the ${NAME[database]} database of OVN and elect no leader`,
      hint: `see whether they reach each other (port ${database === 'nb' ? 6643 : 6644}) and whether their certificates are valid: /var/log/ovn/ovsdb-server-${database}.log`,
    },
  };
}

function lostMajority({ database }: Scene, alive: readonly string[], missing: readonly string[]): Refusal {
  const names = missing.join(', ');
  return {
    refuse: {
      reason: `the ${NAME[database]} database of OVN has no majority: only ${alive.join(', ')} is there`,
      hint: `switch ${names} on and run it again; or lose what only they hold: ${missing.map((host) => `--without ${host}`).join(' ')}`,
    },
  };
}
