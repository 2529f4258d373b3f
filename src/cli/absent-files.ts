// Files that the spec names, that hastack does not read beforehand, and that are not there. These are
// warnings, because the machine that checks a spec need not be the one that deploys it.
import { dirname, isAbsolute, join } from 'node:path';
import { formatPosition } from '../model/error.ts';
import type { Position } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import { isThere } from '../spec/load.ts';
import type { LoadedSpec } from '../spec/load.ts';

interface Named {
  readonly file: string;
  readonly at: Position;
  readonly impact: string;
}

export async function absentFileFindings(loaded: LoadedSpec): Promise<readonly Finding[]> {
  return absentOf([...sshFiles(loaded), ...imageFiles(loaded)]);
}

/** For commands that connect. Not an error: ssh may still log in with a key from the user's own configuration. */
export async function absentIdentityWarning(loaded: LoadedSpec): Promise<string> {
  const found = await absentOf(sshFiles(loaded).filter(({ file }) => file === loaded.cluster?.ssh.identityFile));
  return found
    .map(({ at, message, remediation }) => `warning: ${formatPosition(at)}: ${message} ${remediation}\n`)
    .join('');
}

async function absentOf(named: readonly Named[]): Promise<readonly Finding[]> {
  const there = await Promise.all(named.map(async ({ file }) => isThere(file)));
  return named
    .filter((_, index) => there[index] === false)
    .map(({ file, at, impact }) => ({
      rule: 'spec.named-file',
      severity: 'warning',
      impact,
      message: `There is no file ${file}.`,
      at,
      remediation: 'Paths in a spec are relative to it. Put the file there, or correct the path.',
      source: 'the files that the spec names',
    }));
}

function sshFiles({ cluster, positionOf }: LoadedSpec): readonly Named[] {
  const keys = [
    ['config', cluster?.ssh.configFile, 'No command can connect to the servers.'],
    ['identity', cluster?.ssh.identityFile, 'ssh cannot log in to the servers with this key.'],
  ] as const;
  // ssh expands ~, %h and ${NAME} itself.
  return keys.flatMap(([key, file, impact]) =>
    file === undefined || /^~|[%$]/.test(file) ? [] : [{ file, impact, at: positionOf(['ssh', key]) }],
  );
}

function imageFiles({ cloudFiles }: LoadedSpec): readonly Named[] {
  return cloudFiles.flatMap(({ spec, locate }) =>
    Object.entries(spec.images ?? {}).flatMap(([name, { file }]) => {
      if (file === undefined) return [];
      const at = locate(['images', name, 'file']);
      const impact = `apply stops at the image ${name}, unless the cloud already has it.`;
      return [{ file: isAbsolute(file) ? file : join(dirname(at.file), file), at, impact }];
    }),
  );
}
