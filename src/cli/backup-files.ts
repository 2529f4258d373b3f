// Reads the files that `backups` names. Errors never quote them, nor their paths: a password may stand there by mistake.
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { BACKUP_FILES, backupSecret } from '../model/scheduled-backups.ts';
import type { BackupFile } from '../model/scheduled-backups.ts';
import type { RunInput } from '../run/run.ts';
import { readCa } from './ldap-files.ts';
import type { World } from './world.ts';

type Files = Pick<World, 'files'>;

const VARIABLES = /^(?:RESTIC_REST_(?:USERNAME|PASSWORD)|AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY|DEFAULT_REGION))$/;

export async function readBackupFiles(cluster: Cluster, world: Files): Promise<Pick<RunInput, 'backupSecrets'>> {
  if (cluster.backups === undefined) return {};
  const texts = backupFileReadings(cluster, world).map(async ({ secret, read }) => [secret, await read()] as const);
  return { backupSecrets: new Map(await Promise.all(texts)) };
}

export function backupFileReadings({ backups }: Cluster, world: Files) {
  return BACKUP_FILES.flatMap((name) => {
    const path = backups?.files[name];
    if (path === undefined) return [];
    const read = async () => {
      const text = await readFile(name, path, world);
      if (name === 'credentials' && backups?.repository.startsWith('s3:')) requireS3Keys(text);
      return text;
    };
    return [{ key: `backups.${name}`, secret: backupSecret(name), read }];
  });
}

async function readFile(name: BackupFile, path: string, world: Files): Promise<string> {
  if (name === 'ca') return readCa(path, world, 'backups.ca');
  const text = (await world.files.readIfThere(path))?.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  if (text === undefined) {
    const make = name === 'key' ? ' A new repository needs a new key: openssl rand -hex 32 >FILE' : '';
    throw mistake(name, 'does not exist', `Paths in a spec are relative to it.${make}`);
  }
  switch (name) {
    case 'key':
      // restic trims its password file in the same way.
      if (/^[^\0\n]+$/.test(text.trim())) return text.trim();
      throw mistake(name, 'is not one line of UTF-8 text', "Write the repository's password into it.");
    case 'credentials':
      return JSON.stringify(Object.fromEntries(text.split('\n').flatMap(variableOf)));
    case 'identity':
      if (isOpenKey(text)) return `${text.trim()}\n`;
      throw mistake(name, 'is not a private key without a passphrase', "Make one: ssh-keygen -t ed25519 -N '' -f FILE");
    case 'knownHosts':
      if (/^\S+ (?:ssh|ecdsa)-\S+ AAAA/m.test(text)) return text;
      throw mistake(name, 'holds no host key', 'Write it with `ssh-keyscan HOST >FILE`, and check the fingerprint.');
  }
}

function variableOf(line: string, index: number): readonly (readonly [string, string])[] {
  if (/^\s*(?:#|$)/.test(line)) return [];
  const [, name = '', , value = ''] = /^\s*(?:export\s+)?(\w+)\s*=\s*(["']?)(.+?)\2\s*$/.exec(line) ?? [];
  if (VARIABLES.test(name)) return [[name, value]];
  throw mistake(
    'credentials',
    `has no known NAME=VALUE in line ${index + 1}`,
    'Use RESTIC_REST_USERNAME, RESTIC_REST_PASSWORD, AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY or AWS_DEFAULT_REGION.',
  );
}

/** Without both, restic looks for other credentials, at last at the metadata address of EC2. */
function requireS3Keys(variables: string): void {
  const given = Object.keys(JSON.parse(variables) as object);
  const missing = ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY'].filter((name) => !given.includes(name));
  if (missing.length > 0)
    throw mistake('credentials', `lacks ${missing.join(' and ')}`, 'An S3 repository needs both.');
}

/** OpenSSH's format names its cipher first: `none`. */
function isOpenKey(text: string): boolean {
  if (text.includes('BEGIN OPENSSH PRIVATE KEY')) return text.includes('b3BlbnNzaC1rZXktdjEAAAAABG5vbmU');
  return text.includes('PRIVATE KEY-----') && !text.includes('ENCRYPTED');
}

function mistake(name: BackupFile, problem: string, hint: string): HastackError {
  return new HastackError({ code: 'spec-invalid', message: `the file of backups.${name} ${problem}`, hint });
}
