// Runs every component's health checks on every host: one script per host, hosts in parallel. A host that does
// not answer fails all its checks. Read-only.
import type { Cluster } from '../model/cluster.ts';
import { MENDS_ITSELF } from '../model/component.ts';
import type { ClusterContext, HealthCheck } from '../model/component.ts';
import type { Script } from '../model/resource.ts';
import type { Session } from '../remote/transport.ts';
import { hostContext } from './context.ts';
import type { ContextInput } from './context.ts';
import { CHECK_TIMEOUT, checksScript } from './health-script.ts';

export interface CheckResult {
  readonly component: string;
  readonly host: string;
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
  /** Red, and on its way without anybody's help. */
  readonly mendsItself?: true;
  /** An advisory check failed; `ok` is true all the same. */
  readonly warning?: true;
}

interface HostCheck {
  readonly component: string;
  readonly check: HealthCheck;
}

export async function runHealthChecks(
  input: ContextInput,
  sessions: ReadonlyMap<string, Session>,
  signal?: AbortSignal,
): Promise<readonly CheckResult[]> {
  return runChecks({ input, sessions, signal }, () => true);
}

/**
 * For whoever waits until all is green: each call asks only for what the last one found red, and for everything again once
 * that is green. All checks of a cloud cost seconds of CPU, which hosts that are starting need themselves.
 * `matters`: red on another host is not waited for.
 */
export function followHealth(
  input: ContextInput,
  sessions: ReadonlyMap<string, Session>,
  matters: (host: string) => boolean = () => true,
): (signal?: AbortSignal) => Promise<readonly CheckResult[]> {
  const nameOf = ({ host, component, name }: Pick<CheckResult, 'host' | 'component' | 'name'>): string =>
    [host, component, name].join('\n');
  let red = new Set<string>();
  return async (signal) => {
    const look = { input, sessions, signal };
    const again =
      red.size === 0
        ? []
        : await runChecks(look, (host, { component, check }) => red.has(nameOf({ host, component, name: check.name })));
    const results = again.some(isWaitedFor) ? again : await runChecks(look, () => true);
    red = new Set(results.filter((each) => isWaitedFor(each) && matters(each.host)).map(nameOf));
    return results;
  };
}

/** Whether the APIs of these hosts answer and their workers are connected. It skips the checks that cost most: scripts. */
export async function areServicesUp(
  input: ContextInput,
  sessions: ReadonlyMap<string, Session>,
  signal?: AbortSignal,
): Promise<boolean> {
  const isWanted = (host: string, { check }: HostCheck): boolean => sessions.has(host) && !('script' in check);
  return (await runChecks({ input, sessions, signal }, isWanted)).every(({ ok }) => ok);
}

export function isWaitedFor({ ok, mendsItself }: CheckResult): boolean {
  return !ok && mendsItself !== true;
}

interface Look {
  readonly input: ContextInput;
  readonly sessions: ReadonlyMap<string, Session>;
  readonly signal: AbortSignal | undefined;
}

async function runChecks(
  { input, sessions, signal }: Look,
  wanted: (host: string, check: HostCheck) => boolean,
): Promise<readonly CheckResult[]> {
  const results = await Promise.all(
    input.cluster.hosts.map(async (host) => {
      const checks = checksOf(input, host.name).filter((check) => wanted(host.name, check));
      const session = sessions.get(host.name);
      if (session === undefined) return checks.map((each) => failed(host.name, each, 'the host does not answer'));
      return runOn(session, checks, signal);
    }),
  );
  return results.flat();
}

function checksOf(input: ContextInput, hostName: string): readonly HostCheck[] {
  return input.deployed.flatMap(({ component, hosts }) => {
    const host = hosts.find((each) => each.name === hostName);
    if (host === undefined) return [];
    return (component.health?.(hostContext(input, host)) ?? []).map((check) => ({ component: component.id, check }));
  });
}

/** The checks of one host, for whoever runs them in a way of its own. */
export interface HostHealth {
  readonly script: Script;
  /** Units that are restarted when their check stays red. */
  readonly units: readonly string[];
  /** `restarts`: the unit of that check. */
  readonly parse: (output: string) => readonly (CheckResult & { readonly restarts?: string })[];
  /** All of them red, for this reason. */
  readonly failed: (reason: string) => readonly CheckResult[];
}

export function hostHealth(input: ContextInput, hostName: string): HostHealth {
  const checks = checksOf(input, hostName);
  const cures = checks.map(({ check: { restarts } }) => (restarts === undefined ? {} : { restarts }));
  return {
    script: scriptOf(checks),
    units: [...new Set(cures.flatMap(({ restarts }) => restarts ?? []))],
    parse: (output) => parseChecks(hostName, checks, output).map((result, index) => ({ ...result, ...cures[index] })),
    failed: (reason) => checks.map((each) => failed(hostName, each, reason)),
  };
}

function scriptOf(checks: readonly HostCheck[]): Script {
  return { text: checksScript(checks.map(({ check }) => check)), timeout: CHECK_TIMEOUT + 10 };
}

async function runOn(
  session: Session,
  checks: readonly HostCheck[],
  signal?: AbortSignal,
): Promise<readonly CheckResult[]> {
  if (checks.length === 0) return [];
  try {
    const result = await session.run(scriptOf(checks), signal);
    return parseChecks(session.host, checks, result.stdout);
  } catch (error) {
    return checks.map((each) => failed(session.host, each, error instanceof Error ? error.message : String(error)));
  }
}

export function parseChecks(host: string, checks: readonly HostCheck[], output: string): readonly CheckResult[] {
  const lines = new Map(
    output
      .split('\n')
      .filter((line) => /^\d+ /.test(line))
      .map((line) => [Number(line.split(' ', 1)[0]), line] as const),
  );
  return checks.map((each, index) => {
    const line = lines.get(index);
    if (line === undefined) return failed(host, each, 'no answer');
    const [, code = '', ...detail] = line.split(' ');
    const result = {
      component: each.component,
      host,
      name: each.check.name,
      ok: code === '0',
      // timeout(1) ended it: what it had printed by then may read as if all was well.
      detail: code === '124' ? `the check timed out after ${CHECK_TIMEOUT} s` : detail.join(' ').trim(),
    };
    if (!result.ok && each.check.advisory === true) return { ...result, ok: true, warning: true };
    return code === String(MENDS_ITSELF) ? { ...result, mendsItself: true } : result;
  });
}

function failed(host: string, { component, check }: HostCheck, detail: string): CheckResult {
  return { component, host, name: check.name, ok: false, detail };
}

export interface VipHolder {
  readonly name: string;
  readonly address: string;
  /** Hosts that have the address now; healthy is exactly one. */
  readonly holders: readonly string[];
}

/** Who holds each VIP, asked of every host's kernel. */
export async function vipHolders(
  ctx: Pick<ClusterContext, 'cluster'>,
  sessions: ReadonlyMap<string, Session>,
  signal?: AbortSignal,
): Promise<readonly VipHolder[]> {
  const addresses = await Promise.all(
    [...sessions.values()].map(async (session) => {
      try {
        const result = await session.run({ text: 'ip -o address show', timeout: 10 }, signal);
        return { host: session.host, text: result.stdout };
      } catch {
        return { host: session.host, text: '' };
      }
    }),
  );
  return holdersFrom(ctx.cluster, addresses);
}

/** Of `ip -o address show`: `2: eno1    inet 10.10.1.10/32 scope global eno1 …` */
export function holdersFrom(
  cluster: Cluster,
  addresses: readonly { readonly host: string; readonly text: string }[],
): readonly VipHolder[] {
  return cluster.vips.map((vip) => ({
    name: vip.name,
    address: vip.address,
    holders: addresses.filter(({ text }) => text.includes(` ${vip.address}/`)).map(({ host }) => host),
  }));
}
