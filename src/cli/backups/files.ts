// hastack backups files, hastack backups extract: single files of a backup, read on this machine.
import { posix, resolve } from 'node:path';
import type { Extracted, FileListing, FilesRequest } from '../../model/backup-files.ts';
import { HastackError } from '../../model/error.ts';
import { extractedText, fileListingText } from '../../render/backup-files.ts';
import { readBackupFiles } from '../backup-files.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { word } from '../guest-image.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';
import { secondsOf } from './restore.ts';

interface SourceFlags extends Readonly<
  Partial<Record<'instance' | 'volume' | 'before' | 'filesystem' | 'workDir', string>>
> {
  readonly disk?: readonly string[];
  readonly keep?: boolean;
}

const SOURCE_FLAGS = {
  instance: word('NAME', 'Its name or id, or the id of one of its backups'),
  volume: word('NAME', 'Its name or id; it may have been attached to an instance'),
  before: word('TIME', 'The newest backup before this day (UTC) or moment'),
  disk: { ...word('NAME', 'Download only this disk of the instance, such as vda'), variadic: true },
  filesystem: word('DEVICE', "Only this file system, instead of those in the guest's /etc/fstab"),
  workDir: word('DIR', 'Where the disks are downloaded to; the state directory unless given'),
  keep: toggle('Keep the downloaded disks for the next command'),
} as const;

const NEEDS = [
  'Downloads the disks from the repository and reads them with libguestfs; no host of the cloud is needed.',
  'Needs restic, python3-guestfs and python3-libnbd on this machine, and space for the data on the disks.',
];

export const filesCommand = command<SourceFlags & { readonly path?: string }, [string]>({
  brief: 'List a directory in the backup of an instance or volume',
  usage: '--instance NAME | --volume NAME [--path PATH] [--before TIME] [--keep] [--lab] [SPEC]',
  description: NEEDS.join('\n'),
  examples: [
    { command: 'hastack backups files --instance web --path /etc --keep', does: 'in its newest backup' },
    { command: 'hastack backups files --volume data --before 2027-03-01', does: 'in the last one of February' },
  ],
  uses: ['lab', 'state'],
  flags: { ...SOURCE_FLAGS, path: word('PATH', 'A directory or file in the guest; / unless given') },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    browse<FileListing>(call, spec, { paths: [call.flags.path ?? '/'], to: undefined, text: fileListingText }),
});

export const extractCommand = command<
  SourceFlags & { readonly path: readonly string[]; readonly to: string },
  [string]
>({
  brief: 'Copy files and directories out of the backup of an instance or volume',
  usage: '--instance NAME | --volume NAME --path PATH… --to DIR [--before TIME] [--keep] [--lab] [SPEC]',
  description: [
    ...NEEDS,
    'Files keep their full path below DIR and belong to you. Devices and setuid bits are left out, and symbolic links',
    'are rewritten to stay within DIR. Exits 1 when anything else could not be extracted.',
  ].join('\n'),
  examples: [
    { command: 'hastack backups extract --instance web --path /etc/nginx --to found', does: 'as found/etc/nginx' },
  ],
  uses: ['lab', 'state'],
  flags: {
    ...SOURCE_FLAGS,
    path: { ...word('PATH', 'A file or directory in the guest'), optional: false, variadic: true },
    to: { ...word('DIR', 'A new directory on this machine'), optional: false },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    browse<Extracted>(call, spec, { paths: call.flags.path, to: call.flags.to, text: extractedText }),
});

interface Action<T> extends Pick<FilesRequest, 'paths' | 'to'> {
  readonly text: (answer: T) => string;
}

async function browse<T extends FileListing | Extracted>(
  call: Call<SourceFlags>,
  spec: string,
  action: Action<T>,
): Promise<number> {
  const { flags, world } = call;
  const request = requestOf(call, action);
  const prepared = await prepareRun(call, { spec, command: 'backups', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const input = { ...prepared.input, ...(await readBackupFiles(prepared.input.cluster, world)) };
  const { backupFilesFlow } = await import('../../operations/scheduled-backups/files.ts');
  const answer = (await backupFilesFlow(input, request, (line) => world.stderr.write(`${line}\n`))) as T;
  world.stdout.write(flags.json ? `${JSON.stringify(answer)}\n` : action.text(answer));
  return 'errors' in answer && answer.errors.length > 0 ? 1 : 0;
}

function requestOf(
  { flags, world }: Call<SourceFlags>,
  { paths, to }: Pick<FilesRequest, 'paths' | 'to'>,
): FilesRequest {
  const { instance, volume, before, disk: disks = [], filesystem, workDir, keep = false } = flags;
  const wanted = instance ?? volume;
  if (!wanted || (instance !== undefined && volume !== undefined))
    throw mistake('give one of --instance and --volume', '`hastack backups list` shows what there is.');
  if (volume !== undefined && disks.length > 0)
    throw mistake('--disk does not apply to a volume', 'Leave it out, or name the instance instead.');
  const [toPath, workPath] = [to, workDir].map((path) => (path === undefined ? undefined : resolve(world.cwd, path)));
  return {
    kind: instance === undefined ? 'volume' : 'instance',
    wanted,
    before: before === undefined ? undefined : secondsOf(before),
    disks,
    filesystem,
    paths: paths.map(guestPath),
    to: toPath,
    workDir: workPath,
    keep,
  };
}

function guestPath(path: string): string {
  if (path.startsWith('/')) return posix.resolve(path);
  throw mistake(`--path \`${path}\` does not begin with /`, 'Write /etc/hosts, or /Users/ann for C:\\Users\\ann.');
}

function mistake(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
