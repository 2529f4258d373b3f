// Runs the checks of `check --hosts` before a plan changes anything. A critical finding stops the first deployment of a host
// if it would break that deployment or the site's network. All other critical findings are warnings.
// A plan without changes costs no request, and one without a new host only one script per host.
import { awaitsNetwork, factOf } from '../../checks/check.ts';
import type { CheckInput } from '../../checks/check.ts';
import { SYSTEM } from '../../checks/needs.ts';
import { UPDATE_GUARD } from '../../components/apt/guards.ts';
import { onHosts } from '../../engine/parallel.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import { HastackError, formatPosition } from '../../model/error.ts';
import type { Finding } from '../../model/finding.ts';
import type { Change } from '../../model/resource.ts';
import type { Session } from '../../remote/transport.ts';
import type { Run } from '../../run/run.ts';
import { judge } from '../check/flow.ts';
import { checkInputOf, hostReader } from '../check/host-readings.ts';

export interface PreflightOptions {
  /** Every finding is only a warning. */
  readonly ignoreHostChecks?: boolean;
}

type Condition = (input: CheckInput, host: string, changes: readonly Change[]) => boolean;

const always: Condition = () => true;

/** Not memory (an estimate), clocks (chrony steps them), resolvers (a proxy needs none) or a degraded array. */
const STOPS: Readonly<Record<string, Condition>> = {
  'host.ceph-disks': always,
  'host.cpu-model': always,
  'host.debian-version': always,
  'host.disk-space': lacksSpace,
  'host.existing-ceph': (input) => !input.cluster.hosts.some(({ name }) => awaitsNetwork(input, name)),
  'host.mtu': always,
  'host.network-interface': always,
  'host.network-path': always,
  'host.package-source': cannotInstall,
  'host.port-taken': always,
  'host.router-id': always,
  'host.vip-in-use': always,
  'host.virtualisation': always,
  'host.watchdog': always,
};

/** For the packages of any role. */
const LEAST_FREE_MIB = 500;

export async function preflight(
  run: Run,
  sessions: ReadonlyMap<string, Session>,
  { plan, ignoreHostChecks = false }: Pick<PlannedCluster, 'plan'> & PreflightOptions,
): Promise<void> {
  if (plan.changes.length === 0) return;
  const { input, context, engine } = run;
  const fresh = newHosts(plan.changes);
  if (fresh.size > 0) engine.emit({ event: 'note', message: 'checking the hosts before the first deployment' });
  const read = await hostReader(input, context.deployed, fresh.size === 0);
  // A host that was lost meanwhile is reported by the next phase.
  const { done } = await onHosts(engine, [...sessions.keys()], async (name) =>
    read(name, sessions.get(name) as Session),
  );
  input.signal?.throwIfAborted();
  const facts = checkInputOf(input.cluster, context.deployed, done);
  const critical = judge(facts, input.positionOf ?? (() => ({ file: 'the spec' }))).findings.filter(
    // The way in has a guard of its own, which no flag turns off.
    ({ severity, rule }) => severity === 'critical' && rule !== 'host.way-in',
  );
  const stopping = ignoreHostChecks ? [] : stoppingOf(critical, facts, plan.changes);
  for (const finding of critical.filter((each) => !stopping.includes(each)))
    engine.emit({ event: 'warning', message: `${formatPosition(finding.at)}: ${textOf(finding)}` });
  const [first, ...more] = stopping;
  if (first === undefined) return;
  throw new HastackError({
    code: 'refused',
    at: first.at,
    message: [textOf(first), ...more.map((each) => `${formatPosition(each.at)}: ${textOf(each)}`)].join('\n'),
    hint: 'Nothing was changed. Fix this and run the command again, or deploy anyway with --ignore-host-checks.',
  });
}

/** A finding about no single host, such as a VIP in use, stops only a cluster that is new as a whole. */
export function stoppingOf(
  critical: readonly Finding[],
  input: CheckInput,
  changes: readonly Change[],
): readonly Finding[] {
  const fresh = newHosts(changes);
  const isNewCluster = [...input.facts.keys()].every((name) => fresh.has(name));
  return critical.filter(
    ({ rule, host }) =>
      (host === undefined ? isNewCluster : fresh.has(host)) && STOPS[rule]?.(input, host ?? '', changes) === true,
  );
}

/** A resumed deployment has passed the checks, and its own packages and services would distort them. */
function newHosts(changes: readonly Change[]): ReadonlySet<string> {
  const first = changes.filter(({ resource, reason }) => resource === `file:${UPDATE_GUARD}` && reason === 'missing');
  return new Set(first.map(({ host }) => host));
}

/** The check's estimate includes Debian itself, which is installed already. */
function lacksSpace(input: CheckInput, host: string): boolean {
  const needed = Math.max(LEAST_FREE_MIB, (input.needs.get(host)?.diskMiB ?? 0) - SYSTEM.disk);
  return (factOf(input, host, 'disk')?.freeMiB ?? needed) < needed;
}

/** Unless the plan needs no source, or first gives the host the resolvers or the network to reach it. */
function cannotInstall(input: CheckInput, host: string, changes: readonly Change[]): boolean {
  const resources = changes.filter((each) => each.host === host).map(({ resource }) => resource);
  if (resources.includes('file:/etc/resolv.conf') || awaitsNetwork(input, host)) return false;
  const isUnreachable = factOf(input, host, 'packages')?.sources.some(({ reachable }) => !reachable) === true;
  return isUnreachable && resources.some((id) => id.startsWith('packages:') || id === 'run:apt-update');
}

function textOf({ message, remediation, rule }: Finding): string {
  return `${message} ${remediation} (${rule})`;
}
