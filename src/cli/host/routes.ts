// hastack host: what is done to single hosts of a cluster.
import { commandMap } from '../help.ts';
import { hostPowerCommand } from './power.ts';
import { hostRemoveCommand } from './remove.ts';
import { hostReplaceCommand } from './replace.ts';

export const hostRoutes = commandMap({
  brief: 'Power a host on or off, remove it, or replace a lost one',
  groups: { COMMANDS: { power: hostPowerCommand, remove: hostRemoveCommand, replace: hostReplaceCommand } },
});
