// `hastack status`: live health of every component, who holds the VIPs, and how many members each group may lose.
// With a limit all hosts are still asked, because redundancy depends on all; only those of the limit are shown and judged.
// Changes nothing: hosts are asked over connections that stay open, as often as is wanted.
import { READ_OVERVIEW, overviewOf, parseMember } from '../../components/pacemaker/overview.ts';
import type { MemberSays, PacemakerOverview } from '../../components/pacemaker/overview.ts';
import { nobodyAnswers } from '../../engine/connect.ts';
import { controlHosts } from '../../model/cluster.ts';
import { agreedAbsences, readAbsences } from '../maintenance/absence.ts';
import type { Absence } from '../maintenance/absence.ts';
import { acmeLifetimes } from '../../run/identity/acme-lifetime.ts';
import { clusterContext } from '../../run/context.ts';
import type { ContextInput } from '../../run/context.ts';
import { holdersFrom, hostHealth } from '../../run/health.ts';
import type { CheckResult, HostHealth, VipHolder } from '../../run/health.ts';
import { judgeReadings, takeReadings } from './cluster-checks.ts';
import type { ComponentCheck, Readings } from './cluster-checks.ts';
import { groupReader, watchGroups } from './directory-groups.ts';
import type { GroupWatch } from './directory-groups.ts';
import { duplicateChecks, duplicateFinder } from './duplicates.ts';
import type { Duplicates } from './duplicates.ts';
import { isBeingAsked, watchHosts } from './host-watch.ts';
import type { HostView } from './host-watch.ts';
import type { Lifetime } from '../../run/identity/lifetimes.ts';
import type { StateElsewhere } from '../../run/missing-state.ts';
import { redundancyLeft } from '../../run/redundancy.ts';
import type { Redundancy } from '../../run/redundancy.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import type { Session } from '../../remote/transport.ts';

export interface Status {
  /** When this was so, ISO 8601. */
  readonly at: string;
  /** False also when something could not be asked. */
  readonly healthy: boolean;
  readonly checks: readonly CheckResult[];
  readonly vips: readonly (Omit<VipHolder, 'holders'> & {
    readonly holder: string | null;
    readonly holders: readonly string[];
  })[];
  readonly redundancy: readonly Redundancy[];
  /** Absent where none runs. */
  readonly pacemaker?: PacemakerOverview;
  /** Until when certificates and keys last. */
  readonly lifetimes: readonly Lifetime[];
  /** `since`: when it was found so, ISO 8601. */
  readonly unreachable: readonly { readonly host: string; readonly reason: string; readonly since: string }[];
  /** Hosts that `hastack maintenance` has taken out of use, whether they still answer or not. */
  readonly outOfUse: readonly Absence[];
  /** Hosts whose checks are not finished yet: nothing is said about them. */
  readonly asking: readonly string[];
  /** Who has the state that is not on this machine. */
  readonly stateOn?: StateElsewhere;
}

/** What is known by then is handed out, also when a host has not said all. */
const FIRST_MS = 400;
/** States follow each other at most so quickly. */
const PAUSE_MS = 200;

/**
 * The state of the cluster again and again: when it changed, and every `everyMs` though nothing did. It goes on while hosts
 * are away, also when all are; it ends when the reader stops, or rejects when the signal of the input aborts.
 * Without `everyMs` each host is asked once, and the last state is the whole; rejects with HastackError `unreachable` when
 * none answers.
 */
export async function* watchStatus(input: RunInput, everyMs?: number): AsyncGenerator<Status, void, undefined> {
  const { clock, signal } = input;
  const began = clock.monotonic();
  const { look, close } = await openWatch(input, everyMs);
  try {
    let last = { text: '', at: began };
    for (;;) {
      const found = look();
      const whole = found.asking.length === 0;
      const text = JSON.stringify(found);
      const now = clock.monotonic();
      const isNews = text !== last.text && (whole || now - began >= FIRST_MS);
      if (isNews || now - last.at >= (everyMs ?? Infinity)) {
        last = { text, at: now };
        yield { at: new Date(clock.now()).toISOString(), ...found };
      }
      if (whole && everyMs === undefined) return;
      await clock.sleep(PAUSE_MS, signal);
    }
  } finally {
    await close();
  }
}

/** One whole look at all hosts. Rejects with HastackError `unreachable` when none answers. */
export async function statusFlow(input: RunInput): Promise<Status> {
  let last: Status | undefined;
  for await (const status of watchStatus(input)) last = status;
  if (last === undefined) throw new Error('a look at the cluster ended without a state');
  return last;
}

interface Seen {
  readonly checks: readonly CheckResult[];
  readonly readings: Readings;
  readonly copy: StateElsewhere | undefined;
  /** Undefined: it keeps no notes of them. */
  readonly absences: readonly Absence[] | undefined;
  readonly member: MemberSays | undefined;
  /** Undefined: it is no compute host. */
  readonly guests: { readonly duplicates: Duplicates } | undefined;
}

async function openWatch(input: RunInput, everyMs: number | undefined) {
  const hosts = input.cluster.hosts.map(({ name }) => name);
  // Components and secrets take as long to load as ssh takes to connect: both at once.
  const questions = questionsFor(input);
  const watch = watchHosts<Seen>({
    transport: transportTo(input),
    clock: input.clock,
    hosts,
    atOnce: input.access?.hostsAtOnce,
    look: async (session, signal) => (await questions).ask(session, signal),
    ...(everyMs === undefined ? {} : { every: everyMs, witnesses: witnessesOf(input) }),
  });
  const groups = watchGroups(input.clock, groupReader(input));
  const close = async (): Promise<void> => {
    groups.close();
    return watch.close();
  };
  // Who answers and who holds the VIPs is known before all that is asked; a failure is told by the next look.
  let asked: Questions | undefined;
  let failed: { readonly error: unknown } | undefined;
  questions.then(
    (made) => (asked = made),
    (error: unknown) => (failed = { error }),
  );
  const look = (): Omit<Status, 'at'> => {
    if (failed !== undefined) throw failed.error;
    const views = watch.views();
    const away = views.flatMap(({ host, away: why }) => (why === undefined ? [] : [[host, why.error] as const]));
    if (everyMs === undefined && away.length === hosts.length) throw nobodyAnswers(new Map(away));
    return statusOf(input, { asked, groups }, views);
  };
  return { look, close };
}

/** Two, so that each of them has one too. */
function witnessesOf({ cluster }: RunInput) {
  return {
    hosts: controlHosts(cluster).slice(0, 2),
    addresses: new Map(cluster.hosts.map(({ name, sshAddress }) => [name, sshAddress])),
  };
}

interface Questions {
  readonly context: ContextInput;
  readonly health: ReadonlyMap<string, HostHealth>;
  readonly clusterChecks: readonly ComponentCheck[];
  readonly lifetimes: readonly Lifetime[];
  readonly ask: (session: Session, signal: AbortSignal) => Promise<Seen>;
}

async function questionsFor(input: RunInput): Promise<Questions> {
  const [{ healthContext, observe }, { lifetimes }, { stateElsewhere }] = await Promise.all([
    import('../../run/observation.ts'),
    import('../../run/identity/lifetimes.ts'),
    import('../../run/missing-state.ts'),
  ]);
  const observation = await observe(input);
  const context = healthContext(observation);
  const health = new Map(input.cluster.hosts.map(({ name }) => [name, hostHealth(context, name)]));
  const clusterChecks = clusterChecksOf(context);
  const copyOn = async (session: Session): Promise<StateElsewhere | undefined> =>
    observation.secrets === undefined
      ? stateElsewhere(input.cluster.name, new Map([[session.host, session]]))
      : undefined;
  const keepers = new Set(controlHosts(input.cluster));
  const runs = (id: string, { host }: Session): boolean =>
    context.deployed.some(({ component, hosts }) => component.id === id && hosts.some(({ name }) => name === host));
  const findDuplicates = duplicateFinder();
  const memberOn = async (session: Session, signal: AbortSignal): Promise<MemberSays | undefined> =>
    runs('pacemaker', session)
      ? parseMember(session.host, (await session.run(READ_OVERVIEW, signal)).stdout)
      : undefined;
  return {
    context,
    health,
    clusterChecks,
    lifetimes: lifetimes(observation),
    async ask(session, signal) {
      const [checks, readings, copy, absences, member, guests] = await Promise.all([
        lookAt(session, health.get(session.host), signal),
        takeReadings(clusterChecks, session, signal),
        copyOn(session),
        keepers.has(session.host) ? readAbsences(session, signal) : undefined,
        memberOn(session, signal),
        runs('nova-compute', session)
          ? findDuplicates(session, signal).then((duplicates) => ({ duplicates }))
          : undefined,
      ]);
      return { checks, readings, copy, absences, member, guests };
    },
  };
}

function clusterChecksOf(context: ContextInput): readonly ComponentCheck[] {
  const ctx = clusterContext(context);
  return context.deployed.flatMap(({ component }) =>
    (component.clusterChecks?.(ctx) ?? []).map((check) => ({ ...check, component: component.id })),
  );
}

async function lookAt(
  session: Session,
  health: HostHealth | undefined,
  signal: AbortSignal,
): Promise<readonly CheckResult[]> {
  if (health === undefined) return [];
  const { stdout } = await session.run(health.script, signal);
  return health.parse(stdout).map((each) => {
    const { restarts: _, ...check } = each;
    return check;
  });
}

function statusOf(
  { cluster, limit }: RunInput,
  { asked, groups }: { readonly asked: Questions | undefined; readonly groups: GroupWatch },
  views: readonly HostView<Seen>[],
): Omit<Status, 'at'> {
  const shown = ({ host }: { readonly host: string }): boolean => limit?.includes(host) !== false;
  const checks = views.flatMap(({ host, away, seen }) =>
    away === undefined ? (seen?.checks ?? []) : (asked?.health.get(host)?.failed('the host does not answer') ?? []),
  );
  const pacemaker = overviewOf(views.flatMap(({ seen }) => seen?.member ?? []));
  const verdicts = (pacemaker?.verdicts ?? [])
    .filter(({ host }) => views.some((view) => view.host === host && !isBeingAsked(view)))
    .map((verdict) => ({ component: 'pacemaker', ...verdict }));
  const directory = groups.look(checks.filter(shown));
  const own = [...acrossHosts(asked, views), ...checks, ...verdicts, ...directory.checks].filter(shown);
  const vips = holdersFrom(
    cluster,
    views.map(({ host, addresses = '' }) => ({ host, text: addresses })),
  );
  const unreachable = views
    .flatMap(({ host, away }) =>
      away === undefined ? [] : [{ host, reason: away.error.message, since: new Date(away.since).toISOString() }],
    )
    .filter(shown);
  const asking = [...new Set([...views.filter(isBeingAsked).map(({ host }) => host), ...directory.asking])];
  const [stateOn] = views.flatMap(({ seen }) => seen?.copy ?? []).toSorted((a, b) => (a.time < b.time ? 1 : -1));
  return {
    healthy:
      own.every((check) => check.ok) &&
      vips.every((vip) => vip.holders.length === 1) &&
      unreachable.length + asking.length === 0,
    checks: own,
    vips: vips.map((vip) => ({ ...vip, holder: vip.holders.length === 1 ? (vip.holders[0] ?? null) : null })),
    redundancy: asked === undefined ? [] : redundancyLeft(asked.context, checks, asking),
    ...(pacemaker === undefined ? {} : { pacemaker: pacemaker.overview }),
    lifetimes: [...(asked?.lifetimes ?? []), ...acmeLifetimes(checks)],
    unreachable,
    outOfUse: agreedAbsences(views.flatMap(({ seen }) => (seen?.absences === undefined ? [] : [seen.absences]))).filter(
      shown,
    ),
    asking,
    ...(stateOn === undefined ? {} : { stateOn }),
  };
}

/** The checks that compare what several hosts have said. */
function acrossHosts(asked: Questions | undefined, views: readonly HostView<Seen>[]): readonly CheckResult[] {
  const duplicates = views.flatMap(({ host, seen }) => (seen?.guests ? [[host, seen.guests.duplicates] as const] : []));
  const readings = views.flatMap(({ host, away, seen }) => (seen && !away ? [[host, seen.readings] as const] : []));
  return [...duplicateChecks(new Map(duplicates)), ...judgeReadings(asked?.clusterChecks ?? [], new Map(readings))];
}
