// `hastack host replace`: connect → plan for the new host → what the others would give up → agree → they forget the old
// one → the new one is deployed as by `apply --limit` → wait until healthy → it gets its copies. Killed anywhere, it goes
// on when it is run again.
// The new host's key is accepted as every other: only when the operator has put it into the known hosts.
import { checkReachable } from '../../engine/connect.ts';
import { planCluster } from '../../engine/plan.ts';
import { makeRoom, settleIn } from './replace.ts';
import type { Replacement } from './replace.ts';
import { lockCluster } from '../../run/cluster-lock.ts';
import { clusterContext } from '../../run/context.ts';
import { giveBack } from '../maintenance/give-back.ts';
import { hostPower } from '../recover/host-power.ts';
import { managerOf } from '../../run/managed-units.ts';
import { reachOf } from '../recover/recover.ts';
import { withRun } from '../../run/run.ts';
import type { Run, RunInput } from '../../run/run.ts';
import { deploy } from '../apply/flow.ts';
import type { ApplyResult } from '../apply/flow.ts';
import { preflight } from '../apply/preflight.ts';
import type { PreflightOptions } from '../apply/preflight.ts';
import { requireHost } from '../recover/flow.ts';

export interface ReplaceOptions extends PreflightOptions {
  readonly host: string;
  /** May refuse by throwing. */
  readonly confirm: (replacement: Replacement) => Promise<void>;
}

export async function replaceHostFlow(
  input: RunInput,
  { host, confirm, ...checks }: ReplaceOptions,
): Promise<ApplyResult> {
  requireHost(input, host, `host replace ${host}`);
  const act = async (run: Run): Promise<ApplyResult> => {
    const reached = { now: await checkReachable(run.engine, run.desired.hosts) };
    try {
      const away = reached.now.unreachable.get(host);
      if (away !== undefined) throw away;
      const work = {
        host,
        planned: await planCluster(run.engine, run.desired, reached.now),
        ...(await reachOf(run, reached)),
        ...recoveriesOf(run, host),
        clock: run.engine.clock,
        emit: run.engine.emit,
        ...(run.engine.signal === undefined ? {} : { signal: run.engine.signal }),
        lock: async () => lockCluster(run, reached.now),
      };
      await preflight(run, reached.now.sessions, { ...checks, plan: work.planned.plan });
      await makeRoom({ ...work, power: await hostPower(run), confirm });
      const complete = async (): Promise<void> => {
        await settleIn(work);
        // The old one may have been out of use when it was lost.
        await giveBack(run, reached.now.sessions, [host]);
      };
      return await deploy(run, reached.now, { complete });
    } finally {
      await reached.now.close();
    }
  };
  return withRun({ ...input, limit: [host] }, act, { spec: 'applies' });
}

function recoveriesOf({ context }: Run, host: string) {
  const ctx = clusterContext(context);
  const own = context.deployed.filter(({ hosts }) => hosts.some(({ name }) => name === host));
  const node = managerOf(context.deployed)?.manager.nodeReplacement(ctx, host);
  return {
    recoveries: context.deployed.flatMap(({ component }) => component.recovery?.(ctx) ?? []),
    replacements: [node, ...own.map(({ component }) => component.replacement?.(ctx, host))].filter(
      (each) => each !== undefined,
    ),
  };
}
