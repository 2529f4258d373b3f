// `hastack backups files` and `extract`: the hosts' readers of the repository run on this machine, with libguestfs.
// No host is contacted, so this also works while the cloud is down. The repository is only read.
import { resolve } from 'node:path';
import browse from '#programs/backups/programs/browse.py';
import diskCopies from '#programs/backups/programs/disk_copies.py';
import extraction from '#programs/backups/programs/extraction.py';
import guestFiles from '#programs/backups/programs/guest_files.py';
import { AGENT_MODULES, SCHEDULER_MODULES } from '../../components/backups/modules.ts';
import type { Extracted, FileListing, FilesRequest } from '../../model/backup-files.ts';
import { HastackError } from '../../model/error.ts';
import { backupSecret } from '../../model/scheduled-backups.ts';
import type { BackupFile } from '../../model/scheduled-backups.ts';
import type { RunInput } from '../../run/run.ts';
import { openStateDirectory } from '../../store/state-directory.ts';
import { python } from './expire.ts';
import { answerOf } from './flow.ts';

const MODULES = { browse, disk_copies: diskCopies, extraction, guest_files: guestFiles };

export async function backupFilesFlow(
  input: RunInput,
  { workDir, ...request }: FilesRequest,
  say: (line: string) => void,
): Promise<FileListing | Extracted> {
  const { cluster, backupSecrets, stateRoot } = input;
  if (cluster.backups === undefined) {
    const hint = 'Name the repository and its key under `backups:` in the spec; see docs/guide/backup.md.';
    throw new HastackError({ code: 'refused', message: `${cluster.name} has no scheduled backups`, hint });
  }
  const read = (name: BackupFile): string | undefined => backupSecrets?.get(backupSecret(name));
  const whole = {
    ...request,
    scratch: resolve(workDir ?? openStateDirectory(stateRoot).root, 'hastack-backup-disks'),
    repository: cluster.backups.repository,
    environment: { ...(JSON.parse(read('credentials') ?? '{}') as object), RESTIC_PASSWORD: read('key') },
    files: { ca: read('ca'), identity: read('identity'), knownHosts: read('knownHosts') },
    modules: { ...AGENT_MODULES, ...SCHEDULER_MODULES, ...MODULES },
    program: 'browse',
  };
  // A python3 from pyenv or a virtual environment does not see Debian's modules.
  const line = await python(input, whole, { say, interpreter: '/usr/bin/python3' });
  return answerOf(line, line) as FileListing | Extracted;
}
