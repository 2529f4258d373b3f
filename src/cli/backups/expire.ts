// hastack backups expire: retention of an append-only repository. Says what it removes, and asks.
import { HastackError } from '../../model/error.ts';
import { backupSecret } from '../../model/scheduled-backups.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { ExpiryRequest } from '../../operations/scheduled-backups/expire.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { word } from '../guest-image.ts';
import { specArgument } from '../spec-argument.ts';
import { withBackups } from './jobs.ts';

interface ExpireFlags {
  readonly repository?: string;
  readonly credentials?: string;
  readonly dryRun?: boolean;
}

export const expireCommand = command<ExpireFlags, [string]>({
  brief: 'Remove expired backups from an append-only repository',
  usage: '--repository ADDRESS [--credentials FILE] [--dry-run] [--lab] [SPEC]',
  description: [
    'Applies `backups.keep` where `backups.appendOnly` keeps the hosts from it. restic and Python 3.11 or newer run on this',
    'machine, and no host gets the address or the login. Shows what it will remove and asks; without a terminal it needs --yes.',
    'Exits 1 while retention is on hold, and 5 while a run or a restore is under way.',
  ].join('\n'),
  examples: [
    {
      command: 'hastack backups expire --repository sftp:admin@backup.example.org:/srv/restic/campus --dry-run',
      does: 'what has expired',
    },
    {
      command:
        'hastack backups expire --repository rest:https://backup.example.org:8001/campus --credentials admin.env',
      does: 'through a second server that allows deletions',
    },
  ],
  uses: ['lab', 'state', 'yes'],
  flags: {
    repository: word('ADDRESS', 'The same repository, by an address or path that allows deletions'),
    credentials: word('FILE', 'Its login, in the format of backups.credentials'),
    dryRun: toggle('Say what would be removed, and stop'),
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: async (call, spec) =>
    withBackups(call, spec, async (input, { expiryText }) => {
      const { backupExpiryFlow } = await import('../../operations/scheduled-backups/expire.ts');
      const result = await backupExpiryFlow(input, {
        ...(await requestOf(call, input.cluster)),
        agree: async (plan) => call.flags.dryRun !== true && agreed(call, expiryText(plan)),
      });
      return { ok: true, json: result, text: expiryText(result) };
    }),
});

async function requestOf({ flags, world }: Call<ExpireFlags>, cluster: Cluster): Promise<Omit<ExpiryRequest, 'agree'>> {
  const { backups } = cluster;
  if (backups?.appendOnly !== true) {
    const hint = 'Without it, each scheduled run applies `backups.keep` itself; see docs/guide/backup.md.';
    throw new HastackError({ code: 'refused', message: 'the spec does not have `backups.appendOnly: true`', hint });
  }
  const { repository = '', credentials } = flags;
  const schema = await import('../../spec/schema/backups.ts');
  if (!schema.repository.safeParse(repository).success)
    throw mistake('--repository needs the address of a restic repository', `Write ${schema.repository.meta()?.title}.`);
  if (schema.holdsLogin(repository))
    throw mistake('--repository holds a login', 'Put it into a file, and name that with --credentials.');
  if (repository === backups.repository && credentials === undefined)
    throw mistake('--repository is the append-only address', 'Name the directory on the server, or a second server.');
  if (repository.startsWith('s3:') && credentials === undefined)
    throw mistake('an S3 repository needs --credentials', 'Name a file with its two keys.');
  if (credentials !== undefined && !/^(?:rest|s3):/.test(repository))
    throw mistake('--credentials applies only to REST and S3', 'Leave it out. SFTP uses your own SSH settings.');
  const { key = '', ca } = backups.files;
  const { readBackupFiles } = await import('../backup-files.ts');
  const files = { key, ...(credentials === undefined ? {} : { credentials }) };
  const { backupSecrets } = await readBackupFiles(
    { ...cluster, backups: { ...backups, repository, files } },
    world,
  ).catch((error: unknown) => {
    if (!(error instanceof HastackError) || !error.message.includes('backups.credentials')) throw error;
    const hint = error.message.endsWith('does not exist') ? 'Check its path.' : error.hint;
    throw mistake(error.message.replace('backups.credentials', '--credentials'), hint);
  });
  const login = JSON.parse(backupSecrets?.get(backupSecret('credentials')) ?? '{}') as Record<string, string>;
  const environment = { ...login, RESTIC_PASSWORD: backupSecrets?.get(backupSecret('key')) ?? '' };
  return { keep: backups.keep, repository, environment, options: ca === undefined ? [] : [`--cacert=${ca}`] };
}

async function agreed({ flags, world }: Call<ExpireFlags>, plan: string): Promise<boolean> {
  if (flags.yes) return true;
  if (world.interactive && !flags.json) {
    world.stdout.write(plan);
    const { confirm } = await import('@clack/prompts');
    if ((await confirm({ message: 'Remove them for good?', initialValue: false })) === true) return true;
  }
  const hint = 'See the list with --dry-run, and confirm it with --yes.';
  throw new HastackError({ code: 'refused', message: 'the removal of expired backups was not confirmed', hint });
}

function mistake(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
