// hastack host: what is done to single hosts of a cluster.
import { commandMap } from '../help.ts';
import { hostAuthorizeCommand } from './authorize.ts';
import { hostPowerCommand } from './power.ts';
import { hostRemoveCommand } from './remove.ts';
import { hostReplaceCommand } from './replace.ts';

export const hostRoutes = commandMap({
  brief: 'Install your SSH key on hosts; power, remove or replace a host',
  groups: {
    COMMANDS: {
      authorize: hostAuthorizeCommand,
      power: hostPowerCommand,
      remove: hostRemoveCommand,
      replace: hostReplaceCommand,
    },
  },
});
