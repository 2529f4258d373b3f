// `hastack restart`: restarts one service, one host at a time.
//   connect → plan, which must have nothing else to do → agree → for each host: all is healthy → its stamps are outdated → apply there
// The restart itself is that of `apply`, with its quorum gates and draining. After a kill, `apply` or the same command finishes it.
import { lastWords } from '../../engine/apply-batch.ts';
import { checkReachable } from '../../engine/connect.ts';
import type { Connections } from '../../engine/context.ts';
import { unitsOn } from '../../engine/desired.ts';
import { limitTo } from '../../engine/limit.ts';
import { writeStamps } from '../../engine/marks.ts';
import { withConfigHashes } from '../../engine/config-hash.ts';
import { planCluster } from '../../engine/plan.ts';
import type { PlannedCluster } from '../../engine/plan.ts';
import { HastackError } from '../../model/error.ts';
import { fullUnitName } from '../../model/unit.ts';
import type { UnitDesired } from '../../model/unit.ts';
import { applyPhase } from '../apply/apply.ts';
import { awaitHealthy } from '../../run/await-healthy.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';

export interface RestartOptions {
  /** A component or one of its units. */
  readonly service: string;
  /** Throws when the operator does not agree. */
  readonly confirm: (turns: readonly Turn[]) => Promise<void>;
}

export interface Turn {
  readonly host: string;
  readonly units: readonly UnitDesired[];
}

/** Seconds, as after an apply. */
const HEALTHY_SECONDS = 180;

export async function restartFlow({ limit, ...input }: RunInput, options: RestartOptions): Promise<readonly Turn[]> {
  return withRun(input, async (run) => restartService(run, options, limit), {
    spec: 'needs',
    outcome: (turns) => ({ ok: true, changed: turns.length }),
  });
}

/** `run` is not limited: the whole cluster must match the spec and be healthy. */
export async function restartService(
  run: Run,
  { service, confirm }: RestartOptions,
  limit?: readonly string[],
): Promise<readonly Turn[]> {
  const all = turnsOf(run, service);
  const turns = all.filter(({ host }) => limit?.includes(host) !== false);
  if (turns.length === 0)
    throw usage(`${service} runs on none of these hosts`, `it runs on ${all.map(({ host }) => host).join(', ')}`);
  const connections = await checkReachable(run.engine, run.desired.hosts);
  try {
    const check = (planned: PlannedCluster): void => requireOnly(all, planned);
    const planned = await planCluster(run.engine, run.desired, connections);
    check(planned);
    await confirm(turns);
    // What an interrupted run left: until then the cluster is not healthy.
    if (planned.plan.changes.length > 0) await applyAll(run, connections, check);
    for (const turn of turns) {
      // oxlint-disable-next-line no-await-in-loop
      await restartOn(run, connections, { ...turn, check });
    }
    await awaitHealthy(run, connections.sessions, HEALTHY_SECONDS);
    return turns;
  } finally {
    await connections.close();
  }
}

function turnsOf({ desired, engine }: Run, service: string): readonly Turn[] {
  const { components, hosts } = withConfigHashes(desired, engine.kinds);
  const restartable = (of: typeof components, host: string) => unitsOn(of, host).filter(canRestart);
  const own = components.filter(({ id }) => id === service);
  const turns = hosts.flatMap((host) => {
    const units =
      own.length > 0 ? restartable(own, host) : restartable(components, host).filter(({ name }) => name === service);
    return units.length === 0 ? [] : [{ host, units }];
  });
  if (turns.length > 0) return turns;
  const known = components.filter((each) => hosts.some((host) => restartable([each], host).length > 0));
  const names = known.map(({ id }) => id).toSorted();
  throw usage(
    `the cluster has no service ${service} to restart`,
    `name one of ${names.join(', ')}, or one of their units`,
  );
}

/** Those that `apply` restarts when their configuration changes. */
function canRestart({ name, active, moves, onChange, configHash }: UnitDesired): boolean {
  const isService = /\.(service|target)$/.test(fullUnitName(name));
  return isService && (active || moves === true) && onChange !== 'nothing' && configHash !== undefined;
}

function requireOnly(turns: readonly Turn[], { plan }: PlannedCluster): void {
  const [refusal] = plan.refusals;
  if (refusal !== undefined) throw new HastackError({ code: 'refused', message: refusal.reason, hint: refusal.hint });
  const [away] = plan.unread;
  if (away !== undefined)
    throw new HastackError({ code: 'refused', message: away.reason, hint: `bring ${away.host} back first` });
  const own = new Set(
    turns.flatMap(({ units }) => units.flatMap(({ name, group }) => [`unit:${name}`, `member:${group}`])),
  );
  const other = plan.changes.find(({ resource }) => !own.has(resource));
  if (other === undefined) return;
  throw new HastackError({
    code: 'refused',
    message: `the hosts differ from the spec, for example in ${other.resource} on ${other.host}`,
    hint: 'read `hastack plan` and run `hastack apply` first',
  });
}

type Check = (planned: PlannedCluster) => void;

async function restartOn(run: Run, connections: Connections, turn: Turn & { readonly check: Check }): Promise<void> {
  const { host, units, check } = turn;
  await awaitHealthy(run, connections.sessions, HEALTHY_SECONDS);
  const text = `set -e\n${writeStamps(units.map(({ name }) => ({ name, hash: 'restart' })))}`;
  const result = await connections.sessions.get(host)?.run({ text, timeout: 20 }, run.engine.signal);
  if (result?.code !== 0) throw stopped(`${host}: ${result === undefined ? 'it does not answer' : lastWords(result)}`);
  const limited = { ...run, input: { ...run.input, limit: [host] }, desired: limitTo(run.desired, [host]) };
  await applyAll(limited, connections, check);
}

async function applyAll(run: Run, connections: Connections, check: Check): Promise<void> {
  const { failures, waiting } = (await applyPhase(run, connections, { check })).outcome;
  if (failures[0] !== undefined) throw failures[0];
  if (waiting[0] !== undefined) throw stopped(`${waiting[0].host}: ${waiting[0].reason}`);
}

function stopped(message: string): HastackError {
  return new HastackError({
    code: 'apply-failed',
    message,
    hint: 'see `hastack status`, then run the same command again',
  });
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
