// hastack backups: the scheduled backups that the hosts take.
import { commandMap } from '../help.ts';
import { expireCommand } from './expire.ts';
import { extractCommand, filesCommand } from './files.ts';
import { checkCommand, proveCommand, runCommand } from './jobs.ts';
import { listCommand, statusCommand } from './look.ts';
import { releaseCommand } from './release.ts';
import { restoreCommand } from './restore.ts';

export const backupsRoutes = commandMap({
  brief: 'List, take, test and restore scheduled backups of instances and volumes',
  groups: {
    COMMANDS: {
      status: statusCommand,
      list: listCommand,
      run: runCommand,
      prove: proveCommand,
      check: checkCommand,
      restore: restoreCommand,
      files: filesCommand,
      extract: extractCommand,
      expire: expireCommand,
      release: releaseCommand,
    },
  },
});
