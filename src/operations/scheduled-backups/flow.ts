// `hastack backups`: asks the scheduler on the first control host that answers. No data passes through this machine.
// A run, a proof or a restore is a unit of its own there, so it goes on when the connection is lost.
import { NAME, SCHEDULER, schedulerHosts } from '../../components/backups/layout.ts';
import { lastWords } from '../../engine/apply-batch.ts';
import { HastackError } from '../../model/error.ts';
import type { BackupStatus, JobResult, ListedBackup } from '../../model/scheduled-backups.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';
import { sh } from '../../remote/shell.ts';
import type { Session } from '../../remote/transport.ts';

export interface BackupJob {
  readonly command: 'run' | 'prove' | 'check' | 'restore';
  readonly request: object;
  /** Gets each line of progress. */
  readonly say: (line: string) => void;
}

const POLL_MS = 2000;

export async function backupStatusFlow(input: RunInput): Promise<BackupStatus> {
  return onScheduler(input, async (session) => ask<BackupStatus>(input, session, 'status'));
}

export async function backupListFlow(input: RunInput): Promise<{ readonly backups: readonly ListedBackup[] }> {
  return onScheduler(input, async (session) => ask(input, session, 'list'));
}

/** `released`: retention was on hold. */
export async function backupReleaseFlow(input: RunInput): Promise<{ readonly released: boolean }> {
  return onScheduler(input, async (session) => ask(input, session, 'release'));
}

/** Fails while nothing may expire. `protected`: ids of backups that stay whatever their age. */
export async function backupRetentionFlow(input: RunInput): Promise<Record<'clouds' | 'protected', readonly string[]>> {
  return onScheduler(input, async (session) => ask(input, session, 'retention'));
}

export async function backupJobFlow(input: RunInput, { command, request, say }: BackupJob): Promise<JobResult> {
  const unit = `${NAME}-${command}-${Buffer.from(input.random(4)).toString('hex')}`;
  const log = `/var/lib/${NAME}/${unit}.log`;
  const options = [`--unit=${unit}`, `--property=StandardOutput=file:${log}`, '--expand-environment=no', '--nice=10'];
  return onScheduler(input, async (session) => {
    const run = async (text: string): Promise<string> => {
      const result = await session.run({ text }, input.signal);
      if (result.code !== 0) throw refused(`${session.host}: ${lastWords(result)}`);
      return result.stdout;
    };
    await run(
      `${sh`systemd-run --quiet --collect ${options}`} ${SCHEDULER} ${sh`${command} ${JSON.stringify(request)}`}`,
    );
    say(`running on ${session.host} as ${unit}.service, which continues without this connection`);
    for (let shown = 0; ;) {
      const text = await run(sh`systemctl is-active ${unit}; tail -n ${`+${shown + 1}`} ${log} 2>/dev/null || :`);
      const [state = '', ...lines] = text.split('\n').slice(0, -1);
      const progress = lines.filter((line) => !line.startsWith('{'));
      for (const line of progress) say(line);
      shown += progress.length;
      if (!state.startsWith('activ')) {
        await run(sh`rm -f ${log}`);
        return answerOf(lines.at(-1), `${unit} on ${session.host} ended without a result`) as JobResult;
      }
      await input.clock.sleep(POLL_MS, input.signal);
    }
  });
}

async function ask<T>({ signal }: RunInput, session: Session, command: string): Promise<T> {
  const result = await session.run({ text: `${SCHEDULER} ${command}`, timeout: 600 }, signal);
  return answerOf(result.stdout.trim().split('\n').at(-1), `${session.host}: ${lastWords(result)}`) as T;
}

export function answerOf(line: string | undefined, otherwise: string): unknown {
  if (line?.startsWith('{') !== true) throw refused(otherwise);
  const answer = JSON.parse(line) as { readonly error?: string; readonly busy?: boolean };
  if (answer.error === undefined) return answer;
  if (answer.busy !== true) throw refused(answer.error, 'Correct that, then run the command again.');
  throw new HastackError({ code: 'lock-held', message: answer.error, hint: 'Run the command again afterwards.' });
}

async function onScheduler<T>(input: RunInput, act: (session: Session) => Promise<T>): Promise<T> {
  if (input.cluster.backups === undefined) {
    const hint = 'Add `backups:` to the spec and run `hastack apply`; see docs/guide/backup.md.';
    throw refused(`${input.cluster.name} has no scheduled backups`, hint);
  }
  const session = await firstSession(input);
  try {
    return await act(session);
  } finally {
    await session.close();
  }
}

async function firstSession(input: RunInput): Promise<Session> {
  const reasons: string[] = [];
  for (const host of schedulerHosts(input.cluster)) {
    try {
      return await transportTo(input).connect(host, input.signal);
    } catch (error) {
      input.signal?.throwIfAborted();
      if (!(error instanceof HastackError)) throw error;
      reasons.push(error.message);
    }
  }
  throw new HastackError({
    code: 'unreachable',
    message: `no control host can be reached: ${reasons.join('; ')}`,
    hint: '`hastack status` shows the hosts.',
  });
}

function refused(
  message: string,
  hint = "See `journalctl -u 'hastack-backups*'` there. `hastack apply` installs the programs.",
): HastackError {
  return new HastackError({ code: 'refused', message, hint });
}
