// Loads one part of a backup into a temporary place on a host, and removes that place whatever happens.
import type { BackupScratch, RestoreTarget } from '../../model/backup.ts';
import type { BackupManifestPart } from '../../store/backup-directory.ts';
import { openSealedFile } from '../../store/sealed-file.ts';
import { note, randomKey, SILENCE_SECONDS } from './tools.ts';
import type { BackupTools, NamedBackup } from './tools.ts';

interface ScratchSource {
  readonly file: string;
  readonly identity: string;
  readonly part: BackupManifestPart;
  readonly backup: NamedBackup;
  readonly host: string;
}

export async function withScratch<T>(
  tools: BackupTools,
  { file, identity, part, backup, host }: ScratchSource,
  use: (scratch: BackupScratch, target: RestoreTarget) => Promise<T>,
): Promise<T> {
  const scratch = backup.stream?.scratch;
  if (scratch === undefined) throw new Error(`${part.name} has no scratch`);
  const target = {
    host,
    key: randomKey(tools),
    contentBytes: Number(part.before['content-bytes'] ?? 0),
    streamBytes: part.plainBytes,
  };
  note(tools, host, `loading ${part.title} into a temporary server`);
  const { pipe, signal } = tools;
  try {
    const input = await openSealedFile(file, identity);
    await pipe({ host, program: scratch.load(target), input, silenceSeconds: SILENCE_SECONDS, signal });
    return await use(scratch, target);
  } finally {
    // Not by the signal of the run: what was interrupted is removed too.
    await tools.sessions
      .get(host)
      ?.run(scratch.remove(target))
      .catch(() => undefined);
  }
}
