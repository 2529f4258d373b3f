// `hastack host replace`, around the deployment. Before: finds out whether the others can do without the lost host, says
// what would be done, and lets them forget it. After: the new member gets the copies that the old one had.
//
// The rules are those of `recover` for a host that is given up. Of it nothing else is accepted here: others that need
// repair are refused. A cluster in which the new host has data already (an earlier run was cut off) is left to the
// deployment, which goes on there. So nothing is remembered between runs.
import type { PlannedCluster } from '../../engine/plan.ts';
import { HastackError } from '../../model/error.ts';
import type { HostView, Recovery, RecoveryDecision, RecoveryStep } from '../../model/recovery.ts';
import type { Plan } from '../../model/resource.ts';
import { proposalOf, recoverCluster } from '../recover/engine.ts';
import type { RecoverRun } from '../recover/engine.ts';
import { surveyCluster } from '../recover/survey.ts';

export interface Replacement {
  readonly host: string;
  /** Why it cannot be told from here that the old host is off; absent: its board says so. */
  readonly doubt?: string;
  /** What the others give up, and what is put right before the deployment. */
  readonly steps: readonly RecoveryStep[];
  readonly warnings: readonly string[];
  /** The deployment of the new host. */
  readonly plan: Plan;
}

export interface SettleRun extends Pick<
  RecoverRun,
  'sessions' | 'unreachable' | 'power' | 'reach' | 'clock' | 'emit' | 'signal' | 'lock'
> {
  readonly host: string;
  /** Ways back of the components of the cluster. */
  readonly recoveries: readonly Recovery[];
  /** Of the new host alone. */
  readonly planned: PlannedCluster;
}

export interface ReplaceRun extends SettleRun {
  /** What else is put right for the new host (Component.replacement). */
  readonly replacements: readonly Recovery[];
  /** Throws when the operator does not agree. */
  readonly confirm: (replacement: Replacement) => Promise<void>;
}

/** Resolves when the others have forgotten the lost host, or nothing at all is to be done. */
export async function makeRoom(run: ReplaceRun): Promise<void> {
  const { host, planned, power } = run;
  const [refusal] = planned.plan.refusals;
  if (refusal !== undefined)
    throw new HastackError({ code: 'recover-needed', message: refusal.reason, hint: refusal.hint });
  const blank = clustersWithout(planned, host);
  const recoveries = [
    ...run.recoveries.filter(({ id }) => blank.has(id)).map((recovery) => withoutHost(recovery, host)),
    ...run.replacements,
  ];
  const work = { ...run, recoveries, without: [host] };
  const { decisions, evidence } = await surveyCluster(work);
  for (const message of evidence) run.emit({ event: 'note', message });
  const { steps, warnings } = forgettingOnly(host, decisions);
  if (steps.length === 0 && planned.plan.changes.length === 0) return;
  const doubt = doubtAbout(host, power.get(host));
  const asked = { host, steps, warnings, plan: planned.plan, ...(doubt === undefined ? {} : { doubt }) };
  await run.confirm(asked);
  if (isSettled(decisions)) return;
  const report = await recoverCluster({
    ...work,
    dryRun: false,
    confirm: async (proposal) => {
      onlyFor(host, proposal.steps);
      // What was on its way when the operator agreed may have ended in a step that was not shown.
      const shown = new Set(steps.map(({ does }) => does));
      if (proposal.steps.some(({ does }) => !shown.has(does)))
        await run.confirm({ ...asked, steps: proposal.steps, warnings: proposal.warnings });
    },
    // The deployment waits for health.
    health: () => Promise.resolve([]),
  });
  const message = `the others have not forgotten the old ${host}: ${report.left.join('; ')}`;
  if (report.state === 'refused') throw new HastackError({ code: 'refused', message, hint: 'nothing was changed' });
  const { decisions: after } = await surveyCluster(work);
  forgettingOnly(host, after);
  if (isSettled(after)) return;
  throw new HastackError({
    code: 'apply-failed',
    message,
    hint: 'nothing was deployed. Run the same command again; it goes on where it stopped',
  });
}

function isSettled(decisions: readonly RecoveryDecision[]): boolean {
  return decisions.every(({ kind }) => kind === 'nothing-to-do');
}

/** The deployment is done: what the others do not give the new member by themselves. */
export async function settleIn({ host, recoveries, planned, ...run }: SettleRun): Promise<void> {
  const own = quorumsOf(planned, host);
  const report = await recoverCluster({
    ...run,
    recoveries: recoveries.filter(({ id }) => own.has(id)),
    without: [],
    dryRun: false,
    confirm: async (proposal) => onlyFor(host, proposal.steps),
    health: () => Promise.resolve([]),
  });
  const failed = report.steps.some(({ ok }) => ok === false) || report.state === 'refused';
  // Other hosts may be away: worth a word, and no failure of this one.
  if (!failed) for (const message of report.left) run.emit({ event: 'warning', message });
  if (!failed) return;
  throw new HastackError({
    code: 'apply-failed',
    message: `${host} is deployed, and this is left: ${report.left.join('; ')}`,
    hint: '`hastack recover` diagnoses and repairs it',
  });
}

/** Quorums in which the host should be a member and holds nothing. */
function clustersWithout(planned: PlannedCluster, host: string): ReadonlySet<string> {
  const blank = [...quorumsOf(planned, host)].filter((id) => {
    const member = planned.readings.members.get(id)?.get(host);
    return member?.read === true && !member.state.trace && !member.state.running;
  });
  return new Set(blank);
}

function quorumsOf({ desired }: PlannedCluster, host: string): ReadonlySet<string> {
  const groups = desired.components.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.on === 'members' && step.group.kind === 'quorum' ? [step.group] : [])),
  );
  return new Set(groups.filter(({ hosts }) => hosts.includes(host)).map(({ id }) => id));
}

/** What the blank host says is not what the lost one was: to the others it is gone. */
function withoutHost(recovery: Recovery, host: string): Recovery {
  const gone: HostView<unknown> = { host, read: false, reason: 'a blank host is in its place', power: 'off' };
  return {
    ...recovery,
    read: (each) => (each === host ? { text: ':' } : recovery.read(each)),
    parse: (each, output) => (each === host ? undefined : recovery.parse(each, output)),
    decide: (views, options) =>
      recovery.decide(
        views.map((view) => (view.host === host ? gone : view)),
        options,
      ),
  };
}

function forgettingOnly(host: string, decisions: readonly RecoveryDecision[]) {
  for (const decision of decisions) {
    if (decision.kind !== 'refuse') continue;
    throw new HastackError({ code: 'refused', message: decision.reason, hint: decision.hint });
  }
  const { steps, warnings } = proposalOf(decisions, []);
  onlyFor(host, steps);
  return { steps, warnings };
}

function onlyFor(host: string, steps: readonly RecoveryStep[]): void {
  const repair = steps.find((step) => step.host !== host && step.forgets !== host && step.copies !== true);
  if (repair === undefined) return;
  throw new HastackError({
    code: 'refused',
    message: `the other hosts are not healthy: ${repair.host} would have to ${repair.does}`,
    hint: `first \`hastack recover --without ${host}\`, then run this again`,
  });
}

function doubtAbout(host: string, power: 'off' | 'on' | 'unknown' | undefined): string | undefined {
  // The new host answers, so a board that says off is that of the old one.
  if (power === 'off') return undefined;
  return power === 'on'
    ? `the BMC of ${host} says that it is on, which may mean the new host`
    : `no BMC tells whether the old ${host} is on`;
}
