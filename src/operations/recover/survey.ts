// What every host says, and what each recovery makes of it. Read-only; looked at before anything is agreed to, and anew
// before every step. Also for who wants to know whether a cluster can do without a host (operations/replace).
import { onHosts } from '../../engine/parallel.ts';
import type { Clock } from '../../model/clock.ts';
import { HastackError } from '../../model/error.ts';
import type { HostView, Recovery, RecoveryDecision } from '../../model/recovery.ts';
import type { Session } from '../../remote/transport.ts';

export type Power = 'off' | 'on' | 'unknown';

/** Which hosts answer now. */
export interface Reach {
  readonly sessions: ReadonlyMap<string, Session>;
  readonly unreachable: ReadonlyMap<string, HastackError>;
  /** What the boards of the hosts that do not answer say. */
  readonly power: ReadonlyMap<string, Power>;
}

export interface SurveyRun extends Reach {
  readonly recoveries: readonly Recovery[];
  readonly without: readonly string[];
  /**
   * Nobody reads what was found before it is acted on: once something is to be done, what comes after it and is on its way
   * is not waited for. It is looked at again in its turn.
   */
  readonly hurried?: boolean;
  readonly clock: Clock;
  readonly signal?: AbortSignal;
}

export const POLL_MS = 1000;
const SURVEY_MS = 5000;
const SCRIPT_SECONDS = 60;

export interface Survey {
  /** Without those that will not be done, because one that they need is refused. */
  readonly decisions: readonly RecoveryDecision[];
  /** A line per host and recovery, also of those. */
  readonly evidence: readonly string[];
}

interface Surveyed {
  readonly recovery: Recovery;
  readonly decision: RecoveryDecision;
}

export async function surveyCluster(run: SurveyRun): Promise<Survey> {
  const look = async (last: boolean): Promise<readonly Surveyed[]> =>
    lookAt(
      run,
      run.recoveries.filter((recovery) => (recovery.last ?? false) === last),
    );
  const first = await look(false);
  const idle = first.every(({ decision }) => decision.kind === 'nothing-to-do');
  const all = idle ? [...first, ...(await look(true))] : first;
  return { decisions: feasible(all), evidence: all.flatMap(({ decision }) => decision.evidence) };
}

function feasible(all: readonly Surveyed[]): readonly RecoveryDecision[] {
  const stuck = new Set<string>();
  return all.flatMap(({ recovery, decision }) => {
    const held = recovery.needs?.some((id) => stuck.has(id)) === true;
    if (held || decision.kind === 'refuse') stuck.add(recovery.id);
    return held ? [] : [decision];
  });
}

/** What is on its way may arrive while one looks; what goes on for longer is told as it is. */
async function lookAt(run: SurveyRun, recoveries: readonly Recovery[]): Promise<readonly Surveyed[]> {
  let all = await Promise.all(
    recoveries.map(async (recovery) => ({ recovery, decision: await decide(run, recovery, 0) })),
  );
  const seen = run.clock.monotonic();
  while (!settled(run, all) && run.clock.monotonic() - seen <= SURVEY_MS) {
    // oxlint-disable-next-line no-await-in-loop
    await run.clock.sleep(POLL_MS, run.signal);
    const waited = (run.clock.monotonic() - seen) / 1000;
    // oxlint-disable-next-line no-await-in-loop
    all = await Promise.all(
      all.map(async ({ recovery, decision }) => ({
        recovery,
        decision: decision.kind === 'wait' ? await decide(run, recovery, waited) : decision,
      })),
    );
  }
  return all;
}

function settled({ hurried = false }: SurveyRun, all: readonly Surveyed[]): boolean {
  const open = all.find(({ decision }) => decision.kind === 'wait' || (hurried && decision.kind === 'steps'));
  return open?.decision.kind !== 'wait';
}

/** Reads all hosts of a recovery and asks it. */
export async function decide(run: SurveyRun, recovery: Recovery, waited: number): Promise<RecoveryDecision> {
  const { done, failed } = await onHosts({}, recovery.hosts, async (host) => readHost(run, recovery, host));
  run.signal?.throwIfAborted();
  const views = recovery.hosts.map((host): HostView<unknown> => {
    if (done.has(host)) return { host, read: true, view: done.get(host) };
    const reason = withoutHost(failed.get(host)?.message ?? 'it does not answer', host);
    return { host, read: false, reason, power: run.power.get(host) ?? 'unknown' };
  });
  const decision = recovery.decide(views, { without: run.without, waited });
  const alive = run.without.flatMap((host) => signOfLife(run, host, failed.get(host)) ?? []);
  return alive.length === 0 ? decision : { ...stillAlive(alive.join('; ')), evidence: decision.evidence };
}

/** For lines that name the host themselves. */
export function withoutHost(message: string, host: string): string {
  return message.startsWith(`${host}: `) ? message.slice(host.length + 2) : message;
}

/** A host that is given up and was not read must be off: nobody else knows what it still serves. */
function signOfLife(run: SurveyRun, host: string, failure: HastackError | undefined): string | undefined {
  if (failure === undefined) return undefined;
  if (failure.code !== 'unreachable') return `${host} answers, though it could not be read (${failure.message})`;
  return run.power.get(host) === 'on' ? `the BMC of ${host} reports power on` : undefined;
}

function stillAlive(signs: string): Extract<RecoveryDecision, { readonly kind: 'refuse' }> {
  return {
    kind: 'refuse',
    reason: `a host excluded by --without may be running: ${signs}`,
    hint: 'power it off and run it again: a split brain cannot be merged',
    evidence: [],
  };
}

async function readHost(run: SurveyRun, recovery: Recovery, host: string): Promise<unknown> {
  const session = run.sessions.get(host);
  if (session === undefined) throw run.unreachable.get(host) ?? unread('unreachable', host, 'it does not answer');
  const script = recovery.read(host);
  const { code, stdout, stderr } = await session.run({ timeout: SCRIPT_SECONDS, ...script }, run.signal);
  // Half of an answer could look like a host that holds nothing.
  if (code !== 0)
    throw unread('environment', host, `reading it ended with ${code}: ${stderr.trim().split('\n').at(-1) ?? ''}`);
  return recovery.parse(host, stdout);
}

function unread(code: 'unreachable' | 'environment', host: string, message: string): HastackError {
  return new HastackError({ code, host, message: `${host}: ${message}`, hint: 'is the host on?' });
}
