// `backups` of the spec that `hastack init` writes, and the files that the operator has to put beside it.
import type { BackupFile } from '../../model/scheduled-backups.ts';
import { isThere } from './addresses.ts';
import type { Given } from './question.ts';

interface NeededFile {
  readonly key: BackupFile;
  readonly name: string;
  readonly holds: string;
}

const KEY: NeededFile = {
  key: 'key',
  name: 'backups.key',
  holds: "the repository's password (`openssl rand -hex 32`); keep a copy elsewhere",
};
const credentials = (holds: string): NeededFile => ({ key: 'credentials', name: 'backups.env', holds });

const FILES_OF: Readonly<Record<string, readonly NeededFile[]>> = {
  rest: [credentials('RESTIC_REST_USERNAME=… and RESTIC_REST_PASSWORD=…, or empty if the server needs no login')],
  s3: [credentials('AWS_ACCESS_KEY_ID=… and AWS_SECRET_ACCESS_KEY=…')],
  sftp: [
    { key: 'identity', name: 'backups_ed25519', holds: 'an SSH key for the server, without a passphrase' },
    { key: 'knownHosts', name: 'backups.known_hosts', holds: 'the output of `ssh-keyscan HOST`' },
  ],
};

export function backupFiles({ backups }: Given): readonly NeededFile[] {
  return isThere(backups) ? [KEY, ...(FILES_OF[backups.split(':')[0] ?? ''] ?? [])] : [];
}

export function backupText(given: Given): readonly string[] {
  if (!isThere(given.backups)) return [];
  const lines = [
    '# Instances, volumes and the control plane, daily at 02:00 UTC (docs/guide/backup.md).',
    'backups:',
    `  repository: ${JSON.stringify(given.backups)}`,
    ...backupFiles(given).map(({ key, name }) => `  ${key}: ${name}`),
  ];
  return [lines.join('\n')];
}
