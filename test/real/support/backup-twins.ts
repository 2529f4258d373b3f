// The twins `backups`: their REST server, and how a test looks at backups and disks.
import { expect } from 'vitest';
import type { BackupStatus, JobResult } from '../../../src/model/scheduled-backups.ts';
import { run } from './lab-tools.ts';
import { HASTACK, SPEC, json, on } from './running-twins.ts';

export const STORE = '/srv/restic';

/** Starts it anew. */
export async function serveRepository(options = ''): Promise<void> {
  await on(
    'vault',
    `command -v restic-rest-server || { apt-get update -qq; apt-get install -y -qq --no-install-recommends restic-rest-server; }
systemctl stop restic-rest-server vault 2>/dev/null || :
mkdir -p ${STORE}
systemd-run --collect --unit=vault --service-type=exec restic-rest-server --no-auth --listen=:8000 --path=${STORE} ${options}
curl -s --retry 20 --retry-connrefused --retry-delay 1 http://10.83.1.31:8000/`,
  );
}

/** The repository's files outlive the twins in a tar file of this machine. */
export async function moveRepository(direction: 'out' | 'in', file: string): Promise<void> {
  const tar = direction === 'out' ? `-c . >"$2"` : `-x <"$2"`;
  await run('sh', ['-ec', `"$0" lab shell --spec "$1" vault -- tar -C ${STORE} ${tar}`, HASTACK, SPEC, file]);
}

/** `hastack backups …`, which must succeed. */
export async function job(...words: readonly string[]): Promise<JobResult> {
  const result = await json<JobResult>('backups', ...words);
  expect(result).toMatchObject({ errors: [] });
  return result;
}

export async function failureOf(...words: readonly string[]): Promise<string> {
  return (await json<JobResult>('backups', ...words)).errors.join('\n');
}

export async function backupStatus(): Promise<BackupStatus> {
  return json<BackupStatus>('backups', 'status');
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
export async function makeDue(): Promise<void> {
  const record = `JSON_OBJECT('started', 0, 'since', UNIX_TIMESTAMP(), 'finished', 1)`;
  await on('srv1', `mariadb -e "REPLACE INTO hastack_backups.records VALUES ('run', ${record})"`);
}
