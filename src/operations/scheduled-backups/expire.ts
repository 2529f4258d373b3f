// `hastack backups expire`: retention for an append-only repository. The hosts' own programs run on this machine, with a
// login that no host has. Only what was shown is removed; after a kill, the next call finishes.
import { AGENT_MODULES, SCHEDULER_MODULES } from '../../components/backups/modules.ts';
import { HastackError } from '../../model/error.ts';
import type { Expiry, ScheduledBackups } from '../../model/scheduled-backups.ts';
import { startLineProcess } from '../../net/line-process.ts';
import type { RunInput } from '../../run/run.ts';
import { answerOf, backupRetentionFlow } from './flow.ts';

export interface ExpiryRequest {
  readonly keep: ScheduledBackups['keep'];
  readonly repository: string;
  /** Of restic. */
  readonly options: readonly string[];
  /** The key and the login, as restic's variables. */
  readonly environment: Readonly<Record<string, string>>;
  /** Whether to remove it. May throw. */
  readonly agree: (plan: Expiry) => Promise<boolean>;
}

/** 3.11 reads restic's times. */
const START = `import json, pathlib, sys, tempfile
if sys.version_info < (3, 11): sys.exit("this is Python " + sys.version.split()[0])
request = json.loads(sys.stdin.buffer.readline())
with tempfile.TemporaryDirectory() as directory:
    for name, text in request.pop("modules").items():
        pathlib.Path(directory, name + ".py").write_bytes(text.encode())
    sys.path.insert(0, directory)
    __import__(request["program"]).main(request)`;
/** repository.py gives restic ten seconds to end. */
const STOP_MS = 15_000;

export async function backupExpiryFlow(input: RunInput, { agree, ...request }: ExpiryRequest): Promise<Expiry> {
  const { snapshots, ...plan } = await expire(input, request);
  if (!(await agree(plan))) return plan;
  const { snapshots: _, ...done } = await expire(input, { ...request, agreed: snapshots });
  return { ...done, removed: true };
}

/** Asks the cloud each time: a run, a restore or a hold may have begun while the question was open. */
async function expire(input: RunInput, request: object): Promise<Expiry & { readonly snapshots: readonly string[] }> {
  const { clouds, protected: kept } = await backupRetentionFlow(input);
  const own = new RegExp(`^${input.cluster.name}-[0-9a-f]{8}(?:-restored)?$`);
  if (!clouds.every((cloud) => own.test(cloud))) {
    const message = `the control host gives an id of another cloud than ${input.cluster.name}`;
    throw new HastackError({ code: 'refused', message, hint: 'Find out who changed the database hastack_backups.' });
  }
  const modules = { ...AGENT_MODULES, ...SCHEDULER_MODULES };
  const line = await python(input, { ...request, clouds, protected: kept, modules, program: 'expiry' });
  return { ...(answerOf(line, line) as Awaited<ReturnType<typeof expire>>), removed: false };
}

/** Calls `main` of the module `request.program`, and returns its answer. `say` gets its other lines. */
export async function python(
  { clock, signal }: RunInput,
  request: object,
  { say, interpreter = 'python3' }: { readonly say?: (line: string) => void; readonly interpreter?: string } = {},
): Promise<string> {
  signal?.throwIfAborted();
  let answer = '';
  const command = [interpreter, '-I', '-B', '-c', START] as const;
  const onLine = (line: string): void => (line.startsWith('{') ? void (answer = line) : say?.(line));
  const child = startLineProcess({ command, clock, onLine });
  const stop = (): void => void child.finish(STOP_MS);
  signal?.addEventListener('abort', stop);
  child.write(JSON.stringify(request));
  const status = await child.exited;
  signal?.removeEventListener('abort', stop);
  signal?.throwIfAborted();
  if (status === 0) return answer;
  throw new HastackError({
    code: 'environment',
    message: `python3 failed on this machine: ${child.stderr().trim().split('\n').at(-1)}`,
    hint: 'This command needs Python 3.11 or newer, and restic: apt-get install python3 restic',
  });
}
