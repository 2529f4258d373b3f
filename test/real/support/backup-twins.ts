// The twins `backups`: their REST server, and how a test runs, watches and interrupts backups.
import { expect } from 'vitest';
import { CONFIG, NAME } from '../../../src/components/backups/layout.ts';
import { systemClock } from '../../../src/lib/system-clock.ts';
import type { BackupStatus, JobResult } from '../../../src/model/scheduled-backups.ts';
import { sh } from '../../../src/remote/shell.ts';
import { MINUTES, run, say } from './lab-tools.ts';
import { prometheusAt } from './monitoring-looks.ts';
import { HASTACK, SPEC, json, on } from './running-twins.ts';

export const STORE = '/srv/restic';
export const KEY = `${CONFIG}/repository.key`;
export const RESTIC = `restic --no-cache -r rest:http://127.0.0.1:8000/cloud -p ${KEY}`;
export const TIMER = `${NAME}-tick.timer`;

/** Shows its output as it comes. Exit status 1 is a verdict if it comes with a document. */
export async function shown(...words: readonly string[]): Promise<string> {
  say(`$ hastack ${words.join(' ')}`);
  const running = run(HASTACK, [...words, SPEC], { maxBuffer: 2 ** 28 });
  running.child.stdin?.end();
  for (const stream of [running.child.stdout, running.child.stderr])
    stream?.on('data', (text: string) => process.stdout.write(text));
  const { stdout } = await running.catch((failure: Error & { readonly code: number; readonly stdout: string }) => {
    if (failure.code === 1 && words.includes('--json')) return failure;
    failure.message += failure.stdout.slice(-2000);
    throw failure;
  });
  return stdout;
}

/** Starts it anew. */
export async function serveRepository(options = ''): Promise<void> {
  await on(
    'srv1',
    `command -v restic-rest-server || { apt-get update -qq; apt-get install -y -qq --no-install-recommends restic-rest-server; }
systemctl stop vault 2>/dev/null || :
mkdir -p ${STORE}
systemd-run --collect --unit=vault --service-type=exec restic-rest-server --no-auth --listen=127.0.0.1:8000 --path=${STORE} ${options}
curl -sS --noproxy '*' --retry 20 --retry-connrefused --retry-delay 1 http://127.0.0.1:8000/`,
  );
}

/** Between a directory of srv1 and one of this machine. */
export async function copy(direction: 'out' | 'in', there: string, here: string): Promise<void> {
  const twin = '"$0" lab shell --spec "$1" srv1 -- tar -C "$2"';
  const script =
    direction === 'out' ? `rm -rf "$3"; mkdir "$3"; ${twin} -c . | tar -C "$3" -x` : `tar -C "$3" -c . | ${twin} -x`;
  await run('bash', ['-o', 'pipefail', '-ec', script, HASTACK, SPEC, there, here]);
}

/** `hastack backups …`, which must succeed. */
export async function job(...words: readonly string[]): Promise<JobResult> {
  const result = await attempt(...words);
  expect(result).toMatchObject({ errors: [] });
  return result;
}

export async function failureOf(...words: readonly string[]): Promise<string> {
  const result = await attempt(...words);
  expect(result).toHaveProperty('errors');
  return result.errors.join('\n');
}

async function attempt(...words: readonly string[]): Promise<JobResult> {
  return JSON.parse(await shown('backups', ...words, '--lab', '--json')) as JobResult;
}

export async function backupStatus(): Promise<BackupStatus> {
  const status = await json<BackupStatus>('backups', 'status');
  expect(status).toHaveProperty('subjects');
  return status;
}

export async function firingAlerts(): Promise<readonly unknown[]> {
  const ask = prometheusAt('10.83.1.11', async (_host, script) => on('srv1', script));
  return (await ask('ALERTS{alertname=~".*Backup.*",alertstate="firing"}')).map(({ metric }) => metric['alertname']);
}

export async function checksum(image: string): Promise<string> {
  return on('srv1', `bash -o pipefail -c 'rbd export --no-progress ${image} - | sha256sum'`);
}

/** `POOL/IMAGE@SNAPSHOT` of every snapshot, and `POOL/IMAGE` of every clone, that backups have made. */
export async function leftInCeph(): Promise<readonly string[]> {
  const list = `for pool in vms volumes; do rbd ls -l $pool | grep -o '^[^ ]*hastack-backup-[^ ]*' | sed "s|^|$pool/|"; done`;
  return (await on('srv1', list)).split('\n').filter(Boolean);
}

/** Makes the schedule's last run look missed. */
export async function makeDue(host = 'srv1'): Promise<void> {
  const record = `JSON_OBJECT('started', 0, 'since', UNIX_TIMESTAMP(), 'finished', NULL, 'host', '${host}')`;
  await on(host, `mariadb -e "REPLACE INTO hastack_backups.records VALUES ('run', ${record})"`);
}

/** Starts the timer, and shows the journal until the run has ended. The first error in it fails at once. */
export async function scheduledRun(): Promise<void> {
  const started = (await on('srv1', `date +%s; systemctl restart ${TIMER}`)).trim();
  say('waiting for the timer to start a run, and for its end');
  for (let seen = 0, deadline = Date.now() + 3 * MINUTES; ; await systemClock.sleep(5000)) {
    const { running, lastRun, errors } = await backupStatus();
    const journal = await on('srv1', `journalctl -q --since=@${started} -u ${NAME} -u ${NAME}-tick`);
    process.stdout.write(journal.slice(seen));
    if (journal.length > seen) deadline = Date.now() + 6 * MINUTES;
    seen = journal.length;
    if (/FAILED|Traceback/.test(journal)) throw new Error(`the run has failed:\n${journal}`);
    if (!running && lastRun !== null) return expect(errors).toEqual([]);
    if (Date.now() > deadline) throw new Error(`the run has not started, or stands still:\n${journal}`);
  }
}

/** Stops the timer, starts a run, and signals all its processes while a root disk is being read. */
export async function interruptRun(signal: 'KILL' | 'STOP'): Promise<void> {
  await on('srv1', `systemctl stop ${TIMER}`);
  await makeDue();
  say(`waiting for the clone of a root disk, to send SIG${signal}`);
  await on(
    'srv1',
    `since=$(date +%s); earlier=$(echo none; rbd ls vms); systemctl start ${NAME}
until rbd ls vms | grep -vxF "$earlier" | grep -q hastack-backup-; do
  systemctl is-active -q ${NAME} && [ $(($(date +%s) - since)) -lt 360 ] || { journalctl --since=@$since -u ${NAME} >&2; exit 1; }
  sleep 0.3
done
systemctl kill --signal=${signal} ${NAME}`,
  );
}

/** A script for srv2, which prints `frozen` or `thawed` in JSON. */
export function freezeStatus(instance: string): string {
  return `virsh qemu-agent-command ${instance} '{"execute": "guest-fsfreeze-status"}'`;
}

/** During `work`, kills the agent of srv2 once: when it has frozen that instance, or else paused any. */
export async function withAgentKilled<T>(work: () => Promise<T>, frozen?: string): Promise<T> {
  const [kind, isHeld] =
    frozen === undefined
      ? ['paused', 'virsh list --uuid --state-paused | grep -q .']
      : ['frozen', `${freezeStatus(frozen)} | grep -q frozen`];
  // The mark ends with the agent's process id.
  const script = `until mark=$(ls /run/${NAME}/*.${kind}.* 2>/dev/null) && ${isHeld}; do sleep 0.1; done
kill -KILL "\${mark##*.}"`;
  await on('srv2', sh`systemd-run --collect --unit=agent-killer --expand-environment=no sh -c ${script}`);
  try {
    return await work();
  } finally {
    await on('srv2', 'systemctl stop agent-killer 2>/dev/null || :');
  }
}
