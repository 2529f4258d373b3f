// hastack host: what is done to single hosts of a cluster.
import { commandMap } from '../help.ts';
import { hostAuthorizeCommand } from './authorize.ts';
import { hostPowerCommand } from './power.ts';
import { hostReplaceCommand } from './replace.ts';

export const hostRoutes = commandMap({
  brief: 'Install your SSH key, power a host on or off, or replace a lost one',
  groups: { COMMANDS: { authorize: hostAuthorizeCommand, power: hostPowerCommand, replace: hostReplaceCommand } },
});
