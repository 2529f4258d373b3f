// Whether a member of Pacemaker could fence the others: it asks their boards for the power, with the agent and the password
// that fencing uses. Before those are deployed, only whether a Redfish board takes a connection. Nothing is switched.
// Manual: FenceAgentAPI (status: 0 on, 2 off)
import type { FencePath } from '../../checks/check.ts';
import { passwordScript, powerQuestion } from '../../components/pacemaker/fencing.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';
import { hasBoard } from './bmc-access.ts';
import type { HostWithBoard } from './bmc-access.ts';
import type { Deployed } from '../context.ts';

/** Each agent is a Python of its own. */
const AT_ONCE = 8;
/** What Pacemaker gives the monitor of a fence device by default. */
const AGENT_SECONDS = 60;

export async function fencePathsFrom(
  session: Pick<Session, 'host' | 'run'>,
  deployed: readonly Deployed[],
  signal?: AbortSignal,
): Promise<readonly FencePath[]> {
  const from = session.host;
  const hostsOf = (id: string): Deployed['hosts'] => deployed.find(({ component }) => component.id === id)?.hosts ?? [];
  const members = hostsOf('pacemaker');
  const byBmc = hostsOf('sbd').length > 0 ? [] : members;
  if (!members.some(({ name }) => name === from) || !byBmc.every(hasBoard)) return [];
  return fencePathsTo(session, [...byBmc, ...hostsOf('pacemaker-remote')], signal);
}

export async function fencePathsTo(
  session: Pick<Session, 'host' | 'run'>,
  hosts: Deployed['hosts'],
  signal?: AbortSignal,
): Promise<readonly FencePath[]> {
  const from = session.host;
  const targets = hosts.filter(hasBoard).filter(({ name }) => name !== from);
  const jobs = targets.map((host, index) => `${job(host)} &${index % AT_ONCE === AT_ONCE - 1 ? '\nwait' : ''}`);
  const timeout = Math.ceil(targets.length / AT_ONCE) * AGENT_SECONDS + 20;
  const { stdout } = await session.run({ text: [...jobs, 'wait'].join('\n'), timeout }, signal);
  const lines = stdout.split('\n').map((line) => line.split(' '));
  return targets.map(({ name }) => {
    const [, word, ...said] = lines.find(([host]) => host === name) ?? [];
    const result = (['on', 'off', 'untried'] as const).find((each) => each === word) ?? 'fails';
    return { from, target: name, result, said: said.join(' ') };
  });
}

function job(host: HostWithBoard): string {
  const { name, bmc } = host;
  const { agent, input } = powerQuestion(host, bmc);
  // IPMI is UDP: there is no connection to try.
  const connects =
    bmc.kind === 'ipmi' ? 'true' : sh`timeout 5 bash -c ${'exec 3<>"/dev/tcp/$0/$1"'} ${bmc.address} ${bmc.port}`;
  return `(
if ${sh`command -v ${agent} >/dev/null && [ -x ${passwordScript(name)} ]`}; then
  code=0; said=$(${sh`printf %s ${input} | timeout ${AGENT_SECONDS} ${agent}`} 2>&1) || code=$?
  case $code:$said in
    0:*) found=on ;;
    2:*'Status: OFF'*) found=off ;;
    124:*) found='fails no answer within ${AGENT_SECONDS} s' ;;
    *) found="fails $(printf '%s\\n' "$said" | sed -n 's/.*ERROR: //p' | sed -n 1p | cut -c 1-200)" ;;
  esac
elif ${connects} 2>/dev/null; then found=untried
else ${sh`found=${`fails no connection to port ${bmc.port} of ${bmc.address}`}`}
fi
${sh`printf '%s %s\n' ${name}`} "$found"
)`;
}
