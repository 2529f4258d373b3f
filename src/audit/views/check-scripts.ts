// What keepalived runs: the files behind its check and notify scripts, as far as they are among the files of the host.
import type { PlacedNode } from '../../formats/keepalived-conf-read.ts';
import { remembered } from '../../lib/remembered.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { commandOf, scripts, setting } from './vrrp.ts';

export interface ScriptFile {
  readonly path: string;
  readonly found: AuditFile | undefined;
  /** Other files of its directory are there, in their place: it would be too. keepalived.conf alone proves nothing. */
  readonly folderKnown: boolean;
}

/** The file that a command runs, when the host's tree holds files of that part of the system. */
export function scriptFile(estate: Estate, file: AuditFile, command: string): ScriptFile | undefined {
  return estate.view(scriptFiles)(file)(command);
}

function scriptFiles(estate: Estate) {
  return remembered((file: AuditFile) => remembered((command: string) => findScript(estate, file, command)));
}

function findScript(estate: Estate, file: AuditFile, command: string): ScriptFile | undefined {
  const path = command.split(' ').find((word) => word.startsWith('/'));
  if (path === undefined) return undefined;
  const own = estate.hostOf(file).files;
  const folder = path.slice(1, path.lastIndexOf('/') + 1);
  // Kolla copies what lies beside keepalived.conf into the container.
  const beside = `${file.name.replace(/[^/]*$/, '')}${path.slice(path.lastIndexOf('/') + 1)}`;
  // Nobody picks out the list of packages or the name of the host: then all of it was read.
  const isHost = (['packages', 'identity'] as const).some((kind) => estate.hostOf(file).of(kind).length > 0);
  return {
    path,
    found: own.find(({ name }) => `/${name}` === path) ?? own.find(({ name }) => name === beside),
    folderKnown: folder !== '' && own.some(({ name, isCopy }) => (isHost || name !== file.name) && !isCopy && name.startsWith(folder)), // prettier-ignore
  };
}

export interface Check {
  readonly file: AuditFile<'keepalived'>;
  /** The vrrp_script block. */
  readonly block: PlacedNode;
  /** Where its command stands. */
  readonly at: PlacedNode;
  readonly command: string;
  /** The text of the file that it runs. */
  readonly script: AuditFile | undefined;
}

export function checks(estate: Estate): readonly Check[] {
  return estate.view(allChecks);
}

function allChecks(estate: Estate): readonly Check[] {
  return estate.of('keepalived').flatMap((file) =>
    scripts(file).flatMap((block) => {
      const at = setting(block, 'script');
      if (at === undefined) return [];
      const command = commandOf(block);
      return [{ file, block, at, command, script: scriptFile(estate, file, command)?.found }];
    }),
  );
}
