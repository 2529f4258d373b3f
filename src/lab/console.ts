// The out-of-band console of a twin: runs a script as root inside it, whatever its network does.
// The script travels on stdin, so nothing of it shows in any process list. When the deadline passes the whole
// process group is killed; a twin that is off is an error. Contained like the twin itself.
// Manuals: nsenter(1), setpriv(1), capabilities(7).
import { existsSync, readFileSync } from 'node:fs';
import { twinGroupFiles } from './cgroup.ts';
import { HastackError } from '../model/error.ts';
import { type Argv, type CommandOutput, tryCommand } from './command.ts';
import { type Lab, twinOf } from './context.ts';
import { type ConsoleProgram, type RunningTwin, overSsh } from './kernel-twin-console.ts';
import { hasOwnKernel, isMachine } from './prepare.ts';
import { initOf } from './twin.ts';
import { waitFor } from './wait.ts';

export interface ConsoleScript {
  readonly text: string;
  /** Seconds; default 60. */
  readonly timeout?: number;
  readonly signal?: AbortSignal;
}

// The console has the machine's capabilities otherwise, and with them the machine's clock and modules (decision 4).
const CONTAINED = ['setpriv', '--bounding-set=-sys_time,-sys_module'] as const;
const ENVIRONMENT = [
  'env',
  '-i',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  'HOME=/root',
  'LC_ALL=C.UTF-8',
] as const;

export async function consoleRun(lab: Lab, host: string, script: string | ConsoleScript): Promise<CommandOutput> {
  const init = await requireOn(lab, host);
  const { signal = lab.signal, text, timeout = 60 } = typeof script === 'string' ? { text: script } : script;
  const argv = await entered(lab, { host, init }, { argv: ['sh', '-s'], terminal: false });
  return tryCommand(argv, { input: text, timeout, signal });
}

/** The argument vector that runs a program in a twin, for who hands it a terminal. */
export async function consoleArgv(lab: Lab, host: string, program: ConsoleProgram): Promise<Argv> {
  return entered(lab, { host, init: await requireOn(lab, host) }, program);
}

async function entered(lab: Lab, running: RunningTwin, program: ConsoleProgram): Promise<Argv> {
  const argv = [...ENVIRONMENT, ...program.argv];
  if (await hasOwnKernel(twinOf(lab, running.host))) return overSsh(lab, running, { ...program, argv });
  return [...containerEntry(running.init), ...CONTAINED, ...argv];
}

/**
 * Whoever enters a container has the capabilities and the limits of the twin itself and no more: root of this machine could
 * set its clock from in there.
 */
function containerEntry(init: number): Argv {
  const groups = twinGroupFiles(readFileSync(`/proc/${init}/cgroup`, 'utf8'));
  const capabilities = capabilityParameters(readFileSync(`/proc/${init}/status`, 'utf8'));
  const namespaces = ['--mount', '--uts', '--ipc', '--net', ...(existsSync(`/proc/${init}/ns/time`) ? ['--time'] : [])];
  const nsenter = ['nsenter', `--target=${init}`];
  const forking = [...nsenter, '--pid', '--no-fork', '--', 'sh', '-c', WAIT_SCRIPT, 'wait'];
  const entering: Argv = ['sh', '-c', JOIN_SCRIPT, 'join', String(groups.length), ...groups];
  return [...entering, 'setpriv', ...capabilities, ...forking, ...nsenter, ...namespaces, '--'];
}

// A shell is the parent, not nsenter: that stops itself when its child is stopped, as every process is for a moment at a
// shutdown. Nobody would wake it, and the twin could not end before the child is reaped.
const WAIT_SCRIPT = '"$@"; exit $?';

const JOIN_SCRIPT =
  'count=$1; shift; while [ "$count" -gt 0 ]; do echo $$ > "$1"; shift; count=$((count - 1)); done; exec "$@"';

/** setpriv parameters that keep what `CapBnd` of a /proc/PID/status has. */
export function capabilityParameters(status: string): readonly string[] {
  const mask = BigInt(`0x${/^CapBnd:\s+([0-9a-f]+)$/m.exec(status)?.[1] ?? '0'}`);
  const kept = Array.from({ length: 64 }, (_, number) => number).filter(
    (number) => ((mask >> BigInt(number)) & 1n) === 1n,
  );
  return [`--bounding-set=${['-all', ...kept.map((number) => `+cap_${number}`)].join(',')}`, '--inh-caps=-all'];
}

async function requireOn(lab: Lab, host: string): Promise<number> {
  twinOf(lab, host);
  const init = await initOf(lab, host);
  if (init !== undefined) return init;
  throw new HastackError({
    code: 'refused',
    message: `the twin of ${host} is powered off`,
    hint: `run \`hastack lab power on ${host}\``,
    host,
  });
}

/** An emulated machine that boots beside busy twins. */
const MACHINE_SLOWDOWN = 4;

export type BootState = 'running' | 'degraded' | 'starting';

/**
 * Waits for systemd to finish booting. `reachable` returns as soon as sshd serves, also while a unit that the
 * deployment gates is still starting. A degraded system is returned, with the names of the failed units.
 */
export async function waitForBoot(
  lab: Lab,
  host: string,
  want: { seconds: number; until: 'booted' | 'reachable' },
): Promise<{ state: BootState; failed: readonly string[] }> {
  const script =
    'systemctl is-system-running; systemctl is-active ssh.service; systemctl list-units --failed --plain --no-legend | cut -d" " -f1';
  const seconds = want.seconds * ((await isMachine(twinOf(lab, host))) ? MACHINE_SLOWDOWN : 1);
  return waitFor({
    clock: lab.clock,
    seconds,
    // Programs start slowly in a twin with a kernel of its own: asked as often it would not get on.
    every: (await hasOwnKernel(twinOf(lab, host))) ? 2000 : 200,
    signal: lab.signal,
    look: async () => {
      const answer = await consoleRun(lab, host, { text: script, timeout: 10 }).catch(ifOff);
      if (answer === undefined) return undefined;
      const [state, ssh, ...failed] = answer.stdout.trim().split('\n');
      if (state === 'running' || state === 'degraded') return { state, failed: failed.filter((name) => name !== '') };
      if (want.until === 'reachable' && ssh === 'active') return { state: 'starting' as const, failed: [] };
      return undefined;
    },
    late: () =>
      new HastackError({
        code: 'environment',
        message: `${host} did not finish booting within ${seconds} s`,
        hint: `look with \`hastack lab shell ${host} -- systemctl list-jobs\`; its console is in ${twinOf(lab, host).paths.console}`,
        host,
      }),
  });
}

/** A twin that is off, or goes off while it is asked, is not an error for who waits for it. */
function ifOff(error: unknown): undefined {
  if (error instanceof HastackError && error.code === 'refused') return undefined;
  if ((error as NodeJS.ErrnoException).code === 'ENOENT' || (error as NodeJS.ErrnoException).code === 'ESRCH')
    return undefined;
  throw error;
}
