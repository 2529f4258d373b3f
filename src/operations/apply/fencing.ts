// What `apply` requires of fencing. Before any change: no BMC belongs to another server. At the end: for every host, some
// member gets an answer from its BMC with the real fence agent. No power is switched.
import type { FencePath } from '../../checks/check.ts';
import { ASK_CLUSTER, parseClusterState } from '../../components/pacemaker/cluster-state.ts';
import { canBeFenced, fenceDevices } from '../../components/pacemaker/fencing.ts';
import { listed } from '../../lib/text.ts';
import { identityFix } from '../../model/bmc-identity.ts';
import { HastackError } from '../../model/error.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { bmcClients } from '../../run/bmc/bmc-clients.ts';
import { bmcIdentities, hostIdentity } from '../../run/bmc/bmc-identity.ts';
import { clusterContext } from '../../run/context.ts';
import { fencePathsTo } from '../../run/bmc/fence-paths.ts';
import type { Run } from '../../run/run.ts';

type Sessions = ReadonlyMap<string, Session>;

export async function requireOwnBmcs({ input, state, context, engine }: Run, sessions: Sessions): Promise<void> {
  const fenced = fenceDevices(clusterContext(context)).hosts;
  if (fenced.size === 0) return;
  const hosts = await Promise.all(
    [...sessions].map(async ([host, session]) => [host, await hostIdentity(session, input.signal)] as const),
  );
  const clients = [...(await bmcClients(input, state))].filter(([host]) => fenced.has(host));
  const wrong = new Map<string, string>();
  for (const [host, verdict] of await bmcIdentities(input, new Map(clients), new Map(hosts))) {
    if (verdict.result === 'mismatch')
      wrong.set(host, `the BMC of ${host} belongs to another server: ${verdict.reason}`);
    if (verdict.result !== 'unknown') continue;
    const message = `cannot verify that hosts.${host}.bmc belongs to ${host}: ${verdict.reason}. Compare their serial numbers by hand`;
    engine.emit({ event: 'warning', host, message });
  }
  const [first] = wrong.keys();
  if (first === undefined) return;
  throw new HastackError({
    code: 'spec-invalid',
    message: [...wrong.values()].join('; '),
    hint: identityFix(first),
    ...(input.positionOf && { at: input.positionOf(['hosts', first, 'bmc']) }),
  });
}

export async function requireFencing({ context, engine }: Run, sessions: Sessions): Promise<void> {
  const ctx = clusterContext(context);
  const fenced = fenceDevices(ctx).hosts;
  const nodes = [...ctx.members('pacemaker'), ...ctx.members('pacemaker-remote')];
  const unfenced = nodes.map(({ name }) => name).filter((name) => !canBeFenced(ctx, name));
  if (unfenced.length > 0) {
    const message = `fencing is off for ${listed(unfenced)}: each of them and every controller needs a bmc and its password (hastack state bmc)`;
    engine.emit({ event: 'warning', message });
  }
  if (fenced.size === 0) return;
  const members = ctx.members('pacemaker').flatMap(({ name }) => sessions.get(name) ?? []);
  const paths = new Map<string, FencePath>();
  const works = (host: string): boolean => paths.get(host)?.result === 'on';
  for (const member of members) {
    const open = nodes.filter(({ name }) => fenced.has(name) && !works(name));
    for (const path of await fencePathsTo(member, open, engine.signal)) paths.set(path.target, path);
  }
  if (members[0] !== undefined) await retryDevices(members[0], [...fenced].filter(works), engine.signal);
  const broken = [...paths.values()].filter(({ target }) => !works(target));
  if (broken.length === 0) return;
  throw new HastackError({
    code: 'apply-failed',
    message: `all changes are applied, but no controller can fence ${listed(broken.map(withCause))}`,
    hint: 'Give the controllers a route to the BMC, or store its password with `hastack state bmc`. Then run `hastack apply` again.',
  });
}

/** Ends the back-off of devices whose BMC answers again. */
async function retryDevices(member: Session, hosts: readonly string[], signal?: AbortSignal): Promise<void> {
  const { stdout } = await member.run({ text: ASK_CLUSTER, timeout: 30 }, signal);
  const failed = new Set(parseClusterState(stdout)?.failures.map(({ resource }) => resource));
  for (const device of hosts.map((host) => `fence-${host}`).filter((id) => failed.has(id))) {
    await member.run({ text: sh`timeout 80 crm_resource --cleanup --resource ${device}`, timeout: 90 }, signal);
  }
}

function withCause({ target, result, said }: FencePath): string {
  return `${target} (${result === 'off' ? 'its BMC reports power off' : said || 'the fence agent failed'})`;
}
