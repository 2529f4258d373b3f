// hastack state: what the operator's machine keeps about a cluster.
import { commandMap } from '../help.ts';
import { stateBmcCommand } from './bmc.ts';
import { statePullCommand } from './pull.ts';

export const stateRoutes = commandMap({
  brief: 'Store BMC passwords, or recover the state directory',
  groups: { COMMANDS: { bmc: stateBmcCommand, pull: statePullCommand } },
});
